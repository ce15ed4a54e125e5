// The secrets that the node returns only once. Each stays in memory until the user has saved it.
import { writable } from 'svelte/store';

export interface Secret {
  kind: 'password' | 'passwords' | 'token' | 'tokenA' | 'link' | 'invitation' | 'webhook' | 'passphrase';
  /** The station, driver or account that it belongs to. */
  name: string;
  value: string;
}

export const unsaved = writable<Secret[]>([]);

/** The values that the open page displays itself. */
export const displayed = writable<string[]>([]);

/** Call it as soon as a response arrives, because its page may be gone. It replaces an older secret. */
export function keepSecret(kind: Secret['kind'], name: string, value: string | null): void {
  if (value) {
    unsaved.update((all) =>
      [...all.filter((each) => each.kind !== kind || each.name !== name), { kind, name, value }]);
  }
}

export function forgetSecret(value: string | null | undefined): void {
  unsaved.update((all) => all.filter((each) => each.value !== value));
}

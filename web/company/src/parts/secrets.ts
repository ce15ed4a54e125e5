// The secrets that the node returns only once. Each stays in this tab until the user has saved it.
import { writable } from 'svelte/store';

export interface Secret {
  kind: 'password' | 'passwords' | 'token' | 'tokenA' | 'link' | 'invitation' | 'webhook' | 'passphrase';
  /** The station, driver or account that it belongs to. */
  name: string;
  value: string;
}

export const unsaved = writable<Secret[]>([]);

// A phone reloads a tab without asking, so the tab's storage has a copy.
const key = 'tomada.unsaved';
try {
  unsaved.set(JSON.parse(sessionStorage.getItem(key) ?? '[]') as Secret[]);
} catch {
  // Without storage, the browser still asks before a reload.
}
unsaved.subscribe((all) => {
  try {
    // The removal also comes first, so that a full storage keeps no secret that was saved.
    sessionStorage.removeItem(key);
    if (all.length > 0) {
      sessionStorage.setItem(key, JSON.stringify(all));
    }
  } catch {
    // As above.
  }
});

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

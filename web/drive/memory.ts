// The single values that this browser stores for the driver. Lists are in stored.svelte.ts.
import type { Vehicle } from './contract';
import type { Credential } from './account/enroll';
import type { Draft } from './plan/draft';

export interface Memory {
  credential: Credential | null;
  boot: number;
  /** The ledger time that the node last sent, and the wall time of its arrival. */
  clock: { now: string; factor: number; heardMs: number } | null;
  vehicle: Vehicle | null;
  /** The usable battery, if it differs from the model's. */
  batteryWh: number | null;
  socPermille: number;
  draft: Partial<Draft> | null;
}

const defaults: Memory = {
  credential: null, boot: 0, clock: null, vehicle: null, batteryWh: null, socPermille: 800,
  draft: null,
};

export const prefix = 'tomada.drive.';

export function recall<Key extends keyof Memory>(key: Key): Memory[Key] {
  try {
    const text = localStorage.getItem(prefix + key);
    return text === null ? defaults[key] : (JSON.parse(text) as Memory[Key]);
  } catch {
    return defaults[key];
  }
}

export function remember<Key extends keyof Memory>(key: Key, value: Memory[Key]): void {
  try {
    localStorage.setItem(prefix + key, JSON.stringify(value));
  } catch {
    // Without storage, the value lasts until the page is closed.
  }
}

/** Removes the account's values. The vehicle model stays. */
export function forget(): void {
  for (const key of ['credential', 'boot', 'draft'] as const) {
    try {
      localStorage.removeItem(prefix + key);
    } catch {
      // Without storage, nothing was stored.
    }
  }
}

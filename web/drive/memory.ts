// What this browser keeps for the driver. Codes of plugs are among it: signing out removes all.
import type { Vehicle } from './contract';
import type { Credential } from './account/enroll';
import type { KeptTrip, OpenRequest } from './trips';

export interface Memory {
  credential: Credential | null;
  boot: number;
  trips: KeptTrip[];
  open: OpenRequest[];
  vehicle: Vehicle | null;
  socPermille: number;
}

const first: Memory = {
  credential: null,
  boot: 0,
  trips: [],
  open: [],
  vehicle: null,
  socPermille: 800,
};

const prefix = 'tomada.drive.';

export function recall<Key extends keyof Memory>(key: Key): Memory[Key] {
  try {
    const text = localStorage.getItem(prefix + key);
    return text === null ? first[key] : (JSON.parse(text) as Memory[Key]);
  } catch {
    return first[key];
  }
}

export function remember<Key extends keyof Memory>(key: Key, value: Memory[Key]): void {
  try {
    localStorage.setItem(prefix + key, JSON.stringify(value));
  } catch {
    // Without storage it holds until the page is closed.
  }
}

/** A request that is sent again, with the same id, until its final reply arrives. */
export interface Order {
  id: string;
  operation: string;
  body: unknown;
}

// Each order has its own key, so that two tabs cannot overwrite each other's orders.
const orderPrefix = `${prefix}order.`;

/** Returns the stored orders of all tabs, oldest first. */
export function recallOrders(): Order[] {
  try {
    return Object.keys(localStorage).filter((key) => key.startsWith(orderPrefix)).sort()
      .flatMap((key) => JSON.parse(localStorage.getItem(key) ?? '[]') as Order);
  } catch {
    return [];
  }
}

export function rememberOrder(order: Order): void {
  try {
    localStorage.setItem(orderPrefix + order.id, JSON.stringify(order));
  } catch {
    // Without storage, the order lasts until the page is closed.
  }
}

export function dropOrder(id: string): void {
  try {
    localStorage.removeItem(orderPrefix + id);
  } catch {
    // Without storage, nothing was stored.
  }
}

/** Of the car; the driver's car model stays. */
export function forget(): void {
  recallOrders().forEach((order) => dropOrder(order.id));
  for (const key of ['credential', 'boot', 'trips', 'open'] as const) {
    try {
      localStorage.removeItem(prefix + key);
    } catch {
      // There is nothing to forget without storage.
    }
  }
}

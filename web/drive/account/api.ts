// The node's routes for a driver's own data. They use the credential of the MQTT connection.
import { get } from 'svelte/store';
import { HttpError, request, textOf, type Fetch, type RequestOptions } from '../../shared/http';
import { driver } from '../driver.svelte';
import { t } from './errors.texts';

export interface Support {
  phone?: string;
  email?: string;
  url?: string;
}

export interface Company {
  name: string;
  support: Support;
  /** The node's VAPID key. It is absent while the company sends no notifications. */
  pushKey?: string;
}

export interface Place {
  evse: string;
  operator: string;
  location?: string;
  address?: string;
  /** The number printed on the charger. */
  label?: string;
}

export interface Receipt {
  id: string;
  place: Place;
  from: string;
  until: string;
  energyWh: number;
  cost: { amount: number; currency: string };
  state: 'CHARGING' | 'PENDING' | 'BILLED' | 'DISPUTED' | 'CREDITED';
  isReserved: boolean;
  card?: string;
  cdr?: string;
}

export interface Card {
  number: number;
  name: string;
  status: 'VALID' | 'BLOCKED' | 'EXPIRED';
  expiresAt?: string;
}

export const problems = ['NO_START', 'INTERRUPTED', 'DAMAGED', 'BLOCKED', 'OTHER'] as const;

export interface Report {
  id: string;
  place: Place;
  problem: (typeof problems)[number];
  at: string;
  isResolved: boolean;
}

/** Sends the driver's credential, which also opens their own records in a restricted ledger. */
export function fetchAs(credential = driver.credential): Fetch {
  const headers = credential && { authorization: `Bearer ${credential.car}:${credential.secret}` };
  return (url, init) => fetch(url, { ...init, headers: { ...(init?.headers as object), ...headers } });
}

/** Calls a route. A rejection is thrown with a message in the driver's language. */
export async function call<T>(
  path: string, options: RequestOptions = {}, credential = driver.credential,
): Promise<T> {
  try {
    return await request<T>(`/drive/api/${path}`, {
      timeoutMs: 15_000,
      ...options,
      fetch: fetchAs(credential),
    });
  } catch (cause) {
    const key = `rejected.${cause instanceof HttpError ? textOf(cause.body, 'code') : ''}`;
    throw cause instanceof HttpError && t.has(key)
      ? new HttpError(cause.status, get(t)(key), cause.body)
      : cause;
  }
}

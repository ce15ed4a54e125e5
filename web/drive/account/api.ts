// The node's routes for a driver's own data. They use the credential of the MQTT connection.
import { get } from 'svelte/store';
import { HttpError, request, textOf, type Fetch } from '../../shared/http';
import type { BilledLine } from '../../shared/priceLines';
import type { Tariff } from '../../shared/prices';
import { driver } from '../driver.svelte';
import type { Credential } from './enroll';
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

export interface Amount {
  amount: number;
  currency: string;
}

export interface Receipt {
  id: string;
  place: Place;
  from: string;
  until: string;
  energyWh: number;
  /** It is absent while the provider must check it. */
  cost?: Amount;
  /** The cost before a refund. */
  original?: Amount;
  retail?: { plan: string };
  /** A month's list lacks them. All prices include tax, and the amounts are in minor units. */
  details?: { lines: BilledLine[]; energy: number; tax: number; feeReason?: string; feeUntil?: string };
  /** Whether it is the fee for a no-show or a late cancellation. */
  isFee?: boolean;
  state: 'CHARGING' | 'PENDING' | 'BILLED' | 'DISPUTED' | 'CREDITED';
  isReserved: boolean;
  card?: string;
  cdr?: string;
}

type UnitPrices = Pick<Tariff, 'ocpi' | 'feePerKwhMicros' | 'feePerSessionMicros'> & { isExcluded: boolean };

/** The version of the driver's plan, and its prices for the tariffs to which a rule applies. */
export interface Prices {
  plan?: string;
  items: { id: string; hash: string; ac?: UnitPrices; dc?: UnitPrices }[];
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

/** What each route takes and returns. */
interface Routes {
  'GET account': [never, { name?: string; cards: Card[]; reports: Report[] }];
  'GET company': [never, Company];
  'GET guest': [never, { url?: string }];
  'GET prices': [never, Prices];
  'GET receipt': [never, Receipt];
  'GET receipts': [never, { items: Receipt[]; totals: Amount[]; isCut: boolean }];
  'GET session': [never, Credential | null];
  'PUT session': [never, null];
  'DELETE session': [never, null];
  'POST cards/blocked': [{ number: number }, null];
  'POST pairings': [object, { code: string; validMinutes: number }];
  'POST pairings/redeemed': [{ code: string }, Credential];
  'POST reports': [{ id: string; evse: string; problem: string; comment?: string }, null];
  'POST secret': [object, Credential];
  'POST subscriptions': [Record<'endpoint' | 'p256dh' | 'auth' | 'language', string | undefined>, null];
  'POST subscriptions/removed': [{ endpoint: string }, null];
}

interface CallOptions<Body> {
  body?: Body;
  query?: Record<string, string>;
  signal?: AbortSignal;
}

/** Calls a route. A rejection is thrown with a message in the driver's language. */
export async function call<R extends keyof Routes>(
  route: R, { query, ...options }: CallOptions<Routes[R][0]> = {}, credential = driver.credential,
): Promise<Routes[R][1]> {
  const [method = '', path = ''] = route.split(' ');
  const search = query ? `?${new URLSearchParams(query)}` : '';
  try {
    return await request(`/drive/api/${path}${search}`, {
      method,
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

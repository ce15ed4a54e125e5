// The routes of the demo's process. LiveState.cs describes these types.
import type { Language } from '../shared/format';
import { queryOf, request, send } from '../shared/http';
import { withLanguage } from '../shared/languageLink';
import type { Position } from '../shared/map/geo';
import { link } from '../shared/router';

export type Mode = 'Story' | 'Resting' | 'Watching' | 'Skipping' | 'Planning' | 'Approaching'
  | 'Waiting' | 'Charging';

export interface Member {
  id: string;
  name: string;
  node: 'up' | 'starting' | 'down';
  isLeader: boolean;
  height: number | null;
  stateRoot: string | null;
}

export interface Town {
  name: string;
  at: Position;
  chargers: { company: string; status: string }[];
}

export interface Car {
  driver: string;
  company: string;
  trip: string;
  from: string;
  to: string;
  route: Position[];
  at: Position;
  activity: 'driving' | 'charging' | 'parked';
  town: string;
  socPermille: number;
}

export interface Money {
  period: number;
  debts: { period: number; from: string; to: string; amount: number; currency: string }[];
}

export interface Check {
  id: string;
  passed: boolean;
  /** The unit of the values `n` (measured) and `of` (expected, or the target). */
  unit: string;
  /** The explorer's page that shows the claim; empty if no page does. */
  page: string[];
  values: Record<string, number>;
}

export interface Decisions {
  count: number;
  medianMs: number;
  p95Ms: number;
}

export interface Quorum {
  members: number;
  votes: number;
  mayFail: number;
  mayLie: number;
  isFull: boolean;
}

export interface RaceTrip {
  driver: string;
  trip: string;
  stops: { town: string; company: string; state: 'reserved' | 'taken' | 'released' }[];
}

export interface Forgery {
  height: number;
  original: number;
  forged: number;
  currency: string;
  reasons: string[];
}

export interface Result {
  action: string;
  code: 'stopped' | 'started' | 'noQuorum' | 'lastNode' | 'moved' | 'broken' | 'race' | 'noCharger'
    | 'skipped' | 'atStop' | 'closed' | 'closedEven' | 'tampered' | 'noCdr' | 'added' | 'needsAll'
    | 'full' | 'failed' | 'notSent' | 'notNow';
  values: Record<string, string>;
  page: string[] | null;
  race: RaceTrip[] | null;
  forgery: Forgery | null;
}

/** An action that is running, or has ended with a result. */
export interface Activity {
  action: string;
  result?: Pick<Result, 'code'> & Partial<Result>;
}

export interface State {
  mode: Mode;
  nowMs: number;
  factor: number;
  busy: string | null;
  companies: Member[];
  towns: Town[];
  cars: Car[];
  visitorTown: string | null;
  money: Money | null;
  result: Result | null;
  checks: Check[];
  decisions: Decisions | null;
  quorum: Quorum;
}

export const pollMs = 1_000;

/** Returns the address of a route, with the key from this page's link. */
const addressOf = (path: string): string =>
  `/demo/${path}${queryOf({ key: new URLSearchParams(location.search).get('key') })}`;

/** Returns the address of the driver app or a staff app, which opens in the page's language. */
export const appAddress = (path: string, language: Language): string =>
  withLanguage(addressOf(path), language);

export const explorerAddress = (page: (string | number)[], language: Language): string =>
  withLanguage(`/${link(page)}`, language);

export const readState = (signal: AbortSignal): Promise<State> =>
  request(addressOf('state'), { signal });

export const startAction = (name: string): Promise<Response> =>
  send(addressOf(`actions/${name}`), { method: 'POST' });

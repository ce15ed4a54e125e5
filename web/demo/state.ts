// The routes of the demo's process. LiveState.cs describes these types.
import { queryOf, request, send } from '../shared/http';
import type { Position } from '../shared/map/geo';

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

export interface Result {
  id: number;
  code: 'stopped' | 'started' | 'noQuorum' | 'lastNode' | 'moved' | 'broken' | 'race' | 'noCharger'
    | 'skipped' | 'atStop' | 'closed' | 'closedEven' | 'failed';
  values: Record<string, string>;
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
  results: Result[];
}

export const pollMs = 1_000;

/** Returns the address of a route, with the key from this page's link. */
export const addressOf = (path: string): string =>
  `/demo/${path}${queryOf({ key: new URLSearchParams(location.search).get('key') })}`;

export const readState = (signal: AbortSignal): Promise<State> =>
  request(addressOf('state'), { signal });

export const startAction = (name: string): Promise<Response> =>
  send(addressOf(`actions/${name}`), { method: 'POST' });

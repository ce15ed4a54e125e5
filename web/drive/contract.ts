// Names for the parts of the MQTT API that the app uses. docs/asyncapi.yaml describes all of it.
import type { Events, Replies, Requests } from './api-types';

export type { NodeBody, Replies } from './api-types';

type Item<List> = NonNullable<List> extends (infer T)[] ? T : never;

export interface Envelope {
  v: number;
  id: string;
  ts: string;
  bs: number;
  seq: number;
  body: unknown;
}

export interface Reply<T = unknown> {
  re: string;
  ok: boolean;
  code: string;
  retryAfterMs?: number;
  /** In English, for developers. Show `rejectionText` instead. */
  why?: string;
  reason?: string;
  body?: T;
}

export type Operation = keyof Requests;
export type ReplyTo<O extends Operation> = Reply<Replies[O]>;

/** The body of a request. An optional field may be undefined, because JSON then omits it. */
export type Sent<O extends Operation> = {
  [K in keyof Requests[O]]: undefined extends Requests[O][K] ? Requests[O][K] | undefined : Requests[O][K]
};

/** The fields of a vehicle that the app reads. */
export interface Vehicle {
  id: string;
  name: string;
  batteryWh: number;
  source?: string;
}

export type PlanRequest = Omit<Requests['plan'], 'vehicle'> & { vehicle: Vehicle };
export type Objective = Exclude<Requests['plan']['objective'], 'GREENEST' | undefined>;
export type Plan = Item<Replies['plan']['plans']>;
export type Drive = Item<Plan['drives']>;
export type Stop = Item<Plan['stops']>;
export type OtherStop = Item<Stop['others']>;
export type Money = Plan['price'];
export type Window = Stop['window'];

export type Leg = Item<Requests['reserve']['legs']>;
export type Journey = Omit<NonNullable<Requests['reserve']['journey']>, 'plan'> & { plan: PlanRequest };
export type ReserveReply = Replies['reserve'];

/** The state of a trip, and of its legs in driving order. */
export type Reservation = Events['reservation'];
export type LegCosts = Item<Replies['costs']['legs']>;
export type Price = Events['price'];
export type CheckReply = Replies['check'];
export type StopChange = Item<CheckReply['changes']>;
export type Alternative = Item<Events['leg-broken']['alternatives']>;

// The parts of the MQTT API that the app uses. docs/asyncapi.yaml describes all of it.

export interface Money {
  amount: number;
  currency: string;
}

export interface Window {
  from: string;
  until: string;
}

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

export interface NodeBody {
  online: boolean;
  epoch: number;
  now: string;
  factor: number;
}

export interface Vehicle {
  id: string;
  name: string;
  batteryWh: number;
  source?: string;
}

export interface PlanRequest {
  from: string;
  to: string;
  startSocPermille: number;
  vehicle: Vehicle;
  departure?: string;
  objective?: Objective;
  arrivalSocPermille?: number;
  reserveSocPermille?: number;
  waitMaxMs?: number;
  via?: { place: string; stayMs: number }[];
}

export type Objective = 'FASTEST' | 'CHEAPEST' | 'FEWEST_STOPS';

export interface Edge {
  to: string;
  highway: string;
  lengthM: number;
  toll?: boolean;
  ferry?: boolean;
}

export interface Drive {
  from: string;
  to: string;
  edges: Edge[];
  /** An encoded polyline. */
  path?: string;
}

export interface OtherStop {
  evse: string;
  location: string;
  window: Window;
  energyWh: number;
  price: Money;
  laterMs: number;
}

export interface Stop {
  evse: string;
  location: string;
  place: string;
  standard: string;
  powerMaxW: number;
  window: Window;
  arrival: string;
  arrivalSocPermille: number;
  departure: string;
  departureSocPermille: number;
  energyWh: number;
  price: Money;
  waitMs?: number;
  confidencePermille?: number;
  others?: OtherStop[];
  connector?: number;
}

export interface Plan {
  departure: string;
  arrival: string;
  arrivalSocPermille: number;
  price: Money;
  drives: Drive[];
  stops: Stop[];
  vias?: { arrival: string }[];
}

export interface Leg {
  evse: string;
  window: Window;
  energyWh: number;
  connector?: number;
  /** The hash of the tariff that the driver saw. */
  tariff?: string;
}

export interface Missed {
  evse: string;
  window: Window;
}

export interface Journey {
  plan: PlanRequest;
  replans?: number;
  missed?: Missed[];
}

export interface ReservedLeg extends Leg {
  leg: string;
  priceCap: Money;
  secret: string;
  plugCode?: string;
}

export interface ReserveReply {
  trip?: string;
  state?: string;
  legs?: ReservedLeg[];
  outcome?: string;
  refusedLeg?: string;
  reason?: string;
  replan?: { plan: Plan; replans: number; missed: Missed[] };
}

/** The state of a trip, and of its legs in driving order. */
export interface Reservation {
  trip: string;
  state: string;
  legs: string[];
}

export interface Extension {
  until: string;
  energyWh: number;
  /** The increase of the price cap. */
  atMost: Money;
}

export interface LegCosts {
  leg: string;
  more: Extension[];
  moreEnergy?: Extension[];
  freeUntil?: string;
  cancelNow?: Money;
  notCome?: Money;
}

export interface Price {
  session: string;
  evse: string;
  energyWh: number;
  price: Money;
}

export interface Alternative {
  evse: string;
  location: string;
  distanceM: number;
  window: Window;
  energyWh: number;
  price: Money;
}

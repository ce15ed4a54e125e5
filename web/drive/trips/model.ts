// A driver's trips, and the rules for showing them. Nothing here does any IO.
import type { Position } from '../../shared/map/geo';
import type { Place } from '../../shared/map/places';
import type { Tone } from '../../shared/ui/types';
import type { Receipt } from '../account/api';
import type { Alternative, LegCosts, Money, OtherStop, PlanRequest, Window } from '../contract';
import { Limits } from '../limits';

export interface Stop {
  /** TRIP/NUMBER */
  leg: string;
  evse: string;
  window: Window;
  /** Charging stops at this energy. */
  energyWh: number;
  priceCap: Money;
  state: string;
  tariff?: string;
  /** The version of the driver's plan at the time of the reservation. */
  plan?: string;
  connector?: number;
  /** The EVSE that was reserved first, if the operator moved the stop. */
  movedFrom?: string;
  plugCode?: string;
  canceledAt?: string;
  costs?: LegCosts;
  alternatives?: Alternative[];
  /** The arrival until which the operator holds it, after a delay here or at an earlier stop. */
  arrival?: string;
  /** Why the operator ended it. */
  reason?: string;
  chargedWh?: number;
  /** Whether this device saw the stop extended. */
  isExtended?: boolean;
}

export type Other = Pick<OtherStop, 'evse' | 'window' | 'energyWh' | 'price'>;

/** What the plan said about a stop. The ledger has none of it. */
export interface Planned {
  name: string;
  address: string;
  at?: Position | undefined;
  price?: Money | undefined;
  arrival?: string | undefined;
  arrivalSocPermille?: number | undefined;
  departureSocPermille?: number | undefined;
  others?: Other[] | undefined;
  /** The number of via points that come before it. */
  viasBefore?: number | undefined;
  /** Its end and energy limit before any extension. */
  reserved?: { until: string; energyWh: number } | undefined;
  /** The leg that it replaces. */
  replaces?: string;
}

export interface Places {
  from: Place;
  to: Place;
  vias: Place[];
}

export interface Route extends Places {
  departure: string;
  arrival: string;
  arrivalSocPermille: number;
  /** Latitude and longitude. */
  path: [number, number][];
  /** What was planned. Without it, changes to the trip cannot be checked. */
  request?: PlanRequest;
  /** The ledger time at which the driver chose the plan. */
  plannedAt?: string;
}

/** A stop of a plan that has no reservation. */
export interface Unreserved extends Pick<Stop, 'evse' | 'window' | 'energyWh'> {
  /** The number of reserved stops that come before it. */
  legsBefore: number;
  planned: Planned;
}

/** The node stores this with the trip, so that the driver's other devices get it too. */
export interface Itinerary {
  route?: Route | undefined;
  /** One for each leg. */
  stops: Planned[];
  unreserved?: Unreserved[];
  /** The trip whose rest this plan takes over. */
  ends?: string | undefined;
  within?: Trip['within'];
  /** Replaced legs that the ledger leaves in place. The app cancels them after the confirmation. */
  releases?: string[];
  notes?: Trip['notes'];
}

/** What the driver entered about a stop. The node stores it in the itinerary. */
export interface Note {
  /**
   * The arrival that the driver chose, and the time of that report. A leg's `arrival` does not say
   * whether it was reported before the last session, and a moved or unreserved stop has none.
   */
  late?: { arrival: string; at: string };
  stayUntil?: string;
  /** Whether the driver has canceled a stop that is not reserved, or no longer. */
  isDropped?: boolean;
}

export interface Trip {
  id: string;
  state: string;
  legs: Stop[];
  /** The id of the request that reserved it. */
  request?: string;
  snoozedUntil?: string | undefined;
  itinerary?: Itinerary | undefined;
  /** The stop of another trip that this trip replaces. The driver sees both as one trip. */
  within?: { trip: string; leg: number } | undefined;
  /** By the origin of a stop. */
  notes?: Record<string, Note> | undefined;
  /** The node's latest receipts for all stops that this trip shows. */
  receipts?: Receipt[] | undefined;
}

/** The driver's sessions at one stop. */
export interface Visit {
  sessions: string[];
  energyWh: number;
  /** These describe the last session. */
  at: string;
  ended: boolean;
  socPermille?: number | undefined;
}

export interface ShownStop extends Stop {
  planned: Planned | undefined;
  /** Its first leg, which stays the same when it is replaced. */
  origin: string;
  note?: Note | undefined;
  visit?: Visit | undefined;
  /** Such a stop is not on the ledger. It has no price cap, and its `leg` is only a name. */
  isUnreserved?: boolean;
  /** The legs whose place it has taken. Their fees are shown with it. */
  replaced?: string[];
}

type AnyStop = Stop & Partial<ShownStop>;

export const batteryOf = ({ batteryWh, vehicle }: PlanRequest) => batteryWh ?? vehicle.batteryWh;

export const numberOf = (stop: { leg: string }) => Number(stop.leg.split('/')[1]);
export const tripOf = (stop: { leg: string }) => stop.leg.split('/')[0] ?? '';

const undecided = new Set(['HELD', 'ACCEPTED', 'WAITING']);
const unreserved = new Set(['HELD', 'REFUSED', 'EXPIRED']);

/** Whether the ledger can still change the trip. */
export const isLive = (trip: Trip) => trip.legs.some(({ state }) =>
  undecided.has(state) || state === 'CONFIRMED' || state === 'CHARGING');

/** Whether a trip in this state was reserved or is on the waiting list. */
export const isListed = (state: string) => !unreserved.has(state);

export const isUsed = ({ state, visit }: AnyStop) =>
  state === 'CHARGING' || state === 'FULFILLED' || visit !== undefined;

export const lastUsed = (stops: readonly ShownStop[]) => stops.filter(isUsed).pop();

/** Returns the ids that the sessions at some stops have, or can get. */
export const sessionsOf = (stops: readonly ShownStop[]) =>
  stops.flatMap(({ leg, visit }) => [leg, ...visit?.sessions ?? []]);

/** Returns the ids of the receipts that a stop can have. */
export const receiptIdsOf = ({ leg, state, isUnreserved, replaced = [], visit }: ShownStop) => [...new Set([
  ...replaced,
  ...(!isUnreserved && ['FULFILLED', 'UNUSED', 'BROKEN', 'REPLACED'].includes(state) ? [leg] : []),
  ...(visit?.ended ? visit.sessions : []),
])];

/** Whether the ledger still holds a stop that the driver has not given up. */
export const isHeld = ({ state, canceledAt }: Stop) => state === 'CONFIRMED' && !canceledAt;

/** Returns a trip's stops in driving order, with each replacement in the place of its original. */
export function stopsOf(trip: Trip, trips: readonly Trip[]): ShownStop[] {
  const own = ({ legs, itinerary }: Trip) =>
    legs.map((leg, i) => ({ ...leg, planned: itinerary?.stops[i], origin: leg.leg }));
  const listed = trips.filter((each) => isListed(each.state));
  const shown = (stop: ShownStop): ShownStop[] => {
    const replacements = listed.flatMap((each) => each.within ? own(each).filter(({ planned }) =>
      (planned?.replaces ?? `${each.within?.trip ?? ''}/${each.within?.leg ?? 0}`) === stop.leg) : []);
    if (replacements.length === 0) {
      return [stop];
    }
    const isStillHeld =
      isHeld(stop) && listed.some((each) => each.itinerary?.releases?.includes(stop.leg));
    const isKept = isUsed(stop) || isStillHeld;
    const replaced = isKept ? [] : [...stop.replaced ?? [], stop.leg];
    return [
      ...(isKept ? [stop] : []),
      ...replacements.flatMap((each, i) => shown({ ...each, origin: stop.origin, ...(i === 0 && { replaced }) })),
    ];
  };
  const isEnded = trip.legs.some(({ state }) => state === 'RELEASED')
    || listed.some((each) => each.itinerary?.ends === trip.id);
  const unreservedAt = (at: number) => (trip.itinerary?.unreserved ?? [])
    .flatMap(({ legsBefore, ...stop }, i): ShownStop[] => {
      const leg = `${trip.id}/unreserved-${i + 1}`;
      const state = isEnded || trip.notes?.[leg]?.isDropped ? 'CANCELED' : 'UNRESERVED';
      const priceCap = { amount: 0, currency: '' };
      return legsBefore === at ? [{ ...stop, leg, origin: leg, state, priceCap, isUnreserved: true }] : [];
    });
  return [...unreservedAt(0), ...own(trip).flatMap((each, i) => [...shown(each), ...unreservedAt(i + 1)])]
    .map(({ alternatives, ...stop }) => {
      const note = trip.notes?.[stop.origin];
      return { ...stop, note, ...(alternatives && !note?.isDropped && { alternatives }) };
    });
}

/** Returns the trip that shows a given trip: the original, for a replacement. */
export function rootOf(id: string, trips: readonly Trip[]): Trip | undefined {
  const trip = trips.find((each) => each.id === id);
  return (trip?.within && rootOf(trip.within.trip, trips)) ?? trip;
}

/** A trip has the first status that any of its stops has. Only a trip can be partial. */
const statuses = [
  'problem', 'charging', 'reserved', 'waiting', 'unreserved',
  'completed', 'partial', 'failed', 'unused', 'canceled', 'ended',
] as const;
export type Status = (typeof statuses)[number];

export const tones: Record<Status, Tone> = {
  problem: 'bad', charging: 'good', reserved: 'good', waiting: 'wait', completed: 'calm',
  partial: 'calm', failed: 'bad', unused: 'calm', canceled: 'calm', ended: 'calm',
  unreserved: 'wait',
};

/**
 * Returns the status that the driver sees. The ledger keeps a leg CONFIRMED after a late
 * cancellation, and for a day after its window, although the driver can no longer use it.
 */
export function statusOf(stop: AnyStop, nowMs: number): Status {
  const isOver = Date.parse(stop.window.until) <= nowMs;
  if (stop.visit?.ended === false && stop.state !== 'FULFILLED') {
    return 'charging';
  }
  // A reservation that is still held can cost a fee, so an ad hoc session does not hide it.
  if (stop.visit && (isOver || !isHeld(stop))) {
    return 'completed';
  }
  if (stop.alternatives && !isOver) {
    return 'problem';
  }
  switch (stop.state) {
    case 'CONFIRMED':
      return stop.canceledAt ? 'canceled' : isOver ? 'unused' : 'reserved';
    case 'UNRESERVED':
      return Date.parse(stop.window.until) + Limits.unreservedMaxMs <= nowMs ? 'ended' : 'unreserved';
    case 'UNUSED':
      return stop.reason === 'NOT_USED' ? 'failed' : stop.canceledAt ? 'canceled' : 'unused';
    case 'CHARGING':
      return 'charging';
    case 'FULFILLED':
      return 'completed';
    case 'BROKEN':
      return 'failed';
    case 'CANCELED': case 'REPLACED': case 'RELEASED':
      return 'canceled';
    default:
      return undecided.has(stop.state) ? 'waiting' : 'ended';
  }
}

/** A trip whose rest was canceled after a charge is partial. A skipped stop changes nothing. */
export function tripStatus(stops: readonly Stop[], nowMs: number): Status {
  const ofStops = stops.map((stop) => statusOf(stop, nowMs));
  const first = statuses.find((status) => ofStops.includes(status)) ?? 'ended';
  return first === 'completed' && ofStops.at(-1) === 'canceled' ? 'partial' : first;
}

export const isActive = (status: Status) => statuses.indexOf(status) <= statuses.indexOf('unreserved');

/** Whether the driver holds the stop and can still start or cancel it. */
export const isReserved = (stop: Stop, nowMs: number) =>
  isHeld(stop) && isActive(statusOf(stop, nowMs));

/** Whether the driver can still charge at a stop, with or without a reservation. */
export const isOpen = (stop: Stop, nowMs: number) =>
  isReserved(stop, nowMs) || statusOf(stop, nowMs) === 'unreserved';

/** Returns the stop where the driver charges now or goes next. */
export function nextStop<T extends AnyStop>(stops: readonly T[], nowMs: number): T | undefined {
  const open = stops.filter((each) => isOpen(each, nowMs));
  const ahead = open.filter((each) => stops.slice(stops.indexOf(each) + 1).every((later) => !isUsed(later)));
  // The app may not see a session at an unreserved stop, which must not hide a reservation's Start.
  const reserved = ahead.find((each) => isReserved(each, nowMs));
  const due = reserved && dueMs(reserved) <= nowMs ? reserved : undefined;
  return stops.find((each) => statusOf(each, nowMs) === 'charging') ?? due ?? ahead[0] ?? open[0];
}

/** Returns when the driver can be at a stop. An extension for a delay leaves the window's start. */
function dueMs({ window, planned }: Stop & { planned?: Planned | undefined }): number {
  const addedMs = Date.parse(window.until) - Date.parse(planned?.reserved?.until ?? window.until);
  return Date.parse(window.from) + addedMs;
}

/** Returns the chargers that could replace a stop: the node's after a fault, else the plan's. */
export const replacementsOf = (stop: ShownStop, nowMs: number): (Alternative | Other)[] =>
  stop.alternatives
  ?? (stop.planned?.others ?? []).filter((each) => Date.parse(each.window.from) > nowMs);

export interface Journey {
  trip: Trip;
  stops: ShownStop[];
  status: Status;
}

/** Whether the driver is on the way to the destination. A late last charge delays the arrival. */
export function isOnLastDrive({ trip, stops, status }: Journey, nowMs: number): boolean {
  const { route, stops: planned = [], unreserved = [] } = trip.itinerary ?? {};
  const arrivalMs = Date.parse(route?.arrival ?? '');
  const lastStopMs = Math.max(...[...planned, ...unreserved.map((each) => each.planned)]
    .flatMap(({ arrival }) => (arrival ? Date.parse(arrival) : [])));
  const delayMs = Date.parse(stops.at(-1)?.visit?.at ?? '') - lastStopMs;
  return (status === 'completed' || status === 'partial')
    && nowMs < arrivalMs + (Number.isFinite(delayMs) ? Math.max(0, delayMs) : 0);
}

/** Returns the trip that the Trip tab shows. */
export const activeOf = (journeys: readonly Journey[], nowMs: number) =>
  journeys.find((each) => isActive(each.status))
  ?? journeys.find((each) => each.status === 'completed' && isOnLastDrive(each, nowMs));

/** Returns the stops that the operator has ended, taken out of service or moved. */
export const alertsOf = ({ stops }: Journey, nowMs: number) => stops.filter((each) =>
  statusOf(each, nowMs) === 'problem' || (each.movedFrom !== undefined && isReserved(each, nowMs)));

/** Adds the driver's sessions to the stops of a trip, up to the time at which a new plan took over. */
export type Visits = (trip: Trip, stops: ShownStop[], endedAt?: string) => ShownStop[];
const noVisits: Visits = (_, stops) => stops;

export function journeyOf(trip: Trip, trips: readonly Trip[], nowMs: number, visits = noVisits): Journey {
  const next = trips.find((each) => isListed(each.state) && each.itinerary?.ends === trip.id);
  const stops = visits(trip, stopsOf(trip, trips), next?.itinerary?.route?.plannedAt);
  return { trip, stops, status: tripStatus(stops, nowMs) };
}

/** Returns the trips as the driver sees them: active ones by their next stop, then the newest. */
export function journeysOf(trips: readonly Trip[], nowMs: number, visits = noVisits): Journey[] {
  const timeOf = ({ stops }: Journey) => Date.parse(
    (stops.find((each) => isActive(statusOf(each, nowMs))) ?? stops[0])?.window.from ?? '');
  const all = trips
    .filter((each) => isListed(each.state) && rootOf(each.id, trips) === each)
    .map((each) => journeyOf(each, trips, nowMs, visits))
    .filter((each) => each.stops.length > 0)
    .sort((one, other) => timeOf(one) - timeOf(other));
  return [
    ...all.filter((each) => isActive(each.status)),
    ...all.filter((each) => !isActive(each.status)).reverse(),
  ];
}

export interface TripReply extends Pick<Trip, 'state' | 'legs' | 'snoozedUntil'> {
  trip: string;
  request: string;
  itinerary?: Partial<Itinerary>;
}

/** Applies the node's reply. It has no legs once the trip has left the ledger's state. */
export function merge(known: Trip | undefined, reply: TripReply): Trip {
  // Another client of the same car may store any object.
  const itinerary =
    Array.isArray(reply.itinerary?.stops) ? reply.itinerary as Itinerary : undefined;
  const legs = reply.legs.map((leg, i) => {
    const { chargedWh, ...before } = known?.legs[i] ?? leg;
    const isExtended = before.isExtended === true
      || before.energyWh !== leg.energyWh || before.window.until !== leg.window.until;
    return { ...(chargedWh !== undefined && { chargedWh }), ...(isExtended && { isExtended }), ...leg };
  });
  return {
    id: reply.trip,
    state: reply.state,
    request: reply.request,
    snoozedUntil: reply.snoozedUntil,
    legs: legs.length > 0 ? legs : known?.legs ?? [],
    itinerary,
    within: itinerary?.within ?? known?.within,
    notes: mergeNotes(known?.notes, itinerary?.notes),
    receipts: known?.receipts,
  };
}

export interface PublicLeg
  extends Pick<Stop, 'evse' | 'window' | 'energyWh' | 'priceCap' | 'state'> {
  cdr?: { energyWh: number };
}

/** Adds the billed energy. With `hasEnded`, the public record also replaces the legs' states. */
export function withRecord(trip: Trip, record: readonly PublicLeg[], hasEnded: boolean): Trip {
  const legs = record.map(({ evse, window, energyWh, priceCap, state, cdr }, i): Stop => {
    const known = trip.legs[i];
    const ended = {
      leg: `${trip.id}/${i + 1}`, evse, window, energyWh, priceCap: known?.priceCap ?? priceCap, state,
      ...(known?.canceledAt && { canceledAt: known.canceledAt }),
      ...(known?.reason && { reason: known.reason }),
    };
    return {
      ...(hasEnded ? ended : known ?? ended),
      ...(cdr && { chargedWh: cdr.energyWh }),
    };
  });
  return { ...trip, legs };
}

/** Splits a code into groups that are easy to type. */
export const grouped = (code: string) => code.match(/.{1,4}/g)?.join(' ') ?? code;

/** The meter also counts what the car loses while charging. */
export const lossFactor = 1.1;

/** Leaves out higher energy limits that the battery cannot use. */
export function usefulLimits<T extends { energyWh: number }>(
  offers: readonly T[], limitWh: number, batteryWh = Infinity,
): T[] {
  const fitting = offers.filter((each) => each.energyWh <= batteryWh * lossFactor);
  // A driver whose limit is below a full battery can always raise it.
  return fitting.length === 0 && limitWh < batteryWh ? offers.slice(0, 1) : fitting;
}

/** Joins the notes of two devices. As on the node, the latest arrival counts. */
export function mergeNotes(old: Trip['notes'] = {}, added: Trip['notes'] = {}) {
  const notes = { ...old };
  for (const [stop, note] of Object.entries(added)) {
    const late = old[stop]?.late;
    const isLater = late && late.arrival >= (note.late?.arrival ?? '');
    notes[stop] = { ...old[stop], ...note, ...(isLater && { late }) };
  }
  return notes;
}

/** Whether this device has noted something that the node lacks. */
export const hasOwnNotes = ({ notes, itinerary }: Trip): boolean =>
  JSON.stringify(mergeNotes(itinerary?.notes, notes)) !== JSON.stringify(itinerary?.notes ?? {});

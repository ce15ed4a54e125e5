// The driver's trips as this browser keeps them: what was confirmed, with the codes that open the
// plugs, and what became of it. Plain functions; nothing here asks anybody.
import type {
  Journey, Leg, Money, Plan, Price, Reservation, ReservedLeg, ReserveReply, Trouble, Window,
} from './contract';
import { Limits } from './limits';

export interface KeptLeg extends Omit<ReservedLeg, 'priceCap'> {
  priceCap?: Money;
  state: string;
  location?: string;
  /** What flowed, as far as the ledger knows. */
  chargedWh?: number;
  /** What it cost, once it is over. */
  price?: Money;
  session?: string;
}

export interface KeptTrip {
  id: string;
  state: string;
  legs: KeptLeg[];
  plan?: Plan;
  /** It took the place of one stop of another trip: the driver sees one journey. */
  within?: { trip: string; leg: number };
  trouble?: Trouble;
}

/** A reservation whose end is not known. */
export interface OpenRequest {
  id: string;
  operation: 'reserve' | 'replace' | 'charge';
  body: {
    legs?: Leg[];
    journey?: Journey;
    trip?: string;
    leg?: number;
    wait?: object;
    /** Of who charges now. */
    evse?: string;
    energyWh?: number;
  };
  plan?: Plan;
  /** What it has come to so far. */
  progress?: Reservation;
  why?: string;
}

/** A trip as everybody may read it on the ledger. */
export interface PublicTrip {
  id: string;
  state: string;
  legs: {
    number: number;
    evse: string;
    location?: string;
    window: Window;
    energyWh: number;
    priceCap: Money;
    state: string;
    session?: { id: string; energyWh: number };
    cdr?: { id: string; total: Money; energyWh: number };
  }[];
}

const goesOn = new Set(['HELD', 'ACCEPTED', 'CONFIRMED', 'CHARGING', 'WAITING']);

export const isOpen = (leg: { state: string }) => goesOn.has(leg.state);
export const isLive = (trip: KeptTrip) => trip.legs.some(isOpen);
export const numberOf = (leg: { leg: string }) => Number(leg.leg.split('/')[1]);
export const tripOf = (leg: { leg: string }) => leg.leg.split('/')[0] ?? '';

/** The newest first; what has ended makes room. */
export function keep(trips: KeptTrip[], trip: KeptTrip): KeptTrip[] {
  const all = [trip, ...trips.filter((each) => each.id !== trip.id)];
  while (all.length > Limits.tripsKept) {
    const old = all.findLastIndex((each) => !isLive(each));
    all.splice(old < 0 ? all.length - 1 : old, 1);
  }
  return all;
}

/** What a confirmed reservation becomes; null when the answer has no trip. */
export function confirmed(reply: ReserveReply, open: OpenRequest): KeptTrip | null {
  if (!reply.trip || !reply.legs) {
    return null;
  }
  const { trip: old, leg } = open.body;
  return {
    id: reply.trip,
    state: reply.state ?? 'CONFIRMED',
    legs: reply.legs.map((each, i) => {
      const location = open.plan?.stops[i]?.location;
      return { ...each, state: 'CONFIRMED', ...(location && { location }) };
    }),
    ...(open.plan && { plan: open.plan }),
    ...(old !== undefined && leg !== undefined && { within: { trip: old, leg } }),
  };
}

export function changed(trips: KeptTrip[], now: Reservation): KeptTrip[] {
  return trips.map((trip) =>
    trip.id === now.trip
      ? {
          ...trip,
          state: now.state,
          legs: trip.legs.map((leg, i) => ({ ...leg, state: now.legs[i] ?? leg.state })),
        }
      : trip,
  );
}

export function priced(trips: KeptTrip[], said: Price): KeptTrip[] {
  return withLeg(trips, said.session.split('/').slice(0, 2).join('/'), {
    session: said.session,
    chargedWh: said.energyWh,
    price: said.price,
  });
}

export function withLeg(trips: KeptTrip[], leg: string, news: Partial<KeptLeg>): KeptTrip[] {
  return trips.map((trip) => ({
    ...trip,
    legs: trip.legs.map((each) => (each.leg === leg ? { ...each, ...news } : each)),
  }));
}

/** Takes what the ledger says; codes and plans are known here alone. */
export function read(trips: KeptTrip[], said: PublicTrip): KeptTrip[] {
  const before = trips.find((each) => each.id === said.id);
  const trip: KeptTrip = {
    ...before,
    id: said.id,
    state: said.state,
    legs: said.legs.map(({ number, session, cdr, ...leg }) => ({
      ...before?.legs.find((each) => numberOf(each) === number),
      ...leg,
      leg: `${said.id}/${number}`,
      ...(session && { session: session.id, chargedWh: session.energyWh }),
      ...(cdr && { price: cdr.total, chargedWh: cdr.energyWh }),
    })),
  };
  return before
    ? trips.map((each) => (each.id === said.id ? trip : each))
    : keep(trips, trip);
}

/**
 * All stops of a journey in driving order. One that was replaced gives its place, also where it
 * broke or was given up; only a car that came all the same keeps it.
 */
export function stopsOf(trip: KeptTrip, trips: readonly KeptTrip[]): KeptLeg[] {
  return trip.legs.flatMap((leg) => {
    const instead = trips.find(
      (each) => each.within?.trip === trip.id && each.within.leg === numberOf(leg),
    );
    const used = leg.state === 'CHARGING' || leg.state === 'FULFILLED';
    return instead ? [...(used ? [leg] : []), ...stopsOf(instead, trips)] : [leg];
  });
}

/**
 * Whether nobody came in its time. The ledger keeps it for a day, for a station without network may
 * still tell of a charge; its code opens nothing any more.
 */
export const isMissed = (leg: KeptLeg, nowMs: number) =>
  leg.state === 'CONFIRMED' && Date.parse(leg.window.until) <= nowMs;

/** The stops that the driver can still use or change, by the ledger's clock. */
export const openStops = (stops: readonly KeptLeg[], nowMs: number) =>
  stops.filter((each) => isOpen(each) && !isMissed(each, nowMs));

/** Where the driver is, or goes next. */
export function nextStop(stops: readonly KeptLeg[], nowMs: number): KeptLeg | undefined {
  return stops.find((each) => each.state === 'CHARGING') ?? openStops(stops, nowMs)[0];
}

/** The legs that a plan asks for. */
export const legsOf = (plan: Plan): Leg[] =>
  plan.stops.map(({ evse, window, energyWh, connector }) => ({
    evse,
    window,
    energyWh,
    ...(connector !== undefined && { connector }),
  }));

/** The plan with another charging point at one stop; the others stay as they are. */
export function swapped(plan: Plan, at: number, choice: number): Plan {
  const stop = plan.stops[at];
  const other = stop?.others?.[choice];
  if (!stop || !other) {
    return plan;
  }
  const { connector: _, ...rest } = stop;
  const { laterMs, ...taken } = other;
  const departure = new Date(Date.parse(stop.departure) + laterMs).toISOString();
  const stops = plan.stops.map((each, i) =>
    i === at ? { ...rest, ...taken, departure, others: [] } : each,
  );
  const amount = plan.price.amount - stop.price.amount + other.price.amount;
  return { ...plan, stops, price: { ...plan.price, amount } };
}

/** A plug's code in groups that people can read out. */
export const grouped = (code: string) => code.match(/.{1,4}/g)?.join(' ') ?? code;

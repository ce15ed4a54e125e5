// What a change means for the rest of a trip. Nothing here does any IO.
import type { Alternative, CheckReply, PlanRequest, Sent } from '../contract';
import { Limits } from '../limits';
import { delayedUntil } from './late';
import {
  batteryOf, isOpen, isReserved, isUsed, lastUsed, lossFactor, statusOf, tripOf,
  type Journey, type Other, type ShownStop,
} from './model';

export type Candidate = Alternative | Other;

/** Another charger for a stop. */
export interface Swap {
  stop: ShownStop;
  by: Candidate;
}

/** A reported delay. `stops` are those that it can change, and she reaches the first at `arrival`. */
export interface Delay {
  stops: ShownStop[];
  arrival: string;
}

/** What the driver asks for. With neither field, the stops only follow the car. */
export interface Wish {
  swap?: Swap | undefined;
  delay?: Delay | undefined;
}

/** The node's reply, with the stops that it refers to. */
export interface Checked extends CheckReply {
  asked: ShownStop[];
}

/** Whether the arrival that was planned may no longer be true. */
export const isChanged = ({ trip, stops }: Journey, nowMs: number) => stops.some((stop) => {
  const { until, energyWh } = stop.planned?.reserved ?? { ...stop, ...stop.window };
  return tripOf(stop) !== trip.id || stop.isExtended === true || delayedUntil(stop) !== undefined
    || until !== stop.window.until || energyWh !== stop.energyWh
    || ['problem', 'completed', 'failed', 'unused', 'canceled'].includes(statusOf(stop, nowMs))
    || stop.visit?.ended === true;
});

/** Returns the stops that the driver holds, and the failed ones that can be replaced. */
export const openStops = (stops: readonly ShownStop[], nowMs: number) =>
  stops.filter((each) => isReserved(each, nowMs) || statusOf(each, nowMs) === 'problem');

/** Whether the driver still holds the planned stop at which she has last charged. */
export function hasUsedReservation({ trip, stops }: Journey, nowMs: number): boolean {
  const used = lastUsed(stops);
  return trip.itinerary?.route !== undefined && used?.visit?.ended === true && isReserved(used, nowMs);
}

const permilleOf = (chargedWh: number, request: PlanRequest) =>
  Math.round(1000 * chargedWh / lossFactor / batteryOf(request));

/** Whether a session may have been cut short, so that the driver still needs the reservation. */
function mayNeedMore({ planned, visit }: ShownStop, request: PlanRequest): boolean {
  const plannedPermille = (planned?.departureSocPermille ?? 0) - (planned?.arrivalSocPermille ?? 0);
  return visit?.ended === true && visit.socPermille === undefined
    && permilleOf(visit.energyWh, request) < plannedPermille;
}

/**
 * Returns the charge with which the driver leaves a stop. Plans have a margin, so she usually
 * arrives with more than planned, and reaches the planned charge with less energy.
 */
export function leftWith(stop: ShownStop, request: PlanRequest | undefined): number | undefined {
  const { planned, visit, window } = stop;
  const chargedWh = visit ? visit.energyWh : stop.chargedWh;
  if (visit?.ended && visit.socPermille !== undefined) {
    return visit.socPermille;
  }
  const [from, to] = [planned?.arrivalSocPermille, planned?.departureSocPermille];
  if (!request || from === undefined || to === undefined) {
    return to;
  }
  if (chargedWh === undefined || visit?.ended === false) {
    return to;
  }
  const addedPermille = permilleOf(chargedWh, request);
  const wasCutOff = stop.state === 'BROKEN'
    || (visit?.sessions.at(-1) === stop.leg && Date.parse(visit.at) >= Date.parse(window.until));
  const isAsPlanned = !wasCutOff && addedPermille >= (to - from) * Limits.plannedShareMin;
  return isAsPlanned ? to : Math.min(1000, from + addedPermille);
}

/**
 * Returns the arrival that the driver has reported, unless she has charged since. The node also
 * computes arrivals at later stops, but those must keep following the car.
 */
export function reportedArrival(stop: ShownStop, used: ShownStop | undefined, isNext: boolean): string | undefined {
  const late = stop.note?.late;
  const isOutdated = late ? Date.parse(used?.visit?.at ?? '') > Date.parse(late.at) : used !== undefined || !isNext;
  return isUsed(stop) || isOutdated ? undefined : delayedUntil(stop);
}

type Intent = Sent<'check'>['stops'][number];

function intentOf(stop: ShownStop, request: PlanRequest, nowMs: number): Intent | undefined {
  const { leg, evse, window, energyWh, planned, note, visit } = stop;
  const departureSocPermille = leftWith(stop, request);
  if (!planned || departureSocPermille === undefined) {
    return undefined;
  }
  const { viasBefore = 0, reserved = { ...window, energyWh } } = planned;
  const intent = {
    evse, window, viasBefore, departureSocPermille,
    // Without a reservation, nothing but the battery limits the energy.
    ...(stop.isUnreserved ? { unreserved: true, energyWh: batteryOf(request) } : { energyWh }),
    // The node cancels no stop without its leg.
    ...(!stop.isUnreserved && !mayNeedMore(stop, request) && { leg }),
  };
  if (visit?.ended ?? stop.state === 'FULFILLED') {
    return intent;
  }
  // A stay counts only if the reservation was extended for it.
  const wantedMs = Date.parse(note?.stayUntil ?? '');
  const stayMs = Math.max(
    wantedMs <= Date.parse(window.until) ? wantedMs : 0, isUsed(stop) ? nowMs : 0);
  return {
    ...intent,
    // A longer window raises the limit too, but the later stops must not depend on that energy.
    extraWh: window.until === reserved.until ? Math.max(0, energyWh - reserved.energyWh) : 0,
    ...(stayMs > 0 && { stayUntil: new Date(stayMs).toISOString() }),
  };
}

/** Returns the request that checks a trip, or undefined if the trip's plan was not stored. */
export function checkOf({ trip, stops }: Journey, nowMs: number, { swap, delay }: Wish = {}) {
  const route = trip.itinerary?.route;
  const request = route?.request;
  if (!request) {
    return undefined;
  }
  const used = lastUsed(stops);
  const named = [used, swap?.stop, ...delay?.stops ?? []].map((each) => each?.leg);
  const asked = stops.slice(used ? stops.indexOf(used) : 0)
    .filter((each) => named.includes(each.leg) || isOpen(each, nowMs));
  const intents = asked.flatMap((stop, i) => {
    const intent = intentOf(stop, request, nowMs);
    const arrival = stop.leg === delay?.stops[0]?.leg ? delay.arrival : reportedArrival(stop, used, i === 0);
    const instead = stop.leg === swap?.stop.leg ? swap.by.evse : undefined;
    return intent ? { ...intent, ...(arrival && { arrival }), ...(instead && { instead }) } : [];
  });
  const startSocPermille = used ? used.planned?.arrivalSocPermille : request.startSocPermille;
  if (startSocPermille === undefined || intents.length < asked.length) {
    return undefined;
  }
  const waitMaxMs = Math.max(request.waitMaxMs ?? 0, Limits.changeWaitMs);
  const plan = { ...request, departure: route.departure, startSocPermille, waitMaxMs };
  const endedAt = used?.visit?.ended ? used.visit.at : undefined;
  return { asked, request: { plan, stops: intents, started: used !== undefined, endedAt } };
}

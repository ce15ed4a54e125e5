// What a change means for the rest of a trip. Nothing here does any IO.
import type { Alternative, CheckReply, Leg, OtherStop, Sent } from '../contract';
import { Limits } from '../limits';
import { legsOf } from '../plan/itinerary';
import {
  isReserved, isUsed, numberOf, statusOf, tripOf, type Journey, type Planned, type ShownStop,
} from './model';

export type Candidate = Alternative | OtherStop;

/** Another charger for a stop. */
export interface Swap {
  stop: ShownStop;
  by: Candidate;
}

/** The node's reply, with the stops that it refers to. */
export interface Checked extends CheckReply {
  asked: ShownStop[];
}

/** Whether the arrival that was planned may no longer be true. */
export const isChanged = ({ trip, stops }: Journey, nowMs: number) => stops.some((stop) => {
  const { until, energyWh } = stop.planned?.reserved ?? { ...stop, ...stop.window };
  return tripOf(stop) !== trip.id || stop.isExtended === true
    || until !== stop.window.until || energyWh !== stop.energyWh
    || ['problem', 'failed', 'unused', 'canceled'].includes(statusOf(stop, nowMs));
});

/** Returns the stops that the driver holds, and the failed ones that can be replaced. */
export const openStops = (stops: readonly ShownStop[], nowMs: number) =>
  stops.filter((each) => isReserved(each, nowMs) || statusOf(each, nowMs) === 'problem');

export const lastUsed = (stops: readonly ShownStop[]) => stops.filter(isUsed).pop();

function intentOf(stop: ShownStop, nowMs: number): Sent<'check'>['stops'] {
  const { evse, window, energyWh, chargedWh, planned } = stop;
  if (planned?.departureSocPermille === undefined || !planned.reserved) {
    return [];
  }
  const { departureSocPermille, viasBefore = 0, reserved } = planned;
  if (stop.state === 'FULFILLED' && chargedWh !== undefined) {
    return [{ evse, window, viasBefore, energyWh: chargedWh, departureSocPermille: 1000 }];
  }
  const isLonger = window.until !== reserved.until;
  const stayMs = Math.max(
    isLonger && stop.state !== 'FULFILLED' ? Date.parse(window.until) : 0,
    stop.state === 'CHARGING' ? nowMs : 0);
  return [{
    evse, window, viasBefore, energyWh, departureSocPermille,
    // A longer stay raises the limit too, but the later stops must not depend on that energy.
    extraWh: isLonger ? 0 : Math.max(0, energyWh - reserved.energyWh),
    ...(stayMs > 0 && { stayUntil: new Date(stayMs).toISOString() }),
  }];
}

/** Returns the request that checks a trip, or undefined if the trip's plan was not stored. */
export function checkOf({ trip, stops }: Journey, nowMs: number, swap?: Swap) {
  const route = trip.itinerary?.route;
  const used = lastUsed(stops);
  const asked = stops.slice(used ? stops.indexOf(used) : 0)
    .filter((each) => each === used || each.leg === swap?.stop.leg || isReserved(each, nowMs));
  const intents = asked.flatMap((stop) => intentOf(stop, nowMs).map((intent) =>
    (stop.leg === swap?.stop.leg ? { ...intent, instead: swap.by.evse } : intent)));
  const startSocPermille = used ? used.planned?.arrivalSocPermille : route?.request?.startSocPermille;
  if (!route?.request || startSocPermille === undefined || intents.length < asked.length) {
    return undefined;
  }
  const waitMaxMs = Math.max(route.request.waitMaxMs ?? 0, Limits.changeWaitMs);
  const plan = { ...route.request, departure: route.departure, startSocPermille, waitMaxMs };
  return { asked, request: { plan, stops: intents, started: used !== undefined } };
}

/** A new reservation, and the stop that it replaces. */
export interface Move {
  old: ShownStop;
  leg: Leg;
  planned: Omit<Planned, 'name' | 'address'>;
}

/** Returns the reservations that a change needs: the other charger, and every stop that moves. */
export function movesOf({ trip }: Journey, checked: Checked | null, swap?: Swap): Move[] {
  const route = trip.itinerary?.route;
  const moveOf = (old: ShownStop, { energyWh, ...leg }: Leg, found: Move['planned']): Move => {
    const { arrivalSocPermille, departureSocPermille, viasBefore } = { ...old.planned, ...found };
    const reserved = { until: leg.window.until, energyWh: Math.max(energyWh, old.energyWh) };
    return {
      old,
      leg: { ...leg, energyWh: reserved.energyWh },
      planned: {
        price: found.price, arrivalSocPermille, departureSocPermille, viasBefore, reserved,
        replaces: old.leg,
      },
    };
  };
  const moves = (checked?.stops ?? []).flatMap((stop, i) => {
    const old = checked?.asked[i];
    const [leg] = legsOf([stop], route?.request?.vehicle.batteryWh ?? 0, 'margin');
    return old && leg && stop.price ? moveOf(old, leg, stop) : [];
  });
  if (!swap || moves.length > 0) {
    return moves;
  }
  // The node prices an alternative for the energy limit, which is more than a plan needs.
  const { evse, window, energyWh, price } = swap.by;
  const isForLimit = route !== undefined && 'distanceM' in swap.by;
  return [moveOf(swap.stop, { evse, window, energyWh }, isForLimit ? {} : { price })];
}

/** Orders changes: those that can be driven come first, and those that cannot come last. */
export const rankOf = (checked: Checked | null) =>
  checked?.problem ? (checked.arrival ? 2 : 3) : checked ? 0 : 1;

/**
 * Returns what request/replace names, and the legs to cancel after its confirmation. The ledger
 * replaces one leg or a whole trip, but the old stops can be any part of several trips.
 */
export function replacing(old: readonly ShownStop[], open: readonly ShownStop[]) {
  const first = old.find((each) => each.state === 'BROKEN') ?? old[0] ?? { leg: '' };
  const trip = tripOf(first);
  const held = open.filter((each) => tripOf(each) === trip);
  const isWhole = held.length > 1 && held.every(({ leg }) => old.some((each) => each.leg === leg));
  const releases = old
    .filter((each) => each.state === 'CONFIRMED' && (isWhole ? tripOf(each) !== trip : each !== first))
    .map((each) => each.leg);
  return { target: { trip, leg: isWhole ? undefined : numberOf(first) }, releases };
}

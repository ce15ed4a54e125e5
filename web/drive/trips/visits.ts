// Which of the driver's sessions belong to which stop. Nothing here does any IO.
import { distanceM } from '../../shared/map/geo';
import { idOf, type Progress } from '../charge/contract';
import { Limits } from '../limits';
import { isUsed, type Route, type ShownStop, type Trip } from './model';

export type Charge = Omit<Progress, 'cost'>;
type SiteOf = (evse: string) => string;

/** Whether the car may pass a stop's location on its way to an earlier via point. */
function isOnWayBack({ from, vias }: Route, { planned }: ShownStop): boolean {
  const at = planned?.at;
  return vias.slice(0, planned?.viasBefore ?? 0).some((via) =>
    !at || distanceM(from.at, at) + Limits.samePlaceM < distanceM(from.at, via.at));
}

/** Whether an ad hoc session can take the place of a stop at its location. */
function fits({ itinerary }: Trip, stop: ShownStop, { startedAt, at, ended }: Charge): boolean {
  const startMs = Date.parse(startedAt);
  const route = itinerary?.route;
  const graceMs = stop.isUnreserved ? Limits.unreservedMaxMs : Limits.lateAfterMs;
  // The app cancels a used stop only after the session, so this one belongs to no canceled trip.
  if (!ended && (stop.state === 'CANCELED' || stop.canceledAt)) {
    return false;
  }
  if (startMs >= Date.parse(stop.window.until) + graceMs) {
    return false;
  }
  if (!route) {
    return !stop.canceledAt && Date.parse(stop.window.from) - Date.parse(at)
      <= (ended ? Limits.lateBeforeMs : Limits.earlyMaxMs);
  }
  if (isOnWayBack(route, stop) && Date.parse(stop.window.from) - Date.parse(at) > Limits.lateBeforeMs) {
    return false;
  }
  const departureMs = Date.parse(route.departure);
  return startMs >= Math.max(departureMs - Limits.earlyMaxMs, Date.parse(route.plannedAt ?? route.departure));
}

/** Returns the stop of an ad hoc session. A round trip can have two at one location. */
function stopOf(trip: Trip, stops: ShownStop[], charge: Charge, siteOf: SiteOf): ShownStop | undefined {
  const startMs = Date.parse(charge.startedAt);
  const usedBefore = stops.filter((each) => isUsed(each) && (each.visit ?? Date.parse(each.window.from) <= startMs));
  const last = usedBefore.at(-1);
  const isHere = (stop: ShownStop) => fits(trip, stop, charge) && siteOf(stop.evse) === siteOf(charge.evse);
  // A stop that is not due yet is not passed over, so a charge near home cannot use the last one.
  const next = stops.slice(last ? stops.indexOf(last) + 1 : 0).find((each) => isHere(each)
    || (['CONFIRMED', 'UNRESERVED'].includes(each.state) && startMs < Date.parse(each.window.from)));
  const ahead = next && isHere(next) ? next : undefined;
  if (!last || !isHere(last)) {
    return ahead;
  }
  const sinceMs = startMs - Date.parse(last.visit?.at ?? last.window.until);
  return ahead && Date.parse(ahead.window.from) - startMs < sinceMs ? ahead : last;
}

/** Adds the sessions to a trip's stops. The ledger links only those that started as reserved. */
export function withVisits(
  trip: Trip, shown: readonly ShownStop[], charges: readonly Charge[], siteOf: SiteOf, endedAt?: string,
): ShownStop[] {
  const stops = shown.map((each) => ({ ...each }));
  const real = charges.filter((each) => !each.ended || each.energyWh >= Limits.usedMinWh)
    .sort((one, other) => Date.parse(one.startedAt) - Date.parse(other.startedAt));
  for (const charge of real) {
    const { leg, energyWh, at, ended, socPermille } = charge;
    // A new plan replaces the stops, but the sessions from before it stay with this trip.
    const open = endedAt === undefined
      ? stops.filter((each) => each.state !== 'REPLACED')
      : stops.filter(() => Date.parse(charge.startedAt) < Date.parse(endedAt));
    const stop = leg ? stops.find((each) => each.leg === leg) : stopOf(trip, open, charge, siteOf);
    if (stop) {
      const sessions = [...stop.visit?.sessions ?? [], idOf(charge)];
      stop.visit = { sessions, energyWh: energyWh + (stop.visit?.energyWh ?? 0), at, ended, socPermille };
    }
  }
  const last = stops.filter(isUsed).pop();
  return stops.map((stop, i) => {
    const isPassed = stop.state === 'UNRESERVED' && last !== undefined && i < stops.indexOf(last);
    return isPassed && !stop.visit ? { ...stop, state: 'UNUSED' } : stop;
  });
}

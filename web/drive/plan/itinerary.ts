// Turns a plan into what is reserved and stored. Nothing here does any IO.
import { sumsOf } from '../../shared/format';
import { decodePath, type Position } from '../../shared/map/geo';
import type { Leg, Money, Plan, PlanRequest, Stop } from '../contract';
import { Limits } from '../limits';
import { batteryOf, lossFactor, type Itinerary, type Places, type Planned } from '../trips/model';

/** How much energy each stop reserves. The charger stops there. */
export type Allowance = 'margin' | 'battery';

/** For a driver who arrives with less charge than planned, as a share of the battery. */
const marginShare = 0.15;

export const isReservable = ({ keeps }: Pick<Stop, 'keeps'>) => keeps !== 'NONE';

/** Returns one total for each currency. */
export const totalsOf = ({ stops }: Plan): Money[] => sumsOf(stops.map((each) => each.price));

export function legsOf({ stops }: Plan, request: PlanRequest, allowance: Allowance): Leg[] {
  const batteryWh = batteryOf(request);
  const fullWh = batteryWh * lossFactor;
  return stops.filter(isReservable).map(({ evse, window, energyWh, connector }) => {
    const wantedWh = allowance === 'battery' ? fullWh : energyWh + batteryWh * marginShare;
    const limitWh = Math.max(energyWh, Math.min(wantedWh, fullWh));
    return {
      evse,
      window,
      // Rounding first keeps a floating-point error from adding a kWh.
      energyWh: Math.ceil(Math.round(limitWh) / 1000) * 1000,
      ...(connector !== undefined && { connector }),
    };
  });
}

export const pathOf = (plan: Plan): Position[] =>
  plan.drives.flatMap((drive) => decodePath(drive.path ?? ''));

/** Returns the plan with another charger at one stop. The driver can switch back. */
export function swapped(plan: Plan, at: number, choice: number): Plan {
  const stop = plan.stops[at];
  const other = stop?.others?.[choice];
  if (!stop || !other) {
    return plan;
  }
  const { connector: _, keeps, ...rest } = stop;
  const { laterMs, ...taken } = other;
  const later = (time: string) => new Date(Date.parse(time) + laterMs).toISOString();
  const { evse, location, window, energyWh, price } = stop;
  // An alternative names no connector, so a stop with its own connector price cannot become one.
  const back = stop.connector === undefined
    ? [{ evse, location, window, energyWh, price, laterMs: 0, ...(keeps && { keeps }) }]
    : [];
  const others = [...back, ...(stop.others ?? []).filter((each) => each !== other)]
    .map((each) => ({ ...each, laterMs: each.laterMs - laterMs }));
  return {
    ...plan,
    arrival: at === plan.stops.length - 1 ? later(plan.arrival) : plan.arrival,
    stops: plan.stops.map((each, i) =>
      i === at ? { ...rest, ...taken, departure: later(stop.departure), others } : each),
  };
}

/** Drops the plans that only use other chargers at the same locations, times and price. */
export function distinct(plans: readonly Plan[]): Plan[] {
  const keyOf = (plan: Plan) => JSON.stringify([
    plan.arrival.slice(0, 16), totalsOf(plan), plan.stops.map((each) => [each.location, isReservable(each)]),
  ]);
  return plans.filter((plan, i) => plans.findIndex((each) => keyOf(each) === keyOf(plan)) === i);
}

/** Room for the legs that a new plan releases, the trip that it ends, and later notes. */
const spareBytes = 2_500;

/** The node escapes these characters as \uXXXX. */
const bytesOf = (value: object) =>
  JSON.stringify(value).replace(/[^ -~]|[<>&'+`\\]/g, '\\uXXXX').length;

/** Returns what the node stores with the trip. A long trip loses details until it fits. */
export function itineraryOf(
  plan: Plan,
  places: Places,
  request: PlanRequest,
  legs: readonly Leg[],
  nowMs: number,
  spotOf: (stop: { evse: string }) => Pick<Planned, 'name' | 'address' | 'at'>,
): Itinerary {
  const points = pathOf(plan);
  const step = Math.ceil(points.length / Limits.pathPointsMax);
  const round = (degrees: number) => Number(degrees.toFixed(4));
  const path = points.filter((_, i) => i % step === 0 || i === points.length - 1)
    .map((each): [number, number] => [round(each.latitude), round(each.longitude)]);
  const { departure, arrival, arrivalSocPermille } = plan;
  const plain = ({ id, name, at }: Places['to']) => ({ id, name, at });
  const route = {
    from: plain(places.from), to: plain(places.to), vias: places.vias.map(plain),
    departure, arrival, arrivalSocPermille, path, request, plannedAt: new Date(nowMs).toISOString(),
  };
  const plannedOf = (stop: Stop): Planned => ({
    ...spotOf(stop),
    price: stop.price,
    arrival: stop.arrival,
    arrivalSocPermille: stop.arrivalSocPermille,
    departureSocPermille: stop.departureSocPermille,
    viasBefore: plan.vias?.filter((via) => Date.parse(via.arrival) <= Date.parse(stop.arrival)).length,
  });
  const stops = plan.stops.filter(isReservable).map((stop, i): Planned => ({
    ...plannedOf(stop),
    others: stop.others?.filter(isReservable),
    reserved: { until: stop.window.until, energyWh: legs[i]?.energyWh ?? stop.energyWh },
  }));
  const unreserved = plan.stops.flatMap((stop, i) => {
    const { evse, window, energyWh } = stop;
    const legsBefore = plan.stops.slice(0, i).filter(isReservable).length;
    return isReservable(stop) ? [] : { evse, window, energyWh, legsBefore, planned: plannedOf(stop) };
  });
  const bare = { ...route, path: [] };
  return [
    { route, stops, unreserved },
    { route: bare, stops, unreserved },
    { route: bare, stops: stops.map((each) => ({ ...each, others: undefined })), unreserved },
  ].find((each) => bytesOf(each) <= Limits.itineraryBytesMax - spareBytes)
    ?? { route: bare, stops: [], unreserved };
}

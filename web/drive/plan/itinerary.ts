// Turns a plan into what is reserved and stored. Nothing here does any IO.
import { decodePath, type Position } from '../../shared/map/geo';
import type { Leg, Plan, PlanRequest } from '../contract';
import { Limits } from '../limits';
import { lossFactor, type Itinerary, type Places, type Planned } from '../trips/model';

/** How much energy each stop reserves. The charger stops there. */
export type Allowance = 'margin' | 'battery';

/** For a driver who arrives with less charge than planned, as a share of the battery. */
const marginShare = 0.15;

export function legsOf(stops: readonly Leg[], batteryWh: number, allowance: Allowance): Leg[] {
  const fullWh = batteryWh * lossFactor;
  return stops.map(({ evse, window, energyWh, connector }) => {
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
  const { connector: _, ...rest } = stop;
  const { laterMs, ...taken } = other;
  const later = (time: string) => new Date(Date.parse(time) + laterMs).toISOString();
  const { evse, location, window, energyWh, price } = stop;
  // An alternative names no connector, so a stop with its own connector price cannot become one.
  const back =
    stop.connector === undefined ? [{ evse, location, window, energyWh, price, laterMs: 0 }] : [];
  const others = [...back, ...(stop.others ?? []).filter((each) => each !== other)]
    .map((each) => ({ ...each, laterMs: each.laterMs - laterMs }));
  return {
    ...plan,
    arrival: at === plan.stops.length - 1 ? later(plan.arrival) : plan.arrival,
    price: { ...plan.price, amount: plan.price.amount - price.amount + other.price.amount },
    stops: plan.stops.map((each, i) =>
      i === at ? { ...rest, ...taken, departure: later(stop.departure), others } : each),
  };
}

/** Drops the plans that only use other chargers at the same locations, times and price. */
export function distinct(plans: readonly Plan[]): Plan[] {
  const keyOf = ({ arrival, price, stops }: Plan) =>
    [arrival.slice(0, 16), price.amount, ...stops.map((each) => each.location)].join();
  return plans.filter((plan, i) => plans.findIndex((each) => keyOf(each) === keyOf(plan)) === i);
}

/** Room for the legs that a new plan releases. */
const releasesBytes = 1_200;

/** The node escapes these characters as \uXXXX. */
const bytesOf = (value: object) =>
  JSON.stringify(value).replace(/[^ -~]|[<>&'+`\\]/g, '\\uXXXX').length;

/** Returns what the node stores with the trip. A long trip loses details until it fits. */
export function itineraryOf(
  plan: Plan,
  places: Places,
  request: PlanRequest,
  legs: readonly Leg[],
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
    departure, arrival, arrivalSocPermille, path, request,
  };
  const stops = plan.stops.map((stop, i): Planned => ({
    ...spotOf(stop),
    price: stop.price,
    arrivalSocPermille: stop.arrivalSocPermille,
    departureSocPermille: stop.departureSocPermille,
    others: stop.others,
    viasBefore: plan.vias?.filter((via) => Date.parse(via.arrival) <= Date.parse(stop.arrival)).length,
    reserved: { until: stop.window.until, energyWh: legs[i]?.energyWh ?? stop.energyWh },
  }));
  const bare = { ...route, path: [] };
  return [
    { route, stops },
    { route: bare, stops },
    { route: bare, stops: stops.map((each) => ({ ...each, others: undefined })) },
  ].find((each) => bytesOf(each) <= Limits.itineraryBytesMax - releasesBytes) ?? { route: bare, stops: [] };
}

// The changes that a dialog offers and sends. They are not part of the app's first load.
import type { Leg, StopChange } from '../contract';
import type { Checked, Swap } from './changes';
import {
  isHeld, numberOf, tripOf, type Itinerary, type Journey, type Planned, type ShownStop,
} from './model';

/** A change to one reservation, with its stop and the plan for that stop afterwards. */
export interface Change extends StopChange {
  stop: ShownStop;
  planned: Pick<Planned, 'price' | 'arrivalSocPermille' | 'departureSocPermille' | 'viasBefore'>;
}

/** Returns the node's changes. A driver can also take a charger that the node could not check. */
export function changesOf({ trip }: Journey, checked: Checked | null, nowMs: number, swap?: Swap): Change[] {
  const plannedOf = (stop: ShownStop, found: Change['planned'] = {}) => {
    // The estimate stays that of the planned energy, which is less than the limit.
    const { price, arrivalSocPermille, departureSocPermille, viasBefore } = { ...stop.planned, ...found };
    return { price, arrivalSocPermille, departureSocPermille, viasBefore };
  };
  const changes = (checked?.changes ?? []).flatMap((change) => {
    const at = checked?.asked.findIndex(({ leg }) => leg === change.leg) ?? -1;
    const stop = checked?.asked[at];
    return stop ? { ...change, stop, planned: plannedOf(stop, checked.stops[at]) } : [];
  });
  if (!swap || changes.some(({ leg, action }) => leg === swap.stop.leg && action === 'MOVE')) {
    return changes;
  }
  const { stop, by: { evse, window, energyWh, price } } = swap;
  // The node prices an alternative for the energy limit, which is more than a plan needs.
  const isForLimit = trip.itinerary?.route !== undefined && 'distanceM' in swap.by;
  const isFree = !isHeld(stop) || nowMs < Date.parse(stop.costs?.freeUntil ?? '');
  return [{
    leg: stop.leg,
    action: 'MOVE',
    fee: (isFree ? undefined : stop.costs?.notCome) ?? { ...price, amount: 0 },
    to: { evse, window, energyWh: Math.max(energyWh, stop.energyWh) },
    stop,
    planned: plannedOf(stop, { price: isForLimit ? undefined : price }),
  }];
}

/** Whether the node still asks for the changes that were shown, with no higher fee. */
export function stillHolds(shown: readonly StopChange[], fresh: readonly StopChange[]): boolean {
  return shown.every(({ leg, action, fee, noShowFee }) => fresh.some((each) =>
    each.leg === leg && each.action === action && each.fee.amount <= fee.amount
    && (each.noShowFee?.amount ?? 0) <= (noShowFee?.amount ?? 0)));
}

/** Returns the request/replace that moves one stop, and keeps it in its place in the trip. */
export function moveOf({ stop, planned }: Change, to: Leg, spot: Pick<Planned, 'name' | 'address'>) {
  const within = { trip: tripOf(stop), leg: numberOf(stop) };
  const reserved = { until: to.window.until, energyWh: to.energyWh };
  // The driver can change again, also back. A check finds the window that each charger has free.
  const { evse, energyWh, alternatives, planned: { others: old, price } = {} } = stop;
  const back = price && !alternatives ? [{ evse, energyWh, price }] : [];
  const others = old && [...back, ...old].filter((each) => each.evse !== to.evse)
    .map((each) => ({ ...each, window: to.window }));
  const itinerary: Itinerary =
    { within, stops: [{ ...spot, ...planned, others, reserved, replaces: stop.leg }] };
  return { ...within, legs: [to], itinerary };
}

/** A charger for a stop, and what the node found for it. */
export interface Option {
  swap: Swap;
  checked: Checked | null;
}

/** Returns the window that an option would reserve. */
export const windowOf = ({ swap: { stop, by }, checked }: Option) =>
  checked?.changes?.find(({ leg, action }) => leg === stop.leg && action === 'MOVE')?.to?.window ?? by.window;

const rankOf = ({ checked }: Option) => checked?.problem ? (checked.arrival ? 2 : 3) : checked ? 0 : 1;

/** Orders options: those that can be driven come first, and among equals the earliest. */
export const compareOptions = (one: Option, other: Option) =>
  rankOf(one) - rankOf(other) || Date.parse(windowOf(one).from) - Date.parse(windowOf(other).from);

/**
 * Returns what request/replace names, and the legs to cancel after its confirmation. The ledger
 * replaces one leg or a whole trip, but the old stops can be any part of several trips.
 */
export function replacing(old: readonly ShownStop[], open: readonly ShownStop[]) {
  const first = old.find((each) => each.state === 'BROKEN' || each.state === 'UNUSED') ?? old[0] ?? { leg: '' };
  const trip = tripOf(first);
  const held = open.filter((each) => tripOf(each) === trip);
  const isWhole = held.length > 1 && held.every(({ leg }) => old.some((each) => each.leg === leg));
  const releases = old
    .filter((each) => each.state === 'CONFIRMED' && (isWhole ? tripOf(each) !== trip : each !== first))
    .map((each) => each.leg);
  return { target: { trip, leg: isWhole ? undefined : numberOf(first) }, releases };
}

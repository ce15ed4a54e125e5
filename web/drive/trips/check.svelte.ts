// Asks the node whether the rest of a trip can be driven, and how its reservations must change.
import { untrack } from 'svelte';
import { resource } from '../../shared/resource.svelte';
import { driver } from '../driver.svelte';
import { Limits } from '../limits';
import { checkOf, type Checked, type Wish } from './changes';
import { stayMsOf } from './late';
import { statusOf, tripOf, type Journey } from './model';
import { targetOf, trips } from './store.svelte';

/** Cancels the reservations that the driver has already used, and leaves the other changes to her. */
function settle(checked: Checked): Checked {
  const changes = checked.changes ?? [];
  trips.cancel(checked.asked.filter((stop) => stop.visit?.ended !== false
    && changes.some(({ leg, used }) => used === true && leg === stop.leg)
    && trips.orders.every((order) => targetOf(order) !== tripOf(stop))));
  return { ...checked, changes: changes.filter((each) => !each.used) };
}

/**
 * Returns null if the trip cannot be checked. Without a stored plan, only a delay can be.
 * Unless it is a preview, the operators hold the stops until the arrivals that it finds.
 */
export async function check(journey: Journey, wish: Wish, preview: boolean): Promise<Checked | null> {
  if (driver.state !== 'online') {
    return null;
  }
  const question = checkOf(journey, driver.now(Date.now()), wish);
  if (question) {
    const { body } = await driver.ask('check', { ...question.request, preview }, Limits.checkTimeoutMs);
    return body ? settle({ ...body, asked: question.asked }) : null;
  }
  if (!wish.delay) {
    return null;
  }
  const { stops, arrival } = wish.delay;
  const asked = stops.filter((each) => !each.isUnreserved);
  const legs = asked.map((each) => each.leg);
  const request = { legs, arrival, stayMs: stayMsOf(asked), preview };
  const { body } = await driver.ask('late', request, Limits.checkTimeoutMs);
  return body ? settle({ ...body, stops: [], asked }) : null;
}

/** Checks a trip while a component shows it. The result is undefined until it fits the stops. */
export function watchCheck(
  journey: () => Journey | undefined, { preview = true } = {},
): () => Checked | null | undefined {
  const key = $derived(JSON.stringify([driver.state, journey()?.stops.map((stop) => [
    stop.leg, stop.evse, stop.window, stop.energyWh, stop.chargedWh, stop.note, stop.arrival,
    stop.visit?.ended && stop.visit, statusOf(stop, driver.now(Date.now())),
  ])]));
  const loaded = resource(async () => {
    const [asked, current] = [key, untrack(journey)];
    return { asked, checked: current && await untrack(() => check(current, {}, preview)) };
  }, Limits.checkPeriodMs);
  return () => (loaded.data?.asked === key ? loaded.data.checked : undefined);
}

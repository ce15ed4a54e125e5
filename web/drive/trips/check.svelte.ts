// Asks the node whether the rest of a trip can be driven.
import { untrack } from 'svelte';
import { resource } from '../../shared/resource.svelte';
import { driver } from '../driver.svelte';
import { Limits } from '../limits';
import { checkOf, type Checked, type Swap } from './changes';
import { statusOf, type Journey } from './model';

/** Returns null if the trip cannot be checked. With `move`, late stops get new windows. */
export async function check(journey: Journey, move = false, swap?: Swap): Promise<Checked | null> {
  const question = checkOf(journey, driver.now(Date.now()), swap);
  if (!question || driver.state !== 'online') {
    return null;
  }
  const { body } = await driver.ask('check', { ...question.request, move }, Limits.checkTimeoutMs);
  return body ? { ...body, asked: question.asked } : null;
}

/** Checks a trip while a component shows it. The result is undefined until it fits the stops. */
export function watchCheck(journey: () => Journey | undefined): () => Checked | null | undefined {
  const key = $derived(JSON.stringify([driver.state, journey()?.stops.map((stop) => [
    stop.leg, stop.evse, stop.window, stop.energyWh, stop.chargedWh,
    statusOf(stop, driver.now(Date.now())),
  ])]));
  const loaded = resource(async () => {
    const [asked, current] = [key, untrack(journey)];
    return { asked, checked: current && await untrack(() => check(current)) };
  }, Limits.checkPeriodMs);
  return () => (loaded.data?.asked === key ? loaded.data.checked : undefined);
}

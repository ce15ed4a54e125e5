// The prices that the driver sees before reserving.
import type { Tariff } from '../../shared/prices';
import type { Leg, Replies, Reply } from '../contract';
import { driver } from '../driver.svelte';
import { network } from '../network.svelte';
import { noPlan } from '../ownPrices';

type Previewed = Replies['preview']['legs'][number];

export interface Terms extends Previewed {
  /** Names the tariff and the plan, so the node reserves it on these terms or not at all. */
  leg: Leg;
  prices: Tariff;
}

export type Preview = { terms: Terms[] } | { rejection: Pick<Reply, 'code' | 'reason'> };

/** Returns the prices of some terms, without the no-show fee, which the node computes. */
export function pricesOf(evse: string, terms: Parameters<typeof network.pricesOf>[1]): Tariff | undefined {
  const tariff = network.pricesOf(evse, terms);
  if (!tariff?.ocpi) {
    return tariff;
  }
  const elements = tariff.ocpi.elements
    .filter((each) => each.restrictions?.reservation !== 'RESERVATION_EXPIRES');
  return { ...tariff, ocpi: { ...tariff.ocpi, elements } };
}

/** Asks the node for the terms of legs, and finds the prices of the tariffs that it names. */
export async function preview(legs: Leg[]): Promise<Preview> {
  const reply = await driver.ask('preview', { legs });
  if (!reply.ok || !reply.body) {
    return { rejection: reply };
  }
  const previewed = reply.body.legs;
  const find = () => legs.flatMap((leg, i) => {
    const terms = previewed[i];
    const prices = terms && pricesOf(leg.evse, terms);
    return prices ? { ...terms, prices, leg: { ...leg, tariff: terms.tariff, plan: terms.plan ?? noPlan } } : [];
  });
  let terms = find();
  if (terms.length < legs.length) {
    await network.readTariffs(previewed.map(({ tariff }) => tariff));
    terms = find();
  }
  if (terms.length < legs.length) {
    // A plan's rule depends on the EVSE, which the copy may lack.
    await network.find({ id: legs.map(({ evse }) => evse).join() });
    terms = find();
  }
  return terms.length === legs.length
    ? { terms }
    : { rejection: { code: 'CONFLICT', reason: 'PRICE_CHANGED' } };
}

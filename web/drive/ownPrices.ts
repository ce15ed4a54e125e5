// Selects the prices that a driver sees at a connector. The node computes them.
import type { Tariff } from '../shared/prices';
import type { Connector, PublicTariff } from './node';

export interface ShownTariff extends Tariff, Pick<PublicTariff, 'id' | 'hash' | 'plan'> {
  /** Whether the driver's plan does not cover chargers with this tariff. */
  isExcluded?: boolean;
}

/** Stands for "no plan" in a request that must be rejected if the driver has got one since. */
export const noPlan = '0'.repeat(64);

export const priceKey = ({ tariff, isDc }: Pick<Connector, 'tariff' | 'isDc'>): string =>
  (isDc ? `${tariff} DC` : tariff);

/** Returns the prices for AC and for DC of each tariff, by `priceKey`. */
export const shownTariffs = (tariffs: readonly PublicTariff[]): Map<string, ShownTariff> =>
  new Map(tariffs.flatMap(({ own, ...list }) => [
    [list.id, { ...list, ...own?.ac }],
    [priceKey({ tariff: list.id, isDc: true }), { ...list, ...own?.dc }],
  ]));

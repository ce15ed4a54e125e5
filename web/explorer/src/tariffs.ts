// Tariffs across locations and companies.
import { unitPrice, type Language } from '../../shared/format';
import { energyPrice, type Tariff as Described } from '../../shared/prices';
import type { Location, Tariff } from './api';

export const described = ({ currency, elements, ocpi }: Tariff): Described =>
  ({ currency, ...elements && { elements }, ...ocpi && { ocpi } });

/**
 * Returns each tariff that a connector uses, with its locations. If `locations` is null, because
 * the network is too large to load, it returns all tariffs.
 */
export function tariffsInUse(locations: readonly Location[] | null, tariffs: readonly Tariff[]) {
  const byId = new Map(tariffs.map((tariff) => [tariff.id, { tariff, sites: [] as Location[] }]));
  for (const site of locations ?? []) {
    const ids = site.evses.flatMap(({ connectors }) => connectors.map(({ tariff }) => tariff));
    new Set(ids).forEach((id) => byId.get(id)?.sites.push(site));
  }
  return [...byId.values()].filter(({ sites }) => locations === null || sites.length > 0);
}

/** Formats the range of prices per kWh at some locations, or returns '' if they have none. */
export function energyPrices(
  locations: readonly Location[] | null, tariffs: readonly Tariff[], language: Language,
): string {
  // A tariff that bills only time has no price per kWh.
  const prices = tariffsInUse(locations, tariffs)
    .map(({ tariff }) => energyPrice(described(tariff)))
    .filter(({ high, hasFees }) => high > 0 || !hasFees);
  return [...new Set(prices.map(({ currency }) => currency))].map((currency) => {
    const ends = prices.flatMap((each) => (each.currency === currency ? [each.low, each.high] : []))
      .sort((a, b) => a - b);
    return [...new Set([ends[0] ?? 0, ends.at(-1) ?? 0])]
      .map((micros) => unitPrice(micros, currency, language)).join(' – ');
  }).join(', ');
}

/** Returns three charges, each with the time that it takes at a connector's full power. */
export const exampleCharges = (powerW: number) => [10_000, 30_000, 50_000]
  .map((energyWh) => ({ energyWh, minutes: Math.ceil((energyWh * 60) / powerW) }));

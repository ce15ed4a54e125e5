// One-line descriptions of a set of EVSEs.
import { power, visible, type Language } from '../../shared/format';
import { priceSummary } from '../../shared/prices';
import { plugName } from '../../shared/station';
import { network } from '../network.svelte';
import type { Connector, Evse } from '../node';
import { priceKey } from '../ownPrices';

const connectorsOf = (evses: readonly Evse[]) => evses.flatMap((each) => each.connectors);

export const describeConnector = ({ standard, maxPowerW }: Connector, language: Language): string =>
  `${visible(plugName(standard, language))} · ${power(maxPowerW, language)}`.replaceAll(' ', '\u00a0');

/** Lists each connector type with its highest power, the fastest first. */
export function describeConnectors(evses: readonly Evse[], language: Language): string {
  return connectorsOf(evses).sort((a, b) => b.maxPowerW - a.maxPowerW)
    .filter((connector, i, all) => all.findIndex((each) => each.standard === connector.standard) === i)
    .map((each) => describeConnector(each, language)).join(', ');
}

export const describePrices = (evses: readonly Evse[], language: Language): string => priceSummary(
  connectorsOf(evses).flatMap((each) => network.energyPrices.get(priceKey(each)) ?? []), language);

import { expect, test } from 'vitest';
import { energyPrice, priceRows } from '../../shared/prices';
import { priceKey, shownTariffs } from '../ownPrices';

const ocpi = (priceMicros: number) => ({
  taxIncluded: 'NO',
  elements: [{ components: [{ type: 'ENERGY', priceMicros, vatMicros: 170_000, stepSize: 1 }] }],
});

test('a connector shows the prices for its current, with the provider’s fees as separate rows', () => {
  const dc = { ocpi: ocpi(2_200_000), feePerKwhMicros: 117_000, feePerSessionMicros: 1_170_000, isExcluded: false };
  const names = { id: 'br-bbb/day', hash: 'h' };
  const shown = shownTariffs([{ ...names, currency: 'BRL', ocpi: ocpi(2_000_000), own: { ...names, dc } }]);
  const at = (isDc: boolean) => shown.get(priceKey({ tariff: names.id, isDc })) ?? { currency: '' };

  expect(energyPrice(at(false))).toMatchObject({ high: 2_340_000, hasFees: false });
  expect(energyPrice(at(true))).toMatchObject({ high: 2_691_000, hasFees: true });
  expect(priceRows(at(true), 'en').rows.map(({ name }) => name))
    .toEqual(['Energy', 'Your provider’s fee per kWh', 'Your provider’s fee per session']);
});

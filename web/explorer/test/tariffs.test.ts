import { expect, test } from 'vitest';
import { readLocation, readTariff } from '../src/api';
import { countStatuses } from '../src/sites';
import { energyPrices, exampleCharges } from '../src/tariffs';

const tariff = (id: string, type: string, priceMicros: number) => readTariff({
  id, hash: '', currency: 'BRL',
  elements: [{ priceComponents: [{ type, priceMicros, stepSize: 1 }] }],
}, '');
const site = (...evses: object[]) => readLocation({ id: 'br-aaa/x', evses }, '');
const using = (id: string) => ({ id, connectors: [{ tariff: id }] });

test('an example never needs more power than the connector has', () => {
  expect(exampleCharges(22_000).map(({ minutes }) => minutes)).toEqual([28, 82, 137]);
});

test('the price range includes taxes, and omits unused and time-only tariffs', () => {
  const components = [{ type: 'ENERGY', priceMicros: 2_000_000, vatMicros: 100_000, stepSize: 1 }];
  const ocpi = { taxIncluded: 'NO', elements: [{ components }] };
  const taxed = readTariff({ id: 'taxed', hash: '', currency: 'BRL', ocpi }, '');
  const all = [
    tariff('cheap', 'ENERGY', 1_490_000), tariff('unused', 'ENERGY', 9_000_000),
    tariff('hourly', 'TIME', 5_000_000), taxed,
  ];

  expect(energyPrices([site(...['cheap', 'hourly', 'taxed'].map(using))], all, 'en'))
    .toBe('R$1.49 – R$2.20');
  expect(energyPrices([site(using('hourly'))], all, 'en')).toBe('');
});

test('an expired status counts as unknown', () => {
  const evses = [
    { id: 'a', status: 'AVAILABLE' }, { id: 'b', status: 'CHARGING' },
    { id: 'c', status: 'AVAILABLE', statusValidUntil: '2026-01-01T00:00:00Z' },
  ];
  expect(countStatuses([site(...evses)], Date.parse('2026-01-02')))
    .toEqual({ all: 3, available: 1, unknown: 1 });
});

import { expect, test } from 'vitest';
import { energyPrice, priceRows, priceSummary, type Tariff } from './prices';

const price = (type: string, priceMicros: number, more = {}) => ({ type, priceMicros, stepSize: 1, ...more });
const ocpi = (elements: NonNullable<Tariff['ocpi']>['elements'], more = {}): Tariff =>
  ({ currency: 'BRL', ocpi: { taxIncluded: 'YES', elements, ...more } });
const plain = (text: string) => text.replace(/\s/g, ' ');
const lines = (...given: Parameters<typeof priceRows>) =>
  priceRows(...given).rows.map((row) => plain(Object.values(row).join('|')));

const withFees = ocpi([
  { components: [price('FLAT', 30e6)], restrictions: { reservation: 'RESERVATION_EXPIRES', days: [] } },
  { components: [price('PARKING_TIME', 60e6, { stepSize: 300 }), price('ENERGY', 2.09e6)] },
]);

test('every fee is listed, and reservation fees only on request', () => {
  expect(lines(withFees, 'en')).toEqual([
    'Energy|R$2.09/kWh|',
    'Parking fee|R$60.00/h|while plugged in and not charging, billed in steps of 5 min',
    'No-show fee|R$30.00|',
  ]);
  expect(lines(withFees, 'pt-BR', false).map((each) => each.split('|')[0]))
    .toEqual(['Energia', 'Taxa de permanência']);
});

test('a tax that comes on top is added, and a limit without it says so', () => {
  const tariff = ocpi(
    [{ components: [price('ENERGY', 2e6, { vatMicros: 100_000 })] }],
    { taxIncluded: 'NO', minPrice: { beforeTaxesMicros: 5e6 } },
  );
  expect(lines(tariff, 'en')).toEqual(['Energy|R$2.20/kWh|', 'Minimum price|R$5.00|before tax']);
  expect(energyPrice(tariff)).toEqual({ currency: 'BRL', low: 2.2e6, high: 2.2e6, hasFees: true });
});

test('conditions are named, and a price that can never apply is left out', () => {
  const days = ['MONDAY', 'TUESDAY', 'WEDNESDAY'];
  const tariff = ocpi([
    { components: [price('ENERGY', 3e6)], restrictions: { startTime: '18:00', endTime: '21:00', days } },
    { components: [price('ENERGY', 2e6)] },
    { components: [price('ENERGY', 1e6)] },
  ]);
  expect(lines(tariff, 'en'))
    .toEqual(['Energy|R$3.00/kWh|Mon–Wed, 18:00–21:00', 'Energy|R$2.00/kWh|in all other cases']);
  expect(priceSummary([energyPrice(tariff)], 'en')).toBe('R$2.00–R$3.00/kWh');
});

test('a summary never hides a fee', () => {
  const summary = (tariff: Tariff) => priceSummary([energyPrice(tariff)], 'en');
  const simple = (type: string, micros: number) =>
    ({ currency: 'BRL', elements: [{ priceComponents: [price(type, micros)] }] });
  expect(summary(withFees)).toBe('R$2.09/kWh + fees');
  expect(summary(simple('TIME', 12e6))).toBe('No price per kWh; fees apply');
  expect(priceSummary([simple('TIME', 9e6), simple('ENERGY', 2e6)].map(energyPrice), 'en'))
    .toBe('R$2.00/kWh + fees');
  expect(summary(simple('ENERGY', 0))).toBe('Free');
});

test('a price for each quarter of an hour is shown as a range with a schedule', () => {
  const clock = (n: number) => new Date(n * 900_000).toISOString().slice(11, 16);
  const spot = ocpi([
    ...Array.from({ length: 96 }, (_, n) => ({
      components: [price('ENERGY', 1e6 + n * 1e4)], restrictions: { startTime: clock(n), endTime: clock(n + 1) },
    })),
    { components: [price('FLAT', 2e6)] },
  ]);
  expect(lines(spot, 'en')).toEqual(['Energy|R$1.00–R$1.95/kWh|varies; see all prices', 'Session fee|R$2.00|']);
  const { schedule } = priceRows(spot, 'en');
  expect([schedule.length, schedule[1]?.detail]).toEqual([96, '00:15–00:30']);
});

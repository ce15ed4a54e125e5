import { expect, test } from 'vitest';
import { fromBilled, itemize } from './priceLines';

const lines = [
  { type: 'ENERGY', billed: 2893, priceMicros: 2_100_000, costMicros: 6_075_300 },
  { type: 'FLAT', billed: 1, priceMicros: 1_500_000, costMicros: 1_500_000 },
  { type: 'PARKING_TIME', billed: 90_000, priceMicros: 12_000_000, costMicros: 300_000 },
].map(fromBilled);

test('each line has a name, a rate and an amount', () => {
  const rows = itemize(lines, { amount: 788, currency: 'BRL' }, 'en');

  expect(rows.map(({ name, rate, cost }) => [name, rate.replace(/\s/g, ' '), cost.amount])).toEqual([
    ['Energy', '2.893 kWh × R$2.10/kWh', 608],
    ['Session fee', '', 150],
    ['Parking fee', '1 min 30 s × R$12.00/h', 30],
  ]);
});

test('the rows add up to a capped total', () => {
  const rows = itemize(lines, { amount: 700, currency: 'BRL' }, 'pt-BR');

  expect(rows.map(({ name, cost }) => [name, cost.amount])).toEqual([
    ['Energia', 608], ['Taxa por sessão', 150], ['Taxa de permanência', 30],
    ['Impostos e ajustes', -88],
  ]);
});

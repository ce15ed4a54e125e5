import { expect, test } from 'vitest';
import type { Receipt } from '../account/api';
import { referenceOf, rowsOf } from '../account/receiptRows';

const brl = (amount: number) => ({ amount, currency: 'BRL' });
const rows = (total: number, more: Partial<Receipt>) =>
  rowsOf({ energyWh: 10_000, ...more } as Receipt, brl(total), 'en')
    .map(({ name, rate, cost }) => [name, rate.replace(/\s/g, ' '), cost.amount]);
const details = {
  lines: [{ type: 'ENERGY', billed: 10_000, priceMicros: 2_409_000, costMicros: 24_090_000 }],
  energy: 2409,
  tax: 219,
};

test('the stops of one trip have different references', () => {
  expect([1, 2].map((n) => referenceOf(`${'ab'.repeat(32)}/${n}`))).toEqual(['ABABABAB/1', 'ABABABAB/2']);
});

test('the rows have the price with tax, and add up after a cap and a refund', () => {
  const energy = ['Energy', '10 kWh × R$2.409/kWh', 2409];
  expect(rows(2409, { details })).toEqual([energy]);
  expect(rows(1500, { details, original: brl(2000) }))
    .toEqual([energy, ['Price limit or rounding', '', -409], ['Refund', '', -500]]);
});

test('under a plan, the energy and the fees include their tax', () => {
  expect(rows(2609, { details: { ...details, lines: [] }, retail: { plan: 'Night' } })).toEqual([
    ['Energy, with any fee per kWh', 'R$2.41/kWh', 2409], ['Time and other fees', '', 200],
  ]);
});

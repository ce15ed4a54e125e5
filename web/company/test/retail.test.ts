import { expect, test } from 'vitest';
import { doneSteps, monthAfter, type Progress } from '../src/finance/steps';
import { emptyRule, toDraft, toRule, withTax } from '../src/prices/rules';

test('a price is typed with tax, stored without, and shown again as typed', () => {
  const rule = toRule({ ...withTax(emptyRule('BRL'), 170_000), isFixed: true, energy: '2,10', perSession: '1.17' })!;
  expect(rule).toMatchObject({ energyPriceMicros: 1_794_872, plusPerSessionMicros: 1_000_000 });
  expect(withTax(toDraft(rule), 170_000)).toMatchObject({ energy: '2.1', perSession: '1.17', other: '100' });
});

test('opening and saving a rule never changes it, at any tax rate', () => {
  for (let n = 0; n < 300; n++) {
    const price = (n * 7_919_311) % 50_000_000;
    const energy = n % 2 === 0 ? { energyPriceMicros: price } : { energyBasisPoints: n };
    const rule = { currency: 'EUR', otherBasisPoints: 9_000, listMaxPerKwhMicros: price + 1, ...energy };
    expect(toRule(toDraft(rule))).toEqual(rule);
    expect(toRule(withTax(toDraft(rule), (n % 271) * 1_000))).toEqual(rule);
  }
});

test('a step of the month end is done only when the node has shown that', () => {
  const done = (progress: Progress) =>
    Object.entries(doneSteps(progress)).filter(([, isDone]) => isDone).map(([step]) => step).join(' ');
  const bills = { month: '2026-12', exported: false, openMonths: ['2026-12'], unpriced: 0 };
  const unknown = { hasClosed: true, drafts: undefined, toPay: 0, unconfirmed: undefined, bills: undefined };
  expect(done({ ...unknown, hasClosed: false, unconfirmed: 0 })).toBe('');
  expect(done(unknown)).toBe('balances');
  expect(done({ ...unknown, drafts: 1, unconfirmed: 1, bills })).toBe('balances pay');
  expect(done({ ...unknown, drafts: 0, unconfirmed: 0, bills: { ...bills, exported: true, openMonths: [] } }))
    .toBe('balances invoices pay bank payments drivers');
  const isBilled = (changes: object) => doneSteps({ ...unknown, bills: { ...bills, ...changes } }).drivers;
  expect(isBilled({ openMonths: ['2027-01'] })).toBe(false);
  expect(isBilled({ exported: true, openMonths: ['2026-10'] })).toBe(false);
  expect(isBilled({ exported: true, openMonths: [], unpriced: 1 })).toBe(false);
  expect(isBilled({ exported: true, openMonths: ['2027-01'] })).toBe(true);
  expect(monthAfter('2026-12')).toBe('2027-01');
});

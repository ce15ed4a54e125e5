import { describe, expect, test } from 'vitest';
import { canPrice, cdrStatus, halfEven, linesOf, totalOf } from '../src/bill';

const energy = { type: 'ENERGY', priceMicros: 2_190_000, stepSize: 1 };
const time = { type: 'TIME', priceMicros: 12_000_000, stepSize: 60 };
const flat = { type: 'FLAT', priceMicros: 1_500_000, stepSize: 1 };

describe('A bill', () => {
  test('is energy, time and a fixed part, each by its step', () => {
    // 20.5 kWh × 2.19 = 44.895; 30 min 1 s → 31 min × 12/h = 6.20; 1.50 once: 52.595 → 52.60
    const lines = linesOf([flat, time, energy], 1_801_000, 20_500);
    expect(lines).toEqual([
      { type: 'ENERGY', priceMicros: 2_190_000, volume: 20_500 },
      { type: 'TIME', priceMicros: 12_000_000, volume: 1_860 },
      { type: 'FLAT', priceMicros: 1_500_000, volume: 1 },
    ]);
    expect(lines.map((line) => totalOf([line], 'BRL'))).toEqual([4_490, 620, 150]);
    expect(totalOf(lines, 'BRL')).toBe(5260);
  });

  test('takes the first price of a dimension, and rounds energy up to whole steps', () => {
    const lines = linesOf([{ ...energy, stepSize: 500 }, { ...energy, priceMicros: 1 }], 1, 501);
    expect(lines).toEqual([{ type: 'ENERGY', priceMicros: 2_190_000, volume: 1000 }]);
    expect(totalOf(lines, 'BRL')).toBe(219);
  });

  test('is rounded once, at its end: two thirds of a cent and a third are one cent', () => {
    const line = (priceMicros: number) => ({ type: 'TIME', priceMicros, volume: 1200 });
    // 20 min at 0.02 and 0.01 an hour: 0.00666… + 0.00333… = 0.01
    expect(totalOf([line(20_000), line(10_000)], 'BRL')).toBe(1);
  });

  test('knows the decimals of its currency', () => {
    const lines = [{ type: 'FLAT', priceMicros: 1_500_000, volume: 1 }];
    expect(['JPY', 'BRL', 'KWD'].map((each) => totalOf(lines, each))).toEqual([2, 150, 1500]);
  });

  test('stays exact where a floating point number does not', () => {
    // 1.015 lies between 1.01 and 1.02; as a binary fraction it is less, and would be 1.01.
    expect(Math.round(1.015 * 100)).toBe(101);
    expect(totalOf([{ type: 'FLAT', priceMicros: 1_015_000, volume: 1 }], 'BRL')).toBe(102);
  });

  test('with a dimension that is not simple is not computed here', () => {
    expect(canPrice([energy, time, flat])).toBe(true);
    expect(canPrice([energy, { type: 'PARKING_TIME' }])).toBe(false);
  });
});

test('A half goes to the even neighbour', () => {
  const rounded = [5, 15, 25, 14, 16].map((each) => halfEven(BigInt(each), 10n));
  expect(rounded).toEqual([0n, 2n, 2n, 1n, 2n]);
});

test.each([
  [null, 'SETTLED'], ['AWAITS_OWNER', 'DISPUTED'], ['AWAITS_VOTES', 'DISPUTED'],
  ['CREDITED', 'CREDITED'], ['UPHELD', 'SETTLED'], ['WITHDRAWN', 'SETTLED'],
])('A netted CDR with the dispute %s is shown as %s', (dispute, status) => {
  expect(cdrStatus({ state: 'SETTLED', dispute })).toBe(status);
});

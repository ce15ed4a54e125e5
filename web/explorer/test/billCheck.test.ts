import { expect, test } from 'vitest';
import { readPinnedTariff } from '../src/api';
import { checkBill, unconditionalPrices } from '../src/billCheck';

// 30 kWh × 2.19 = 65.70, and 1.50 once: 67.20
const prices = [
  { type: 'ENERGY', priceMicros: 2_190_000, stepSize: 1 },
  { type: 'FLAT', priceMicros: 1_500_000, stepSize: 1 },
];
const brl = (amount: number) => ({ amount, currency: 'BRL' });
const period = { from: '2026-11-23T12:00:00Z', until: '2026-11-23T12:30:00Z' };
const cdr = {
  period, energyWh: 30_000, total: brl(6720), price: null,
  lines: [
    { type: 'ENERGY', priceMicros: 2_190_000, volume: 30_000 },
    { type: 'FLAT', priceMicros: 1_500_000, volume: 1 },
  ],
};
const leg = { window: { ...period, until: '2026-11-23T12:40:00Z' }, priceCap: brl(9000) };
type Given = Parameters<typeof checkBill>;
const verdict = (bill: Given[0], list: Given[1], stop: Given[2]) =>
  checkBill(bill, list, stop, null)?.verdict;

test('A bill that the price list makes is the same', () => {
  expect(checkBill(cdr, prices, leg, null)).toMatchObject({
    verdict: 'same', sum: 6720, owed: 6720,
  });
});

test('A bill of one cent more or less is wrong, and so is one with other lines', () => {
  expect(verdict({ ...cdr, total: brl(6721) }, prices, leg)).toBe('wrong');
  expect(verdict({ ...cdr, total: brl(6719) }, prices, leg)).toBe('wrong');
  expect(verdict({ ...cdr, energyWh: 29_999 }, prices, leg)).toBe('wrong');
  expect(verdict(cdr, [...prices].slice(0, 1), leg)).toBe('wrong');
});

test('No bill is above the cap of its stop', () => {
  const capped = { ...leg, priceCap: brl(6000) };
  expect(checkBill({ ...cdr, total: brl(6000) }, prices, capped, null)).toMatchObject({
    verdict: 'same', sum: 6720, owed: 6000,
  });
  expect(verdict(cdr, prices, capped)).toBe('wrong');
});

test('The time after the window costs beside the cap, up to a share of it', () => {
  // 12 an hour: 10 min in the window are 2.00, 20 min after it 4.00; the cap is 1.50.
  const time = { type: 'TIME', priceMicros: 12_000_000, stepSize: 60 };
  const lines = [{ type: 'TIME', priceMicros: 12_000_000, volume: 1800 }];
  const short = { window: { ...period, until: '2026-11-23T12:10:00Z' }, priceCap: brl(150) };
  const owed = (permille: number | null | undefined) =>
    checkBill({ ...cdr, lines, total: brl(300) }, [time], short, permille);
  expect(owed(1000)).toMatchObject({ sum: 600, owed: 300, verdict: 'same' });
  expect(owed(5000)).toMatchObject({ owed: 550, verdict: 'wrong' });
  expect(owed(null)).toMatchObject({ owed: 150, verdict: 'wrong' });
  expect(owed(undefined)).toMatchObject({ owed: null, verdict: 'part' });
});

test('Without the price list or the stop a bill is checked in part', () => {
  expect(verdict(cdr, null, leg)).toBe('part');
  expect(verdict(cdr, prices, null)).toBe('part');
  expect(verdict({ ...cdr, total: brl(6721) }, null, leg)).toBe('wrong');
});

test('A price list that is not simple is not judged', () => {
  expect(checkBill({ ...cdr, price: { lines: [] } }, null, leg, null)).toBeNull();
  const parking = { type: 'PARKING_TIME', priceMicros: 1, stepSize: 1 };
  expect(checkBill(cdr, [parking], leg, null)).toBeNull();
});

const noShow = {
  components: [{ type: 'FLAT', priceMicros: 9_000_000, stepSize: 1 }],
  restrictions: { reservation: 'RESERVATION_EXPIRES', days: [] },
};
const perHour = { type: 'TIME', priceMicros: 12_000_000, stepSize: 60 };
const pricesIn = (more: object) => unconditionalPrices(readPinnedTariff({
  row: { taxIncluded: 'YES', elements: [noShow, { components: [...prices, perHour] }], ...more },
}, ''));

test('An OCPI tariff bills the time of charging, and not its no-show fee', () => {
  // 9 min 1 s of the 30 min are billed as 10 min, which add 2.00.
  const time = { ...perHour, reservation: null, volume: 541_000, billed: 600_000, costMicros: 0 };
  const check = (amount: number, until = period.until) => checkBill({
    ...cdr, period: { ...period, until }, lines: [], price: { lines: [time] }, total: brl(amount),
  }, pricesIn({}), leg, 1000);
  expect(check(6920)).toMatchObject({ verdict: 'same', sum: 6920 });
  expect([check(6921)?.verdict, check(6919)?.verdict]).toEqual(['wrong', 'part']);
  // The CDR does not say how much of that time was after the window.
  expect(check(6920, '2026-11-23T13:00:00Z')?.verdict).toBe('part');
});

test.each([
  { maxPrice: { beforeTaxesMicros: 1 } },
  { minPrice: { beforeTaxesMicros: 1 } },
  { taxIncluded: 'NO', elements: [{ components: [{ ...perHour, vatMicros: 100_000 }] }] },
  { elements: [{ components: prices, restrictions: { minWh: 1, days: [] } }] },
  { elements: [{ components: prices, restrictions: { reservation: 'RESERVATION', days: [] } }] },
  { elements: [{ components: [{ ...perHour, type: 'PARKING_TIME' }] }] },
])('An OCPI tariff with %j is not recalculated', (more) => {
  expect(pricesIn(more)).toBeNull();
});

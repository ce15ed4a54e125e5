import { expect, test } from 'vitest';
import {
  debtsIn, energyOf, filled, nettings, revenueIn, saved, totals, unusedOf, useOf, waitingOf,
} from '../src/numbers';

const brl = (amount: number) => ({ amount, currency: 'BRL' });

const own = {
  company: 'br-aaa', sessions: 2, energyWh: 30_000, chargingMs: 3_600_000, roamingSessions: 1,
  roamingEnergyWh: 10_000, revenue: [brl(6_000)], roamingRevenue: [brl(2_000)], tripsAsked: 5,
  tripsRefused: [{ cause: 'WINDOW_TAKEN', count: 2 }], tripsWaited: 1,
  legsRefused: [{ cause: 'OCCUPIED', count: 3 }], legsBroken: 1,
};

const quiet = { tripsConfirmed: 0, tripsExpired: 0, tripsServed: 0, legsUnused: 0, netting: [] };

const net = (owed: number, debts: number, paid: number, payments: number, currency = 'BRL') => ({
  owed: { amount: owed, currency }, debts, paid: { amount: paid, currency }, payments,
});

const days = [
  { ...quiet, day: '2026-12-01T00:00:00.000Z', tripsConfirmed: 4, legsUnused: 1, companies: [own] },
  {
    ...quiet,
    day: '2026-12-04T00:00:00.000Z',
    netting: [net(8_000, 40, 2_000, 2)],
    companies: [own, { ...own, company: 'br-bbb', roamingEnergyWh: 0, revenue: [brl(1)] }],
  },
];

test('adds up what companies did, and says why requests were refused', () => {
  const uptime = [{ company: 'br-aaa', evses: 3, offeredMs: 1, outageMs: 0, belowTarget: 0 }];
  const sum = totals({ days, uptime, countedFrom: null, countedSince: null });
  expect(sum).toMatchObject({
    sessions: 6, energyWh: 90_000, roamingWh: 20_000, revenue: [brl(12_001)], asked: 15,
    confirmed: 4, unused: 1, broken: 3,
    refusals: [{ cause: 'OCCUPIED', count: 9 }, { cause: 'WINDOW_TAKEN', count: 6 }],
  });
  expect(sum.revenueOf('br-bbb')).toEqual([brl(1)]);
  // Three hours of three charging points in four days.
  expect(sum.utilisation).toBeCloseTo(3 / (3 * 4 * 24), 10);
});

test('a chart shows the quiet days too', () => {
  const range = { today: Date.parse('2026-12-04'), days: 4 };
  const bars = filled(days, energyOf, range);
  expect(bars.map((bar) => [bar.day.slice(8, 10), bar.whole, bar.part])).toEqual([
    ['01', 30_000, 10_000], ['02', 0, 0], ['03', 0, 0], ['04', 60_000, 10_000],
  ]);
  expect(filled(days, debtsIn('BRL'), range).at(-1)).toMatchObject({ whole: 8_000, part: 2_000 });
  expect(filled(days, debtsIn('EUR'), range).at(-1)).toMatchObject({ whole: 0, part: 0 });
  expect(filled([], energyOf, range).map((bar) => bar.whole)).toEqual([0, 0, 0, 0]);
  expect(totals({ days: [], uptime: [], countedFrom: null, countedSince: null }).utilisation).toBeNull();
});

test('each number of a day has its bar', () => {
  const [first, last] = [{ ...days[0]!, tripsServed: 3 }, days[1]!];
  // One hour of two charging points' 48.
  expect(useOf(2)(first)).toEqual({ whole: 208, part: 0 });
  expect(useOf(0)(first)).toEqual({ whole: 0, part: 0 });
  expect(revenueIn('BRL')(last)).toEqual({ whole: 6_001, part: 4_000 });
  expect(revenueIn('EUR')(last)).toEqual({ whole: 0, part: 0 });
  expect(unusedOf(last)).toEqual({ whole: 0, part: 2 });
  expect(waitingOf(first)).toEqual({ whole: 1, part: 3 });
});

test('what netting saved is told for each currency by itself', () => {
  const [first] = days;
  const two = [
    { ...first!, netting: [net(1_000, 3, 1_000, 1), net(600, 2, 0, 0, 'EUR')] }, days[1]!,
  ];
  expect(nettings(two)).toEqual([net(9_000, 43, 3_000, 3), net(600, 2, 0, 0, 'EUR')]);
  expect(nettings(two).map(saved)).toEqual([1 - 1 / 3, 1]);
  expect(saved(net(0, 0, 0, 0))).toBeNull();
  expect(nettings([])).toEqual([]);
});

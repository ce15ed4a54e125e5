import { expect, test } from 'vitest';
import { change, currenciesOf, halves, unlisted } from '../src/dashboard/figures';
import type { Evse } from '../src/locations/api';
import { duration, locationRows, passes, spansOf } from '../src/locations/status';

const evse = (location: string, status: string, uptimePermille: number | null = null): Evse => ({
  id: `${location}-1`, location, label: null, connectors: [], maxPowerW: 22_000, status,
  since: null, offer: 'OPEN', offerUntil: '', reservations: 0, uptimePermille, hasStation: true,
  uptimeSince: null, keeps: 'LOCKED',
});
const location = (id: string) =>
  ({ id, name: id, address: '', city: '', latitudeE6: 0, longitudeE6: 0, backend: null });

test('a location shows its most urgent problem, even next to working charge points', () => {
  const rows = locationRows({
    locations: ['a', 'b', 'c'].map(location),
    evses: [
      evse('a', 'AVAILABLE', 1_000), evse('a', 'OFFLINE', 901), evse('a', 'FAULTED'),
      evse('b', 'CHARGING'),
    ],
    page: null,
  });
  expect(rows.map((row) => [row.available, row.problem, row.uptimePermille])).toEqual([
    [1, { status: 'FAULTED', count: 1 }, 950], [0, null, null], [0, null, null],
  ]);
});

test('paused reservations are not a problem', () => {
  const paused = { ...evse('a', 'AVAILABLE'), offer: 'PAUSED' };
  expect(['', 'PAUSED', 'AVAILABLE', 'PROBLEM'].map((filter) => passes(paused, filter)))
    .toEqual([true, true, true, false]);
  expect(passes(evse('a', 'OUT_OF_SERVICE'), 'PROBLEM')).toBe(true);
});

test('a status lasts until the next change, and keeps its start before the range', () => {
  const changes = [[90, 'OFFLINE'], [40, 'CHARGING'], [10, 'AVAILABLE']] as const;
  expect(spansOf(changes.map(([ms, status]) => ({ at: new Date(ms).toISOString(), status })), 50, 100))
    .toEqual([
      { status: 'OFFLINE', fromMs: 90, untilMs: 100 },
      { status: 'CHARGING', fromMs: 40, untilMs: 90 },
    ]);
  expect([59_999, 60_000, 7_500_000, 90_000_000].map(duration))
    .toEqual(['59 s', '1 min', '2 h 5 min', '1 d 1 h']);
});

test('a trend compares two equal ranges, and needs an earlier total', () => {
  const days = ['BRL', 'BRL', 'EUR', 'BRL'].map((currency, i) => (
    { day: `${i}`, sessions: 1, energyWh: 1, revenue: [{ amount: 1, currency }], roamingRevenue: [] }));
  expect(halves(days).shown.map(({ day }) => day)).toEqual(['2', '3']);
  expect(currenciesOf(days)).toEqual(['BRL', 'EUR']);
  expect([change(112, 100, 'en'), change(50, 100, 'en'), change(5, 0, 'en')])
    .toEqual(['+12%', '-50%', null]);
});

test('imported charge points without a station are counted and filtered on their own', () => {
  const statuses = [{ status: 'OUT_OF_SERVICE', count: 223 }, { status: 'AVAILABLE', count: 2 }];
  expect(unlisted({ statuses, problems: [], withoutStation: 222 })).toBe(1);
  const off = evse('a', 'OUT_OF_SERVICE');
  expect([off, { ...off, hasStation: false }].map((each) => passes(each, 'NO_STATION')))
    .toEqual([false, true]);
});

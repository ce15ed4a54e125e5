import { get } from 'svelte/store';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { datedMoment, inputMs, localInput, moment, period } from './zones';

beforeAll(() => {
  vi.spyOn(Date.prototype, 'getTimezoneOffset').mockReturnValue(180);
});
afterAll(() => {
  vi.restoreAllMocks();
});

test.each([
  ['America/Cuiaba', '10 Jan, 23:30 UTC−4'],
  ['America/Recife', '11 Jan, 00:30'],
  ['Europe/Lisbon', '11 Jan, 03:30 UTC'],
  ['UTC+05:30', '11 Jan, 09:00 UTC+5:30'],
  ['Mars/Olympus', '11 Jan, 00:30'],
  [undefined, '11 Jan, 00:30'],
])('a phone in Bahia shows a time in %s as %s', (zone, text) => {
  expect(get(moment)('2027-01-11T03:30:00Z', zone)).toBe(text);
});

test.each([
  ['America/Cuiaba', '31 Dec 2026, 23:30 UTC−4'],
  ['America/Recife', '01 Jan 2027, 00:30'],
  [undefined, '01 Jan 2027, 00:30'],
])('a receipt from %s names only a zone that differs: %s', (zone, text) => {
  expect(get(datedMoment)('2027-01-01T03:30:00Z', zone)).toBe(text);
});

test('a window names its zone once, or twice if the clocks change', () => {
  const window = { from: '2027-10-31T00:30:00Z', until: '2027-10-31T01:15:00Z' };
  expect(get(period)(window, 'America/Manaus')).toBe('30 Oct, 20:30–21:15 UTC−4');
  expect(get(period)(window, 'Europe/Berlin')).toBe('31 Oct, 02:30 UTC+2 – 31 Oct, 02:15 UTC+1');
});

test.each(['Europe/Berlin', 'America/Santiago', 'Australia/Lord_Howe'])('a time typed for %s keeps its value', (zone) => {
  for (let hours = 0; hours < 12 * 24; hours++) {
    const typed = localInput(Date.UTC(2027, 2, 26, hours), zone);
    expect(localInput(inputMs(typed, zone), zone)).toBe(typed);
  }
  expect(inputMs('', zone)).toBeNaN();
});

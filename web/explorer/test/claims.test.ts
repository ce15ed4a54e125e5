import { expect, test } from 'vitest';
import type { Rows } from '../../shared/proof/state';
import type { Api, Waiting } from '../src/api';
import { weigh, type Claim } from '../src/claims';
import { askedFor } from '../src/governance';
import { termsOf } from '../src/terms';
import { readFairness, waitingClaim } from '../src/waiting';

const claim: Claim<string> = { said: (shown) => shown, truth: (rows) => rows('period', 1) };

/** A node whose height is each of these in turn, and whose state has a word at each height. */
function found(shown: string, fresh: string, heights: number[], state: Record<number, string>) {
  return weigh(claim, shown, {
    height: () => Promise.resolve(heights.shift()!),
    rowsAt: (height) => () => Promise.resolve(state[height] ?? null),
    read: () => Promise.resolve(fresh),
  });
}

test('What the state has is checked, and what it has no more is not', async () => {
  expect(await found('a', 'a', [5], { 5: 'a' })).toEqual({ state: 'checked', height: 5 });
  expect(await found('a', 'a', [5], {})).toEqual({ state: 'gone' });
});

test('An answer that the state had neither before nor after is a lie', async () => {
  expect(await found('x', 'x', [5, 6], { 5: 'a', 6: 'a' })).toEqual({ state: 'lie' });
});

test.each([
  ['was read earlier', 'a', 'b', [5, 6], { 5: 'b', 6: 'b' }],
  ['held between two blocks', 'a', 'c', [5, 7], { 5: 'b', 7: 'd' }],
  ['came from a node that is behind', 'a', 'a', [5, 4], { 4: 'b', 5: 'b' }],
])('An answer that %s is no lie', async (_, shown, fresh, heights, state) => {
  expect(await found(shown, fresh, heights, state)).toEqual({ state: 'moved' });
});

test('The waiting list is by class, then by time, then by the place in the block', async () => {
  const at = (minute: number) => `2026-11-23T12:0${minute}:00.000Z`;
  const row = (id: string, priority: string, minute: number, number: number, state = 'WAITING') =>
    ({ id, state, legs: [], waiting: { place: { priority, since: at(minute), number } } });
  const trips = [
    row('a', 'FLEXIBLE', 0, 1), row('b', 'NORMAL', 2, 2), row('c', 'NORMAL', 2, 1),
    row('d', 'NORMAL', 1, 9), row('e', 'EMERGENCY', 3, 1), row('f', 'NORMAL', 0, 1, 'CANCELED'),
  ];
  const rows: Rows = (_, key) => Promise.resolve(trips.find(({ id }) => id === key) ?? null);
  const shown = trips.map(({ id }) => ({ trip: id })) as Waiting[];
  const truth = await waitingClaim.truth(rows, shown) as Waiting[];
  expect(truth.map(({ trip }) => trip)).toEqual(['e', 'd', 'c', 'b', 'a']);
});

test('A trip was served if it got a new deadline, however it ended', async () => {
  const trips = [
    ['a', 'WAITING', 'first'], ['a', 'CANCELED', 'first'], ['a', 'CANCELED', 'new'],
    ['b', 'EXPIRED', 'first'], ['b', 'CONFIRMED', 'new'],
  ].map(([company, state, decideBy], i) => ({
    id: String(i), company, state, decideBy,
    effects: [{ kind: 'TripWaits', body: { until: 'first' } }],
  }));
  const api = {
    transactions: () =>
      Promise.resolve({ items: [...trips, { id: 'at once', effects: [] }], next: null }),
    trip: (id: string) => Promise.resolve(trips[Number(id)]),
  } as unknown as Api;
  expect(await readFairness(api)).toEqual([
    { company: 'a', waited: 3, served: 1, waiting: 1 },
    { company: 'b', waited: 2, served: 1, waiting: 0 },
  ]);
});

test('Members that ask for the same rules vote together', () => {
  const [one, other] = [{ version: 2, leadMs: 1 }, { version: 2, leadMs: 2 }];
  expect(askedFor({
    members: ['a', 'b', 'c', 'd'], needed: 3, proposals: [], rules: {},
    wishes: [one, null, other, { ...one }],
  })).toEqual([{ rules: one, votes: ['a', 'd'] }, { rules: other, votes: ['c'] }]);
});

test('A transaction has the terms of its subject and of its effects, each once', () => {
  const terms = termsOf({ kind: 'BreakLeg', effects: [{ kind: 'LegBroken' }, { kind: 'TripServed' }] });
  expect(terms.slice(0, 6)).toEqual(['trip', 'stop', 'held', 'waiting', 'penalty', 'transaction']);
  expect(termsOf({ kind: 'OfLaterDays', effects: [] })[0]).toBe('transaction');
});

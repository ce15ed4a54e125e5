import { expect, test } from 'vitest';
import type { Problem, TraceEntry } from '../src/ocpi/api';
import { changedList, changesOf, groupProblems, hasFailed } from '../src/ocpi/model';

const problem = (number: number, kind: string, group: string, more = {}): Problem => ({
  number, kind, group, connection: 'main', key: '', text: '', actions: [], aboutMoney: false,
  since: '', ...more,
});

test('price differences are grouped by tariff, and problems about money come first', () => {
  const groups = groupProblems([
    problem(1, 'cdr-difference', 'tariff DAY'),
    problem(2, 'location', 'one reason'),
    problem(3, 'cdr-difference', 'no tariff ID'),
    problem(4, 'cdr-difference', 'tariff DAY'),
    problem(5, 'location', 'another reason'),
    problem(6, 'cdr-difference', 'tariff DAY', { connection: 'other' }),
    problem(7, 'not-billed', '', { aboutMoney: true }),
  ]);
  expect(groups.map(({ tariff, problems }) => [tariff, problems.map((each) => each.number)]))
    .toEqual([[null, [7]], ['DAY', [1, 4]], [null, [2, 5]], [null, [3]], ['DAY', [6]]]);
});

test('only the changed settings are sent', () => {
  expect(changesOf({ publish: 'true', keeps: 'none' }, { publish: 'true', keeps: 'locked' }))
    .toEqual([{ name: 'keeps', value: 'locked' }]);
  expect(changedList(['BR-AAA', 'BR-BBB'], 'BR-AAA, BR-BBB')).toBeUndefined();
  expect(changedList(['https://a.example'], '')).toEqual([]);
});

test.each([[201, 1000, false], [200, 2001, true], [200, 0, true], [500, 1000, true], [0, 0, true]])(
  'HTTP %i with the OCPI status %i has failed: %s', (httpStatus, ocpiStatus, isFailure) => {
    expect(hasFailed({ httpStatus, ocpiStatus } as TraceEntry)).toBe(isFailure);
  });

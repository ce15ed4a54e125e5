// Against the project's published vectors: none of them was made by this code.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { hex, joined, unhex } from './bytes';
import { readRecord } from './entry';
import { pathOf, readRow, type RowKey, type Table } from './state';
import { Lie } from './tree';

interface Vector {
  name: string; kind: string; type: string; json: unknown; hex: string; table: Table; key: string;
  path: string;
}
const { vectors } = JSON.parse(readFileSync(
  join(import.meta.dirname, '../../../spec/vectors/state.json'), 'utf8')) as { vectors: Vector[] };
const named = (name: string) => vectors.find((each) => each.name === name)!;
const keyOf = ({ key }: Vector) => readRecord(unhex(key), '') as RowKey;

test.each(['member', 'rules', 'tariff', 'tariff-content', 'trip', 'cdr', 'period', 'dispute'])(
  'a row of %s has its path', (table) => {
    const row = named(`row of ${table}`);
    expect(hex(pathOf(row.table, keyOf(row)))).toBe(row.path);
  });

test('a deadline has its path', () => {
  const id = keyOf(named('row of trip')) as string;
  expect(hex(pathOf('deadline', { kind: 'TRIP_DECISION', id }))).toBe(named('row of deadline').path);
});

const types = ['MemberProposal', 'Evse', 'Trip', 'Session', 'Cdr', 'Period', 'Dispute', 'StateAnswer'];
test.each(vectors.filter(({ type }) => types.includes(type)))(
  '$name reads as the HTTP API shows it', (each) => {
    expect(readRecord(unhex(each.hex), each.type)).toEqual(each.json);
  });

const [there, absent] = [named('answer about a row'), named('answer about no row')];

test('an answer proves a row, or that there is none', () => {
  const { seal, row } = readRow(unhex(there.hex), there.table, keyOf(there));
  expect(seal.height).toBe(1);
  expect(row).not.toBeNull();
  expect(readRow(unhex(absent.hex), absent.table, keyOf(absent)).row).toBeNull();
});

test('an answer about another row is a lie', () => {
  expect(() => readRow(unhex(there.hex), 'period', 7)).toThrow(Lie);
});

test('an answer with another value is a lie, and so is one that leaves the row out', () => {
  const { value } = readRecord(unhex(there.hex), 'StateAnswer') as { value: string };
  const other = there.hex.replace(value, `${value.slice(0, -2)}ff`);
  expect(() => readRow(unhex(other), there.table, keyOf(there))).toThrow(Lie);
  // Field 3 and its length stand before the value; the map then has one field less.
  const [before = '', after = ''] = there.hex.split(value);
  const without = joined(Uint8Array.of(0xa4), unhex(before.slice(2, -6) + after));
  expect(readRecord(without, 'StateAnswer')).not.toHaveProperty('value');
  expect(() => readRow(without, there.table, keyOf(there))).toThrow(Lie);
});

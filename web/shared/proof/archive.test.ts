// The record is put together from the project's published vectors.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { withArchive, type Archived } from './archive';
import { hex, unhex } from './bytes';
import { readRecord } from './entry';
import { pathOf, type Table } from './state';
import { leafHash, Lie, rootOf } from './tree';

const { vectors } = JSON.parse(readFileSync(
  join(import.meta.dirname, '../../../spec/vectors/state.json'), 'utf8',
)) as { vectors: { name: string; value: string; path: string }[] };
const rowOf = (table: string) => vectors.find(({ name }) => name === `row of ${table}`)!;
const list = (key: string, table: string) => `${key}81${rowOf(table).value}`;
const read = (table: string, type: string) =>
  readRecord(unhex(rowOf(table).value), type) as { session: string };

const [cdr, dispute] = [read('cdr', 'Cdr'), read('dispute', 'Dispute')];
const [id = ''] = cdr.session.split('/');
const bytes = `ab0001015820${id}020103${rowOf('trip').value}${list('04', 'session')}0580`
  + `${list('06', 'report')}${list('07', 'cdr')}${list('08', 'cdr-price')}`
  + `${list('09', 'broken-leg')}${list('0a', 'dispute')}`;
const leaves = ['00', '01', bytes, '03', '04'].map((each) => leafHash(unhex(each)));
const honest: Archived = {
  batch: 7, position: 2, bytes,
  merklePath: [leaves.slice(3, 4), leaves.slice(0, 2), leaves.slice(4)].map((x) => hex(rootOf(x))),
};

/** A node that adds the record only to its responses about one table. */
const node = (archived?: Archived, restored: number[] = [], at: Table = 'trip') =>
  withArchive((table, key) => Promise.resolve(
    table === 'archive' && key === 7
      ? { row: { count: leaves.length, root: hex(rootOf(leaves)), restored } }
      : { row: null, archived: table === at ? archived : undefined },
  ));

test('a batch has its path', () => {
  expect(hex(pathOf('archive', 7))).toBe(rowOf('archive').path);
});

test.each(['trip', 'cdr'] as const)('a proof that comes with the %s gives every row', async (at) => {
  const rows = node(honest, [1], at);
  expect(await rows('dispute', dispute.session)).toEqual(dispute);
  expect(await rows('cdr', cdr.session)).toEqual(cdr);
  expect(await rows('trip', id)).toEqual(read('trip', 'Trip'));
  expect(await rows('session', cdr.session)).toEqual(read('session', 'Session'));
  expect(await rows('report', cdr.session)).toEqual(read('report', 'ReportedSession'));
  expect(await rows('report', `${id}/9/9`)).toBeNull();
});

test('without a proof, a row is absent', async () => {
  expect(await node()('cdr', cdr.session)).toBeNull();
});

test.each<Partial<Archived>>([
  { bytes: `${bytes}00` }, { position: 3 }, { batch: 8 },
  { merklePath: honest.merklePath.slice(1) }, { merklePath: [id, ...honest.merklePath] },
])('a changed proof is rejected (%#)', async (change) => {
  await expect(node({ ...honest, ...change })('cdr', cdr.session)).rejects.toThrow(Lie);
});

test.each([2, 2.5])('a restored version is rejected at position %s', async (position) => {
  await expect(node({ ...honest, position }, [2])('cdr', cdr.session)).rejects.toThrow(Lie);
});

test('the record of another ID is rejected', async () => {
  await expect(node(honest)('trip', '0'.repeat(64))).rejects.toThrow(Lie);
});

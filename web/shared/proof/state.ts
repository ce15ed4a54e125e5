// A row of the state, or its absence, by the proof that comes with it (spec/encoding.md, State
// tree). The seal that it leads to proves nothing until the log has it.
import { bytesOf, hashOf, joined, same, unhex, type Bytes } from './bytes';
import { numberOf, readEntry, readRecord, type Json, type ProvenSeal } from './entry';
import { Lie } from './tree';

/** A key as the HTTP API takes it: an id, a number, or the subject of a deadline. */
export type RowKey = string | number | { kind: string; id: string };

/** The tables that pages read: whether the key is a digest, and the layout of the value. */
const tables = {
  'member': [false, 'MemberRecord'],
  'rules': [false, 'Rules'],
  'rules-vote': [false, 'Rules'],
  'member-proposal': [true, 'MemberProposal'],
  'location': [false, 'PutLocation'],
  'evse': [false, 'Evse'],
  'tariff': [false, 'Digest'],
  'tariff-content': [true, 'Tariff'],
  'ocpi-tariff-content': [true, 'OcpiTariff'],
  'trip': [true, 'Trip'],
  'session': [false, 'Session'],
  'report': [false, 'ReportedSession'],
  'cdr': [false, 'Cdr'],
  'cdr-price': [false, 'CdrPrice'],
  'period': [false, 'Period'],
  'broken-leg': [false, 'BrokenLeg'],
  'dispute': [false, 'Dispute'],
  'deadline': [false, 'Timestamp'],
  'archive': [false, 'ArchiveBatch'],
} as const;

export type Table = keyof typeof tables;

/** Rows of the state after one block; null where it has none. */
export type Rows = (table: Table, key: RowKey) => Promise<Json | null>;

export const keyText = (key: RowKey): string =>
  typeof key === 'object' ? JSON.stringify(key) : String(key);

/** The beginning of a CBOR item, in its shortest form. */
function head(major: number, n: number): Bytes {
  if (n < 24) {
    return Uint8Array.of((major << 5) | n);
  }
  const power = n < 0x100 ? 0 : n < 0x1_0000 ? 1 : 2;
  const digits = unhex(n.toString(16).padStart(2 << power, '0'));
  return joined(Uint8Array.of((major << 5) | (24 + power)), digits);
}

function encoded(key: RowKey, isDigest: boolean): Bytes {
  if (typeof key === 'number') {
    return head(0, key);
  }
  if (typeof key === 'object') {
    const kind = head(0, numberOf('DeadlineKind', key.kind));
    return joined(head(5, 2), head(0, 1), kind, head(0, 2), encoded(key.id, false));
  }
  const bytes = isDigest ? unhex(key) : bytesOf(key);
  return joined(head(isDigest ? 2 : 3, bytes.length), bytes);
}

export const pathOf = (table: Table, key: RowKey): Bytes =>
  hashOf(bytesOf(`${table}\0`), encoded(key, tables[table][0]));

interface Answer {
  seal: string;
  value?: string;
  proof: { siblings: string[]; end?: { path: string; valueHash: string } };
}

const bitOf = (path: Bytes, depth: number) => ((path[depth >> 3] ?? 0) >> (7 - (depth & 7))) & 1;
const leafOf = (path: Bytes, valueHash: Bytes) => hashOf(Uint8Array.of(0), path, valueHash);

/** What stands where the way to a path ends: its row, another one, or nothing. */
function endOf(path: Bytes, { value, proof: { siblings, end } }: Answer): Bytes {
  if (value !== undefined) {
    return leafOf(path, hashOf(unhex(value)));
  }
  if (end === undefined) {
    return new Uint8Array(32);
  }
  const [other, valueHash] = [unhex(end.path), unhex(end.valueHash)];
  // With parts of other lengths the row's own leaf would pass as that of another.
  if (other.length !== 32 || same(other, path)
    || siblings.some((_, depth) => bitOf(other, depth) !== bitOf(path, depth))) {
    throw new Lie('absence');
  }
  return leafOf(other, valueHash);
}

/** Reads a StateAnswer. The path is computed here, so a true answer about another row is a lie. */
export function readRow(
  bytes: Bytes, table: Table, key: RowKey,
): { seal: ProvenSeal; row: Json | null } {
  const answer = readRecord(bytes, 'StateAnswer') as unknown as Answer;
  const path = pathOf(table, key);
  const root = answer.proof.siblings.map(unhex).reduceRight((below, sibling, depth) => {
    const [left, right] = bitOf(path, depth) === 0 ? [below, sibling] : [sibling, below];
    return hashOf(Uint8Array.of(1), left, right);
  }, endOf(path, answer));
  const seal = readEntry(unhex(answer.seal));
  if (seal.type !== 'seal' || !same(root, unhex(seal.stateRoot))) {
    throw new Lie('state');
  }
  return {
    seal,
    row: answer.value === undefined ? null : readRecord(unhex(answer.value), tables[table][1]),
  };
}

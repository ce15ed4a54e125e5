// Rows that have left the state for the archive, by the Merkle path to the root of their batch.
import { hashOf, same, unhex, type Bytes } from './bytes';
import { readRecord, type Json } from './entry';
import { keyText, type RowKey, type Rows, type Table } from './state';
import { leafHash, Lie } from './tree';

/** What /v1/archive returns, and /v1/state adds to an absent row. Nothing in it is verified. */
export interface Archived { batch: number; position: number; bytes: string; merklePath: string[] }

/** Returns a verified row of the state after one block. */
export type AskRow =
  (table: Table, key: RowKey) => Promise<{ row: Json | null; archived?: Archived | undefined }>;

type Row = Record<string, Json>;
interface Batch { count: number; root: string; restored: number[] }
interface WholeRecord {
  id: string; trip?: Row; sessions: Row[]; reports: Row[]; cdrs: Row[]; disputes: Row[];
  broken: Row[]; prices: Row[];
}

const finders: Partial<Record<Table, (record: WholeRecord, key: RowKey) => Row | undefined>> = {
  trip: ({ trip }) => trip,
  session: ({ sessions }, key) => sessions.find(({ id }) => id === key),
  report: ({ reports, cdrs }, key) => reports[cdrs.findIndex(({ session }) => session === key)],
  cdr: ({ cdrs }, key) => cdrs.find(({ session }) => session === key),
  'cdr-price': ({ prices }, key) => prices.find(({ session }) => session === key),
  'broken-leg': ({ broken }, key) => broken.find(({ leg }) => leg === key),
  dispute: ({ disputes }, key) => disputes.find(({ session }) => session === key),
};

/** The root that a leaf and its path lead to (RFC 9162, 2.1.3). */
function rootAbove(leaf: Bytes, index: number, size: number, path: Bytes[]): Bytes {
  const [sibling, below] = [path.at(-1), path.slice(0, -1)];
  if ((size === 1) !== (sibling === undefined)) {
    throw new Lie('archive');
  }
  if (sibling === undefined) {
    return leaf;
  }
  const split = 1 << (31 - Math.clz32(size - 1));
  return index < split
    ? hashOf(Uint8Array.of(1), rootAbove(leaf, index, split, below), sibling)
    : hashOf(Uint8Array.of(1), sibling, rootAbove(leaf, index - split, size - split, below));
}

async function verified(ask: AskRow, id: string, archived: Archived): Promise<WholeRecord> {
  const { position, merklePath } = archived;
  const bytes = unhex(archived.bytes);
  const batch = (await ask('archive', archived.batch)).row as Batch | null;
  const isCurrent = batch !== null && Number.isInteger(position) && position >= 0
    && position < batch.count && !batch.restored.includes(position)
    && same(unhex(batch.root),
      rootAbove(leafHash(bytes), position, batch.count, merklePath.map(unhex)));
  const record = isCurrent ? readRecord(bytes, 'ArchivedRecord') as unknown as WholeRecord : null;
  if (record?.id !== id) {
    throw new Lie('archive');
  }
  return record;
}

/**
 * Reads the state as if the archive were in it. All rows of an ID come from one response, so a node
 * cannot prove a CDR and leave out its dispute.
 */
export function withArchive(ask: AskRow): Rows {
  const asked = new Map<string, ReturnType<AskRow>>();
  const once: AskRow = (table, key) => {
    const name = `${table} ${keyText(key)}`;
    const answer = asked.get(name) ?? ask(table, key);
    asked.set(name, answer);
    return answer;
  };
  return async (table, key) => {
    const [{ row }, find] = [await once(table, key), finders[table]];
    if (row !== null || find === undefined) {
      return row;
    }
    // An ad hoc session has no trip, but always a first CDR.
    const [id = ''] = keyText(key).split('/');
    const trip = await once('trip', id);
    const { archived } = trip.row !== null || trip.archived ? trip : await once('cdr', `${id}/1/1`);
    return archived ? find(await verified(once, id, archived), key) ?? null : null;
  };
}

// Whether what a page shows of something that changes is what the state has: a trip, a settlement,
// a price list. The node's answer names no block, so one that differs may only be older.
import { equal } from '../../shared/proof/equal';
import type { Rows } from '../../shared/proof/state';

/** What a page says of a thing, and how the same is read from proven rows. */
export interface Claim<T> {
  said(shown: T): unknown;
  /** Null: the state has it no more. What is shown may say which rows to read, and nothing else. */
  truth(rows: Rows, shown: T): Promise<unknown>;
}

export type Finding =
  | { state: 'checked'; height: number }
  /** The ledger has moved since it was read. */
  | { state: 'moved' }
  /** It has left the state, or has never been in it. */
  | { state: 'gone' }
  /** What it takes was not to be had. */
  | { state: 'away' }
  /** The proof needs a reader token. */
  | { state: 'withheld' }
  /** Of a newer program than this page. */
  | { state: 'unknown' }
  | { state: 'lie' };

export interface ClaimWorld<T> {
  /** Of the node's newest block. */
  height(): Promise<number>;
  rowsAt(height: number): Rows;
  /** The node's answer, asked for anew. */
  read(): Promise<T>;
}

/**
 * An answer is a lie only when the state was the same before and after it was given, and was
 * something else.
 */
export async function weigh<T>(claim: Claim<T>, shown: T, world: ClaimWorld<T>): Promise<Finding> {
  const height = await world.height();
  const truth = await claim.truth(world.rowsAt(height), shown);
  if (truth === null) {
    return { state: 'gone' };
  }
  if (equal(claim.said(shown), truth)) {
    return { state: 'checked', height };
  }
  const fresh = await world.read();
  const later = await world.height();
  const [before, after] = await Promise.all(
    [height, later].map((each) => claim.truth(world.rowsAt(each), fresh)));
  const isLie = later >= height && after !== null && equal(before, after)
    && !equal(claim.said(fresh), after);
  return { state: isLie ? 'lie' : 'moved' };
}

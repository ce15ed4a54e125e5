// What this browser checks by itself. Nothing that is shown waits for a verdict.
import { get, writable } from 'svelte/store';
import {
  Checker, NeedsToken, type Difference, type Shown, type SplitView, type Verdict,
} from '../../shared/proof/checker';
import { weigh, type Claim, type Finding } from './claims';
import { Limits } from './limits';
import { api, nodes } from './world';

export type { Difference, Shown, SplitView, Verdict };

export interface Trust {
  /** Size of the newest head that was checked. */
  size: number;
  /** What differed first; it stays until the page is loaded anew. */
  difference: Difference | null;
  split: SplitView | null;
  /** The two companies that show them, when it took two nodes to find out. */
  between: [string, string] | null;
}

const nothing: Trust = { size: 0, difference: null, split: null, between: null };
export const trust = writable<Trust>(nothing);

async function read(path: string) {
  const response = await nodes.fetch(path, { signal: AbortSignal.timeout(Limits.requestTimeoutMs) });
  if (response.status === 401) {
    throw new NeedsToken(path);
  }
  if (!response.ok) {
    throw new Error(`${path}: ${response.status}`);
  }
  return new Uint8Array(await response.arrayBuffer());
}

/** Where storage is blocked the browser throws at its very name, and the checker bears that. */
const kept = {
  getItem: (key: string) => localStorage.getItem(key),
  setItem: (key: string, value: string) => localStorage.setItem(key, value),
  removeItem: (key: string) => localStorage.removeItem(key),
};

const checker = new Checker({ read, kept, nowMs: () => performance.now() });
const looks = new Set<Promise<Verdict>>();

async function judge(look: () => Promise<Verdict>): Promise<Verdict> {
  const looking = look();
  looks.add(looking);
  const verdict = await looking;
  looks.delete(looking);
  trust.update((before) => ({
    ...before,
    size: checker.newest?.size ?? 0,
    difference: before.difference ?? (verdict.state === 'lie' ? verdict.difference : null),
    split: checker.split,
  }));
  return verdict;
}

/** When what is being checked now has its verdict: for work that nobody waits for. */
export const afterChecks = (): Promise<unknown> => Promise.all(looks);

/** Something on the page differs from a transaction that was checked. */
export const differs = () =>
  trust.update((before) => ({ ...before, difference: before.difference ?? 'record' }));

/** Whether a transaction is shown as the companies signed it. */
export const check = (shown: Shown) => judge(() => checker.check(shown));

/** Sends for a transaction's proof before it is drawn, which takes as long as the way to the node. */
export function prepare<T extends Shown & { withheld?: unknown }>(shown: T): T {
  if (!shown.withheld) {
    checker.prepare(shown.index);
  }
  return shown;
}

/** Whether a thing that changes is shown as the state has it; `read` asks the node for it again. */
export async function prove<T>(claim: Claim<T>, shown: T, read: () => Promise<T>): Promise<Finding> {
  const height = async () => (await api.network()).height;
  let finding: Finding | undefined;
  const { state } = await judge(() => checker.judge<Verdict>(async () => {
    finding = await weigh(claim, shown, { height, read, rowsAt: (at) => checker.rowsAt(at) });
    return finding.state === 'lie' ? { state: 'lie', difference: 'record' } : { state: 'checked' };
  }));
  return finding ?? { state: state === 'checked' || state === 'waiting' ? 'away' : state };
}

/** An entry under a cosigned head, in hexadecimal; null where it was not to be had. */
export async function entryAt(index: number): Promise<string | null> {
  let digits: string | null = null;
  await judge(() => checker.judge<Verdict>(async () => {
    digits = await checker.digitsAt(index);
    return { state: digits === null ? 'waiting' : 'checked' };
  }));
  return digits;
}

/** The reader says that other members sign by right. */
export async function trustNewKeys(): Promise<void> {
  checker.forget();
  trust.set(nothing);
  await follow();
}

/** Whether the node's newest head goes on from what this browser saw before. */
export const follow = () => judge(() => checker.follow());

/**
 * Whether another company's node shows the same log. What is wrong with that node alone is no
 * reason to doubt this page; two signed logs are.
 */
export async function compare(head: string, company: string): Promise<Verdict> {
  const verdict = await checker.compare(head);
  if (verdict.state === 'lie' && verdict.difference === 'fork') {
    const { own, from } = get(nodes);
    trust.update((before) => before.difference === null ? {
      ...before, difference: 'fork', split: checker.split,
      between: [from?.company ?? own, company],
    } : before);
  }
  return verdict;
}

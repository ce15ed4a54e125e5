// One field for everything on the ledger: what a text may mean is asked of the node, all at once.
import { isOwnedId } from '../../shared/map/locationQuery';
import { ApiError, type Api, type Page } from './api';
import { short } from '../../shared/format';
import { link } from '../../shared/router';
import { fold } from '../../shared/table';
import type { Key } from './i18n/translate';
import { Limits } from './limits';

export interface Hit {
  kind: Key;
  title: string;
  href: string;
}

export type Node = Pick<
  Api,
  'block' | 'blocks' | 'companies' | 'locations' | 'settlement' | 'transaction' | 'transactions'
  | 'trip' | 'trips' | 'cdr' | 'network' | 'settlements'
>;

/** Returns null for a record that is missing or pruned, or an invalid id. Other errors throw. */
async function there<T>(asked: Promise<T>): Promise<T | null> {
  try {
    return await asked;
  } catch (cause) {
    if (cause instanceof ApiError && [400, 404, 410].includes(cause.status ?? 0)) {
      return null;
    }
    throw cause;
  }
}

/** The newest items of a list that fit. */
async function newest<T>(
  list: (query: { before: string | null; limit: number }) => Promise<Page<T>>,
  fits: (item: T) => boolean,
): Promise<T[]> {
  const found: T[] = [];
  let before: string | null = null;
  for (let i = 0; i < Limits.searchPagesMax && (i === 0 || before !== null); i++) {
    const page: Page<T> = await list({ before, limit: Limits.listPageSize });
    found.push(...page.items.filter(fits));
    before = page.next;
  }
  return found;
}

const tripHit = (id: string): Hit =>
  ({ kind: 'trip.title', title: short(id, 12), href: link(['trips', id]) });
const transactionHit = (id: string): Hit =>
  ({ kind: 'transaction.title', title: short(id, 12), href: link(['transactions', id]) });
const blockHit = (height: number): Hit =>
  ({ kind: 'search.block', title: String(height), href: link(['blocks', height]) });
const periodHit = (period: string): Hit =>
  ({ kind: 'search.period', title: period, href: link(['settlements', period]) });

/** A payment reference names the network, the period and the payment's number. */
async function byReference([, id = '', period = '', number]: string[], node: Node) {
  const [network, found] = await Promise.all([node.network(), there(node.settlement(period))]);
  const exists = found?.payments.some((each) => String(each.number) === number);
  return exists && network.id.startsWith(id) ? [periodHit(period)] : [];
}

const dayMs = 86_400_000;

/** Returns the start of a day in UTC, written as 2026-11-23 or 23/11/2026, or null. */
function dayOf(text: string): number | null {
  const iso = text.replace(/^(\d\d)\/(\d\d)\/(\d{4})$/, '$3-$2-$1');
  const startMs = /^\d{4}-\d\d-\d\d$/.test(iso) ? Date.parse(iso) : NaN;
  return !Number.isNaN(startMs) && new Date(startMs).toISOString().startsWith(iso) ? startMs : null;
}

/** Finds a day's first block by bisection, because block times never decrease. */
async function firstBlock(startMs: number, node: Node): Promise<Hit[]> {
  let [low, high] = [1, (await node.network()).height + 1];
  let foundMs = Infinity;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    const block = await there(node.block(String(middle)));
    if (block !== null && Date.parse(block.time) >= startMs) {
      [high, foundMs] = [middle, Date.parse(block.time)];
    } else {
      low = middle + 1;
    }
  }
  return foundMs < startMs + dayMs ? [{ ...blockHit(high), kind: 'search.firstBlock' }] : [];
}

async function byDay(startMs: number, node: Node): Promise<Hit[]> {
  const [blocks, periods] = await Promise.all([
    firstBlock(startMs, node),
    newest((query) => node.settlements(query), ({ from, until }) =>
      Date.parse(from ?? '') < startMs + dayMs && (until === null || Date.parse(until) > startMs)),
  ]);
  return [...blocks, ...periods.map(({ period }) => periodHit(period))];
}

async function byNumber(digits: string, node: Node): Promise<Hit[]> {
  const [block, period] = await Promise.all([
    there(node.block(digits)), there(node.settlement(digits)),
  ]);
  return [
    ...(block ? [blockHit(block.height)] : []),
    ...(period ? [periodHit(period.period)] : []),
  ];
}

/**
 * Finds a trip, else a transaction, else an ad hoc CDR. A trip has the id of the transaction that
 * proposed it. An ad hoc CDR has no trip, and its attempt is 1 unless the text names another.
 */
async function byId(id: string, attempt: string, node: Node): Promise<Hit[]> {
  const session = `${id}/1/${attempt}`;
  const [trip, transaction, cdr] = await Promise.all([
    there(node.trip(id)), there(node.transaction(id)), there(node.cdr(session)),
  ]);
  if (trip || transaction) {
    return [trip ? tripHit(id) : transactionHit(id)];
  }
  return cdr ? [{ kind: 'search.cdr', title: short(id, 12), href: link(['bills', session]) }] : [];
}

/** Ids and digests by their start: only the newest are looked through. */
async function byStart(start: string, node: Node): Promise<Hit[]> {
  const [trips, transactions, blocks] = await Promise.all([
    newest((query) => node.trips(query), ({ id }) => id.startsWith(start)),
    newest((query) => node.transactions(query), ({ id }) => id.startsWith(start)),
    newest((query) => node.blocks(query), ({ digest }) => digest.startsWith(start)),
  ]);
  const known = new Set(trips.map(({ id }) => id));
  return [
    ...trips.map(({ id }) => tripHit(id)),
    ...transactions.filter(({ id }) => !known.has(id)).map(({ id }) => transactionHit(id)),
    ...blocks.map(({ height }) => blockHit(height)),
  ];
}

async function byName(text: string, node: Node): Promise<Hit[]> {
  const wanted = fold(text);
  const fits = (...texts: (string | null)[]) =>
    texts.some((each) => each !== null && fold(each).includes(wanted));
  const [companies, sites] = await Promise.all([
    node.companies(),
    node.locations(isOwnedId(wanted) ? { id: wanted } : { text, limit: Limits.sitesLoaded }),
  ]);
  return [
    ...companies.items.filter(({ id, name }) => fits(id, name)).map(({ id, name }): Hit =>
      ({ kind: 'search.company', title: name || id, href: link(['companies', id]) })),
    ...sites.items
      .filter(({ id, name, city, evses }) => fits(id, name, city, ...evses.map((evse) => evse.id)))
      .map(({ id, name, city }): Hit => ({
        kind: 'search.site',
        title: [name, city].filter((part) => part).join(', '),
        href: link(['sites', id]),
      })),
  ];
}

export async function search(input: string, node: Node): Promise<Hit[]> {
  const text = input.trim().slice(0, Limits.searchTextMax);
  if (text === '') {
    return [];
  }
  const reference = /tomada-([0-9a-f]{8})-(\d+)-(\d+)/.exec(text.toLowerCase());
  if (reference !== null) {
    return byReference(reference, node);
  }
  const day = dayOf(text);
  if (day !== null) {
    return byDay(day, node);
  }
  // "stop 2 of trip 407dad" and "block 1,234" end with what is meant; so do a leg and a session
  // begin with their trip.
  const last = (text.toLowerCase().split(/\s+/).at(-1) ?? '').replace(/\/\d+(\/\d+)?$/, '');
  const digits = /^\d[\d.,]*$/.test(last) ? last.replace(/[.,]/g, '') : null;
  const asked = [byName(text, node)];
  if (digits !== null && digits.length <= 15) {
    asked.push(byNumber(digits, node));
  }
  if (/^[0-9a-f]{64}$/.test(last)) {
    const attempt = /\/1\/(\d)$/.exec(text)?.[1] ?? '1';
    asked.push(
      byId(last, attempt, node).then((hits) => (hits.length > 0 ? hits : byStart(last, node))),
    );
  } else if (/^[0-9a-f]{6,63}$/.test(last)) {
    asked.push(byStart(last, node));
  }
  return (await Promise.all(asked)).flat().slice(0, Limits.searchHitsMax);
}

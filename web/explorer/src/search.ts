// One field for everything on the ledger: what a text may mean is asked of the node, all at once.
import { isOwnedId } from '../../shared/map/locationQuery';
import { ApiError, type Api, type Page } from './api';
import { isDigest, short, time } from '../../shared/format';
import { link } from '../../shared/router';
import { evseLabel } from '../../shared/station';
import { fold } from '../../shared/table';
import type { Key } from './i18n/translate';
import { Limits } from './limits';
import { haveManyLocations } from './locations';
import { readDays, type Day } from './searchDates';
import type { Reader } from './sentences/telling';

export interface Hit {
  kind: Key;
  title: string;
  href: string;
  /** The date that the text was read as. Such a hit is shown, and never opened at once. */
  date?: string;
}

type Locale = Pick<Reader, 'language' | 'zone'>;

export type Node = Pick<
  Api,
  'block' | 'blocks' | 'companies' | 'locations' | 'settlement' | 'transaction' | 'transactions'
  | 'trip' | 'trips' | 'cdr' | 'cdrs' | 'network' | 'settlements'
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
const cdrHit = (id: string): Hit =>
  ({ kind: 'bill.title', title: id.replace(/^\w+/, (start) => short(start, 12)), href: link(['bills', id]) });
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

/** Finds a day's first block by bisection, because block times never decrease. */
async function firstBlock({ fromMs, untilMs }: Day, node: Node): Promise<Hit[]> {
  let [low, high] = [1, (await node.network()).height + 1];
  let foundMs = Infinity;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    const block = await there(node.block(String(middle)));
    if (block !== null && Date.parse(block.time) >= fromMs) {
      [high, foundMs] = [middle, Date.parse(block.time)];
    } else {
      low = middle + 1;
    }
  }
  return foundMs < untilMs ? [{ ...blockHit(high), kind: 'search.firstBlock' }] : [];
}

async function byDay(day: Day, node: Node, { language, zone }: Locale): Promise<Hit[]> {
  const [blocks, periods] = await Promise.all([
    firstBlock(day, node),
    newest((query) => node.settlements(query), ({ from, until }) =>
      Date.parse(from ?? '') < day.untilMs && (until === null || Date.parse(until) > day.fromMs)),
  ]);
  const date = time(new Date(day.fromMs).toISOString(), day.hasTime ? 'full' : 'day', language, zone);
  return [...blocks, ...periods.map(({ period }) => periodHit(period))].map((hit) => ({ ...hit, date }));
}

/** A number, alone or after the name of what it counts, with or without thousands separators. */
const numbered =
  /^(?:(block|bloco) |(settlement|period|liquidacao|periodo) )?#?(\d{1,15}|\d{1,3}(?:[.,]\d{3}){1,4})$/;

async function byNumber([, isBlock, isPeriod, number = '']: string[], node: Node): Promise<Hit[]> {
  const digits = number.replace(/[.,]/g, '');
  const [block, period] = await Promise.all([
    isPeriod ? null : there(node.block(digits)), isBlock ? null : there(node.settlement(digits)),
  ]);
  return [
    ...(block ? [blockHit(block.height)] : []),
    ...(period ? [periodHit(period.period)] : []),
  ];
}

/**
 * Finds a trip, else a transaction, else an ad hoc CDR, else a block. A trip has the id of the
 * transaction that proposed it.
 */
async function byId(id: string, node: Node): Promise<Hit[]> {
  const [trip, transaction, cdr] = await Promise.all([
    there(node.trip(id)), there(node.transaction(id)), there(node.cdr(`${id}/1/1`)),
  ]);
  if (trip || transaction) {
    return [trip ? tripHit(id) : transactionHit(id)];
  }
  return cdr ? [cdrHit(`${id}/1/1`)] : byStart(id, node);
}

/** Finds a session's CDR. A session that has none yet is on its trip's page. */
async function bySession(start: string, numbers: string, node: Node): Promise<Hit[]> {
  const isWhole = isDigest(start);
  const ids = isWhole
    ? (await there(node.cdr(start + numbers)) ? [start + numbers] : [])
    : (await newest((query) => node.cdrs(query), ({ id }) => id.startsWith(start) && id.endsWith(numbers)))
      .map(({ id }) => id);
  if (ids.length > 0) {
    return [...new Set(ids)].map(cdrHit);
  }
  return (await (isWhole ? byId : byStart)(start, node)).filter(({ kind }) => kind === 'trip.title');
}

/** Ids and digests by their start: only the newest are looked through. */
async function byStart(start: string, node: Node): Promise<Hit[]> {
  const [network, trips, transactions, cdrs, blocks] = await Promise.all([
    node.network(),
    newest((query) => node.trips(query), ({ id }) => id.startsWith(start)),
    newest((query) => node.transactions(query), ({ id }) => id.startsWith(start)),
    newest((query) => node.cdrs(query), ({ id, voucher }) =>
      voucher !== null && (id.startsWith(start) || voucher.startsWith(start))),
    newest((query) => node.blocks(query), ({ digest }) => digest.startsWith(start)),
  ]);
  const known = new Set(trips.map(({ id }) => id));
  return [
    ...trips.map(({ id }) => tripHit(id)),
    ...transactions.filter(({ id }) => !known.has(id)).map(({ id }) => transactionHit(id)),
    ...[...new Set(cdrs.map(({ id }) => id))].map(cdrHit),
    ...blocks.map(({ height }) => blockHit(height)),
    ...(network.id.startsWith(start)
      ? [{ kind: 'block.genesis', title: network.name, href: '#/genesis' } as const]
      : []),
  ];
}

async function byName(text: string, node: Node): Promise<Hit[]> {
  const wanted = fold(text);
  const fits = (...texts: (string | null)[]) =>
    texts.some((each) => each !== null && fold(each).includes(wanted));
  const companies = await node.companies();
  const selection = isOwnedId(wanted) ? { id: wanted } : { text, limit: Limits.sitesLoaded };
  // Only the whole list can be searched for a part of an id.
  const sites = await node.locations(haveManyLocations(companies.items) ? selection : {});
  return [
    ...companies.items.filter(({ id, name }) => fits(id, name)).map(({ id, name }): Hit =>
      ({ kind: 'search.company', title: name || id, href: link(['companies', id]) })),
    ...sites.items
      .filter(({ id, name, city, evses }) => fits(
        id, name, city, `${name}, ${city ?? ''}`, ...evses.flatMap((evse) => [evse.id, evseLabel(evse)])))
      .map(({ id, name, city }): Hit => ({
        kind: 'search.site',
        title: [name, city].filter((part) => part).join(', '),
        href: link(['sites', id]),
      })),
  ];
}

/** An ID or its start ends the text, as in "stop 2 of trip 407dad" or "session 407dad/2/1". */
const endingId = /(?:^|\s)([0-9a-f]{6,64})(?:…|\.*)(\/\d+\/\d+|\/\d+)?\.?$/;

export async function search(
  input: string, node: Node, locale: Locale, thisYear: number,
): Promise<Hit[]> {
  const typed = input.trim().slice(0, Limits.searchTextMax);
  const text = fold(typed).replace(/\s+/g, ' ');
  if (text === '') {
    return [];
  }
  const reference = /tomada-([0-9a-f]{8})-(\d+)-(\d+)/.exec(text);
  if (reference !== null) {
    return byReference(reference, node);
  }
  const days = readDays(text, locale, thisYear) ?? [];
  const asked = [byName(typed, node), ...days.map((day) => byDay(day, node, locale))];
  const number = numbered.exec(text);
  if (number !== null) {
    asked.push(byNumber(number, node));
  }
  const [, id, numbers = ''] = endingId.exec(text) ?? [];
  if (id !== undefined) {
    const isSession = numbers.lastIndexOf('/') > 0;
    asked.push(isSession ? bySession(id, numbers, node) : (isDigest(id) ? byId : byStart)(id, node));
  }
  return (await Promise.all(asked)).flat().slice(0, Limits.searchHitsMax);
}

// The company's sessions: time ranges and loading.
import { link } from '../../../shared/router';
import type { Tone } from '../../../shared/ui/types';
import type { components } from '../api-types';

export type Row = components['schemas']['SessionRow'];
export type Detail = components['schemas']['SessionDetail'];
export type CpoSession = components['schemas']['CpoSession'];
export type ReviewPage = components['schemas']['CpoSessionPage'];
export type Page = components['schemas']['SessionHistory'];
export type Totals = components['schemas']['SessionTotals'];

/** One of the company's own cards, to which staff bill a session. */
export interface PayingCard { number: number; name: string; driver: string | null }

/** Who pays: the company's driver at its own EVSE, the company, or another company. */
export type Direction = 'own' | 'out' | 'in';

export const sessionLink = (id: string): string => link(['sessions', ...id.split('/')]);

export function directionOf(row: Row, self: string): Direction {
  if (row.emsp === row.cpo) {
    return row.partner ? 'in' : 'own';
  }
  const debtor = row.kind === 'PENALTY' ? row.cpo : row.emsp;
  return debtor === self ? 'out' : 'in';
}

export const states = [
  'CHARGING', 'ENDED', 'HELD', 'ISSUED', 'ACCEPTED', 'SETTLED', 'DISPUTED', 'CREDITED', 'OWN', 'FREE',
  'WRITTEN_OFF',
];

const tones: Record<string, Tone> = {
  CHARGING: 'good', SETTLED: 'good', HELD: 'bad', DISPUTED: 'bad', ISSUED: 'wait', ENDED: 'wait',
};
export const toneOf = (state: string): Tone => tones[state] ?? 'calm';

/** Whether the row's amount is still an estimate. */
export const isEstimate = (row: Row): boolean => ['CHARGING', 'ENDED', 'HELD'].includes(row.state);

/** Returns the row with the amount that the companies owe each other. */
export const asOwed = (row: Row): Row => (row.amount && row.reverseChargedTax
  ? { ...row, amount: { ...row.amount, amount: row.amount.amount - row.reverseChargedTax.amount } }
  : row);

/**
 * Returns the bounds of a range in the user's time zone. A range is a number of days that end
 * today ("30"), a month ("2026-11") or "all".
 */
export function boundsOf(range: string, nowMs: number): { from?: string; until?: string } {
  const [, year, month] = /^(2\d{3})-(\d\d)$/.exec(range) ?? [];
  if (year !== undefined) {
    const startOf = (index: number) => new Date(Number(year), index).toISOString();
    return { from: startOf(Number(month) - 1), until: startOf(Number(month)) };
  }
  if (!/^\d{1,3}$/.test(range)) {
    return {};
  }
  const now = new Date(nowMs);
  const day = now.getDate() + 1 - Number(range);
  return { from: new Date(now.getFullYear(), now.getMonth(), day).toISOString() };
}

/** Returns the current month and the twelve before it, as "2026-11". */
export function recentMonths(nowMs: number): string[] {
  const now = new Date(nowMs);
  return Array.from({ length: 13 }, (_, back) =>
    new Date(Date.UTC(now.getFullYear(), now.getMonth() - back)).toISOString().slice(0, 7));
}

export const monthName = (month: string, language: string): string =>
  new Date(month).toLocaleDateString(language, { month: 'long', year: 'numeric', timeZone: 'UTC' });

/** Reads up to `pagesMax` pages. A session whose start changed between two pages is listed once. */
export async function loadPages(
  read: (page: string) => Promise<Page>, pagesMax: number,
): Promise<Page> {
  let page = await read('');
  const rows = [...page.items];
  for (let count = 1; count < pagesMax && page.next !== null; count++) {
    page = await read(page.next);
    rows.push(...page.items);
  }
  return { ...page, items: [...new Map(rows.map((row) => [row.id, row])).values()] };
}

/** Reads up to `pagesMax` pages of the review list. A decision meanwhile can repeat a row. */
export async function loadReviews(
  read: (from: { before?: number }) => Promise<ReviewPage>, pagesMax: number,
): Promise<ReviewPage> {
  let page = await read({});
  const rows = [...page.items];
  for (let count = 1; count < pagesMax && page.before !== null; count++) {
    page = await read({ before: page.before });
    rows.push(...page.items);
  }
  return { ...page, items: [...new Map(rows.map((row) => [row.id, row])).values()] };
}

/** The key that sorts by urgency. A session without a deadline comes last. */
export const deadlineMs = ({ hold }: CpoSession): number =>
  (hold?.deadline ? Date.parse(hold.deadline) : Number.MAX_SAFE_INTEGER);

/** Summarizes what staff can change about a session, to notice another user's decision. */
export const decisionsOf = (session: CpoSession, { driver }: Row): string => JSON.stringify([
  ['written-off', 'revoking'].includes(session.state), session.home, session.nextPayer, driver,
  session.note, session.correctedAmount,
  ...(session.state === 'charging' ? [] : [session.energyWh, session.startedAt, session.lastAt]),
]);

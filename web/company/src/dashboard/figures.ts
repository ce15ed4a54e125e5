// The totals and trends of the dashboard.
import { sumsOf, type Language } from '../../../shared/format';
import type { Money } from '../answers';
import type { Overview } from '../locations/api';
import { problems } from '../locations/status';

type Day = Overview['days'][number];

/** Splits the node's days into the shown range and the equally long range before it. */
export const halves = (days: Day[]): { before: Day[]; shown: Day[] } =>
  ({ before: days.slice(0, days.length / 2), shown: days.slice(days.length / 2) });

export const total = (days: Day[], value: (day: Day) => number): number =>
  days.reduce((sum, day) => sum + value(day), 0);

export const amountIn = (amounts: Money[], currency: string): number =>
  amounts.find((each) => each.currency === currency)?.amount ?? 0;

/** Lists the currencies with revenue. Amounts in different currencies are never added. */
export const currenciesOf = (days: Day[]): string[] =>
  sumsOf(days.flatMap((day) => day.revenue)).map(({ currency }) => currency);

/** Formats the change between two totals, such as "+12%". Null without an earlier total. */
export const change = (now: number, before: number, language: Language): string | null =>
  (before <= 0
    ? null
    : new Intl.NumberFormat(language, { style: 'percent', signDisplay: 'exceptZero' })
        .format(now / before - 1));

/** Counts the unusable charge points that have a charging station and no line of their own. */
export const unlisted = (
  overview: Pick<Overview, 'statuses' | 'problems' | 'withoutStation'>,
): number => overview.statuses
  .reduce((sum, { status, count }) => sum + (problems.includes(status) ? count : 0), 0)
  - overview.problems.length - overview.withoutStation;

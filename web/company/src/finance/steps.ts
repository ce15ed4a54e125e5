// The progress of a month end.
import type { components } from '../api-types';

type Bills = Pick<components['schemas']['DriverBills'], 'month' | 'exported' | 'openMonths' | 'unpriced'>;

export interface Progress {
  hasClosed: boolean;
  /** The invoices of all closed periods that are not issued; undefined until that is known. */
  drafts: number | undefined;
  /** The payments that the company must still make. */
  toPay: number;
  /** Its unconfirmed payments in both directions; undefined until they are known. */
  unconfirmed: number | undefined;
  /** The drivers' bills of the month that ended last. */
  bills: Bills | undefined;
}

/** Lists the months that have ended and still have lines to export, the oldest first. */
export const monthsToBill = (last: Bills | undefined): string[] =>
  last?.openMonths?.filter((each) => each <= last.month) ?? [];

/** Returns the month after one, such as "2027-01" for "2026-12". */
export const monthAfter = (month: string): string =>
  new Date(Date.UTC(Number(month.slice(0, 4)), Number(month.slice(5)))).toISOString().slice(0, 7);

/** Returns which steps are done. The node cannot know whether a statement is in your books. */
export function doneSteps({ hasClosed, drafts, toPay, unconfirmed, bills }: Progress): Record<string, boolean> {
  const isSettled = hasClosed && unconfirmed === 0;
  return {
    balances: hasClosed,
    invoices: drafts === 0,
    pay: hasClosed && unconfirmed !== undefined && toPay === 0,
    bank: isSettled,
    payments: isSettled,
    // Without an export, this month's lines would be all that there is to bill.
    drivers: bills?.unpriced === 0 && monthsToBill(bills).length === 0
      && (bills.exported || (hasClosed && !bills.openMonths?.length)),
  };
}

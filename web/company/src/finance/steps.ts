// The progress of a month end.
import type { components } from '../api-types';

export interface Progress {
  hasClosed: boolean;
  /** The invoices of all closed periods that are not issued; undefined until that is known. */
  drafts: number | undefined;
  /** The payments that the company must still make. */
  toPay: number;
  /** Its unconfirmed payments in both directions; undefined until they are known. */
  unconfirmed: number | undefined;
  bills: Pick<components['schemas']['DriverBills'], 'exported' | 'totals'> | undefined;
}

/** Returns which steps are done. The node cannot know whether a statement is in your books. */
export function doneSteps({ hasClosed, drafts, toPay, unconfirmed, bills }: Progress): Record<string, boolean> {
  const isSettled = hasClosed && unconfirmed === 0;
  return {
    balances: hasClosed,
    invoices: drafts === 0,
    pay: hasClosed && unconfirmed !== undefined && toPay === 0,
    bank: isSettled,
    payments: isSettled,
    drivers: bills !== undefined && (bills.totals.length === 0 ? hasClosed : bills.exported),
  };
}

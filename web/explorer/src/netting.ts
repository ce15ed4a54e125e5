// Who owes whom in a settlement period before and after netting, and whether both come to the same.
import type { Money, Position, Settlement } from './api';

export interface Debt {
  from: string;
  to: string;
  amount: Money;
}

const sorted = (nets: Map<string, number>) =>
  JSON.stringify([...nets].filter(([, net]) => net !== 0).sort(([a], [b]) => (a < b ? -1 : 1)));

/** Whether debts leave every company, in each currency, with exactly its position. */
export function makes(debts: readonly Debt[], positions: readonly Position[]): boolean {
  const nets = new Map<string, number>();
  const add = (company: string, currency: string, amount: number) => {
    const key = `${currency} ${company}`;
    nets.set(key, (nets.get(key) ?? 0) + amount);
  };
  for (const { from, to, amount } of debts) {
    add(from, amount.currency, -amount.amount);
    add(to, amount.currency, amount.amount);
  }
  return sorted(nets) === sorted(new Map(positions.map(({ company, net }) =>
    [`${net.currency} ${company}`, net.amount])));
}

/** What one company owes another in all, in one currency. */
export function owed(debts: readonly Debt[], from: string, to: string, currency: string): number {
  return debts
    .filter((debt) => debt.from === from && debt.to === to && debt.amount.currency === currency)
    .reduce((sum, debt) => sum + debt.amount.amount, 0);
}

/** A payment that was returned is owed no more: others stand for its loss. */
export const standing = (payments: Settlement['payments']): Debt[] =>
  payments.filter(({ state }) => state !== 'RETURNED');

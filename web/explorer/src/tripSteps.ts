// The transactions that tell a trip's story.
import type { Leg, Transaction } from './api';
import { Limits } from './limits';

interface Stops {
  id: string;
  legs: readonly Pick<Leg, 'transactions' | 'changes'>[];
}

/** Lists each id once. A long stop keeps only both ends, because its middle is meter readings. */
export function stepIds({ id, legs }: Stops, perEnd = Infinity): string[] {
  const ids = legs.flatMap(({ transactions, changes }) => transactions
    .filter((_, i) => i < perEnd || i >= transactions.length - perEnd).concat(changes));
  return [...new Set([id, ...ids])];
}

/** Loads the steps that are not known yet, a few at a time, and returns all in log order. */
export async function readSteps<T extends Pick<Transaction, 'id' | 'index'>>(
  ids: readonly string[], known: readonly T[], read: (id: string) => Promise<T>,
): Promise<T[]> {
  const steps = known.filter(({ id }) => ids.includes(id));
  const missing = ids.filter((id) => !steps.some((step) => step.id === id));
  while (missing.length > 0) {
    steps.push(...await Promise.all(missing.splice(0, Limits.stepsAtOnce).map((id) => read(id))));
  }
  return steps.sort((a, b) => a.index - b.index);
}

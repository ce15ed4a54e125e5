// The texts of the first load, as one store.
import { visible, type Language } from '../../../shared/format';
import { texts, type KeyOf } from '../../../shared/texts';
import { t as billing } from './billing.texts';
import { t as charging } from './charging.texts';
import { t as frame } from './frame.texts';
import { t as ledger } from './ledger.texts';
import { t as proofs } from './proofs.texts';
import { t as states } from './states.texts';

export const t = texts({
  ...billing.table, ...charging.table, ...frame.table, ...ledger.table, ...proofs.table,
});

export type Key = KeyOf<typeof t>;

/** Translates a state. One that this version lacks keeps the ledger's spelling. */
export function stateName(language: Language, state: string): string {
  const key = `state.${state}`;
  return states.has(key)
    ? states.in(language)(key)
    : visible(state).toLowerCase().replaceAll('_', ' ');
}

/** States how many offline and dishonest companies a network withstands. */
export function tolerance(
  language: Language, { f, crashesSurvived: n }: { f: number; crashesSurvived: number },
): string {
  const say = t.in(language);
  return [
    say(n > 0 ? 'tolerance.offline' : 'tolerance.allNeeded', { n }),
    say(f > 0 ? 'tolerance.some' : 'tolerance.none', { n: f }),
  ].join(' ');
}

// Chooses the glossary terms that explain a transaction.
import type { KeyOf } from '../../shared/texts';
import type { t } from './i18n/terms.texts';

type NameIn<Key> = Key extends `term.${infer Name}` ? Name : never;
export type Term = NameIn<KeyOf<typeof t>>;

const members: Term[] = ['member', 'quorum'];
const trips: Term[] = ['trip', 'stop', 'held'];
const charges: Term[] = ['stop', 'meter', 'bill'];
const disputes: Term[] = ['bill', 'dispute'];
const payments: Term[] = ['period', 'payment'];

/** By the words in the technical names of kinds and effects, so that later kinds find theirs too. */
const needed: [RegExp, Term[]][] = [
  [/Member|RotateKey|^Leave$|^Ready$|PublishPage/, members],
  [/Rules/, ['rules', 'quorum']],
  [/Equivocation|TwoHeads/, ['member', 'evidence']],
  [/Location|Evse/, ['site', 'point']],
  [/Tariff/, ['prices']],
  [/Trip|Leg/, trips],
  [/ProposeTrip|ExtendLeg/, ['cap']],
  [/TripWaits|TripServed|Snooze/, ['waiting']],
  [/BreakLeg|LegBroken/, ['penalty']],
  [/Session|Meter/, charges],
  [/Cdr|Charge/, ['stop', 'bill']],
  [/Dispute|CreditCdr|UpholdCdr/, disputes],
  [/Period|Payment/, payments],
  [/Limit/, ['limit']],
];

const always: Term[] = ['transaction', 'block', 'index', 'lane', 'effects', 'receipt'];

/** Those of its subject first, each once. */
export function termsOf(transaction: { kind: string; effects: readonly { kind: string }[] }): Term[] {
  const kinds = [transaction.kind, ...transaction.effects.map(({ kind }) => kind)];
  const own = needed.flatMap(([name, all]) => kinds.some((kind) => name.test(kind)) ? all : []);
  return [...new Set([...own, ...always])];
}

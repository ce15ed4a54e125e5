// A transaction, or what the rules did at a deadline, in plain sentences.
import { isRefused, type Effect, type Transaction } from '../api';
import { t as kinds } from '../i18n/kinds.texts';
import { ApiError } from '../reading';
import { deeds } from './deeds';
import { effects } from './effects';
import { Telling, type Reader } from './telling';

/** Something of a later release may have another shape; then `otherwise` says what can be said. */
function known<T>(tell: () => T, otherwise: T): T {
  try {
    return tell();
  } catch (cause) {
    if (cause instanceof ApiError) {
      return otherwise;
    }
    throw cause;
  }
}

/** Worth a word only where the rules did it; after a company's deed they repeat it. */
const saidByDeed = ['CdrAccepted', 'ChargeRevoked', 'PaymentConfirmed'];

/** What followed, each for itself and without repetition. */
function consequences(list: readonly Effect[], tell: Telling): string[] {
  const told = list.map((each) => {
    const say = Object.hasOwn(effects, each.kind) ? effects[each.kind] : undefined;
    return say === undefined ? null : known(() => say(each.body, tell), null);
  });
  return [...new Set(told.filter((each) => each !== null))];
}

/** Where "the trip" would leave open which one is meant. */
function ofManyTrips(list: readonly Effect[], tell: Telling): string[] {
  const others = list.filter((each) => each.kind !== 'TripConfirmed');
  const n = list.length - others.length;
  const confirmed = tell.say('manyConfirmed', { n });
  return [...(n === 0 ? [] : [confirmed]), ...consequences(others, tell)];
}

export function sentenceOf(
  transaction: Pick<Transaction, 'company' | 'kind' | 'body' | 'outcome' | 'effects'>
    & Partial<Pick<Transaction, 'withheld' | 'time'>>,
  reader: Reader,
): string {
  const tell = new Telling(reader);
  const refused = isRefused(transaction);
  const who = tell.name(transaction.company);
  if (transaction.withheld) {
    const key = `kind.${transaction.kind}`;
    const kind = kinds.has(key) ? kinds.in(reader.language)(key) : tell.name(transaction.kind);
    return `${tell.say('withheld', { who, kind }, !refused)}.`;
  }
  const say = Object.hasOwn(deeds, transaction.kind) ? deeds[transaction.kind] : undefined;
  const other = ['other', { kind: tell.name(transaction.kind) }] as const;
  const [phrase, values] = say === undefined
    ? other
    : known<ReturnType<typeof say> | typeof other>(
      () => say(transaction.body, tell, transaction.time ?? ''), other);
  const did = tell.say(phrase, { ...values, who }, !refused);
  if (refused) {
    return `${tell.say('refused', { did, why: tell.why(transaction.outcome.code) })}.`;
  }
  const news = transaction.effects.filter((each) => !saidByDeed.includes(each.kind));
  const told = phrase === 'acceptLegs' ? ofManyTrips(news, tell) : consequences(news, tell);
  return `${[did, ...told].join('. ')}.`;
}

/** What the rules did by themselves. */
export function sentenceOfRules(list: readonly Effect[], reader: Reader): string {
  const tell = new Telling(reader);
  // These follow from transactions of the same block, and not from a deadline.
  const isPrompt = list.some(({ kind }) => kind === 'MembersChanged' || kind === 'TripServed');
  const opening = isPrompt ? [] : [tell.say('byRules')];
  return `${[...opening, ...consequences(list, tell)].join('. ') || tell.say('byRules')}.`;
}

/** The same without the opening sentence, unless there is no other. */
export function sentenceOfEffects(list: readonly Effect[], reader: Reader): string {
  const tell = new Telling(reader);
  return `${consequences(list, tell).join('. ') || tell.say('byRules')}.`;
}

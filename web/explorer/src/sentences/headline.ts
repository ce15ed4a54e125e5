// The one entry that stands for a whole block in the list of live blocks.
import { isRefused, type Entry } from '../api';
import { effects } from './effects';

export interface Headline {
  entry: Entry;
  /** The number of other transactions in the block. */
  more: number;
}

/** Kinds of transactions and effects, the most interesting first. */
const notable = [
  'EquivocationProven', 'MembersChanged', 'RulesChanged', 'OutageRecorded', 'PeriodClosed',
  'LegBroken', 'LegMoved', 'DisputeCdr', 'DisputeEnded', 'TripRefused', 'TripWaits', 'ProposeTrip',
  'TripConfirmed', 'CdrIssued', 'PaymentConfirmed', 'StartSession', 'UseLeg',
];

/** These rank below every kind that is not listed. */
const routine = [
  'AcceptCdr', 'CdrAccepted', 'AcknowledgeCdr', 'ReportMeter', 'DeadlineRan', 'Heartbeat',
];

function interestOfKind(kind: string): number {
  const place = notable.indexOf(kind);
  return place >= 0 ? notable.length - place : -1 - routine.indexOf(kind);
}

/** Lists the kinds of an entry's transaction and effects that have a sentence. */
export function kindsOf({ transaction, effects: ofRules }: Entry): string[] {
  const kinds = (transaction?.effects ?? ofRules)
    .map(({ kind }) => kind).filter((kind) => Object.hasOwn(effects, kind));
  if (transaction) {
    // When two drivers ask for one charger, the rejection is the news.
    const isLostTrip = transaction.kind === 'ProposeTrip' && isRefused(transaction);
    kinds.push(isLostTrip ? 'TripRefused' : transaction.kind);
  }
  return kinds;
}

/** Returns -Infinity for an entry that has no sentence, such as the block header. */
const interestOf = (entry: Entry): number => Math.max(...kindsOf(entry).map(interestOfKind));

/** Picks a block's most interesting entry, or null if no entry has a sentence. */
export function headlineOf(log: readonly Entry[]): Headline | null {
  const interests = log.map(interestOf);
  const highest = Math.max(...interests);
  const entry = log[interests.indexOf(highest)];
  if (entry === undefined || highest === -Infinity) {
    return null;
  }
  return { entry, more: log.filter((each) => each.transaction && each !== entry).length };
}

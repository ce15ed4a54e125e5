// What followed from a transaction, or from a deadline. Effects that say again what the deed said,
// and those of bookkeeping, have no words here.
import type { components } from '../api-types';
import { integer, list, any, maybe, part, record, text, type Read } from '../reading';
import { change, concluded } from './deeds';
import { money } from './shapes';
import type { Phrase, Telling } from './telling';

type Contract = components['schemas'];
type Consequence = (body: unknown, tell: Telling) => string | null;

function effect<T>(read: Read<T>, say: (body: T, tell: Telling) => string | null): Consequence {
  return (body, tell) => say(read(body, 'effect'), tell);
}

const always = (phrase: Phrase): Consequence => (_, tell) => tell.say(phrase);

const paid = part<Contract['LedgerPaymentConfirmed']>()({ period: integer, number: integer });
const trip = part<Contract['LedgerTripExpired']>()({ trip: text });
const waits = part<Contract['LedgerTripWaits']>()({ until: text });

const isOwn = (cdr: { evse: string; home: string }) => cdr.evse.startsWith(`${cdr.home}/`);

const tripEnds: Record<string, Phrase> = { COMPLETED: 'tripCompleted', CANCELED: 'tripCanceled' };

export const effects: Record<string, Consequence> = {
  RulesChanged: effect(
    part<Contract['LedgerRulesChanged']>()({
      rules: part<Contract['LedgerRules']>()({ version: integer }),
    }),
    (body, tell) => tell.say('rulesChanged', { version: body.rules.version }),
  ),
  MemberApproved: always('memberApproved'),
  MembersChanged: effect(
    part<Contract['LedgerMembersChanged']>()({
      concluded: part<Contract['LedgerConcludedChange']>()({ change }),
    }),
    (body, tell) => concluded(body.concluded.change, tell),
  ),
  DeadlineRan: always('deadlineRan'),
  Heartbeat: always('heartbeat'),
  OutageRecorded: effect(
    part<Contract['LedgerOutageRecorded']>()({ gap: record({ from: text, until: text }) }),
    ({ gap }, tell) => tell.say('outage', { from: tell.time(gap.from), time: tell.time(gap.until) }),
  ),
  DeadlineExtended: effect(
    part<Contract['LedgerDeadlineExtended']>()({ until: text }),
    (body, tell) => tell.say('deadlineExtended', { time: tell.time(body.until) }),
  ),
  WorkParked: always('workParked'),
  WorkReleased: always('workReleased'),
  MemberChangeWaits: always('memberWaits'),
  MemberProposalEnded: always('proposalEnded'),
  EquivocationProven: effect(
    part<Contract['LedgerEquivocationProven']>()({
      guilt: part<Contract['LedgerGuiltId']>()({ guilty: text }),
    }),
    (body, tell) => tell.say('faulty', { company: tell.name(body.guilt.guilty) }),
  ),

  TripWaits: effect(waits, (body, tell) => tell.say('tripWaits', { time: tell.time(body.until) })),
  TripServed: effect(trip, (body, tell) => tell.say('tripServed', { trip: tell.trip(body.trip) })),
  TripHeld: effect(
    part<Contract['LedgerTripHeld']>()({ decideBy: text }),
    (body, tell) => tell.say('tripHeld', { time: tell.time(body.decideBy) }),
  ),
  TripConfirmed: always('tripConfirmed'),
  TripRefused: always('tripRefused'),
  TripExpired: effect(trip, (body, tell) =>
    tell.say('tripExpired', { trip: tell.trip(body.trip) })),
  TripEnded: effect(part<Contract['LedgerTripEnded']>()({ end: text }), (body, tell) =>
    tell.say(tripEnds[body.end] ?? 'tripPartial')),
  LegEnded: effect(
    part<Contract['LedgerLegEnded']>()({ leg: text, end: text }),
    (body, tell) => body.end === 'UNUSED'
      ? tell.say('legUnused', { stop: tell.stop(body.leg) })
      : null,
  ),
  LegMoved: always('legMoved'),
  AttemptFailed: always('attemptFailed'),
  LegGivenUp: effect(part<Contract['LedgerLegGivenUp']>()({ leg: text }), (body, tell) =>
    tell.say('legGivenUp', { stop: tell.stop(body.leg) })),
  LegPassedOver: effect(part<Contract['LedgerLegPassedOver']>()({ leg: text }), (body, tell) =>
    tell.say('legPassedOver', { stop: tell.stop(body.leg) })),
  LegBroken: effect(
    part<Contract['LedgerLegBroken']>()({
      broken: part<Contract['LedgerBrokenLeg']>()({
        owner: text, home: text, reason: text, penalty: money,
      }),
    }),
    ({ broken: { owner, home, reason, penalty } }, tell) => {
      // Whoever did not come owes, and else whoever did not keep the place.
      const [debtor, creditor] = reason === 'NOT_USED' ? [home, owner] : [owner, home];
      return penalty.amount === 0
        ? tell.say('noPenalty', { company: tell.name(debtor) })
        : tell.say('penalty', {
          debtor: tell.name(debtor), creditor: tell.name(creditor), amount: tell.money(penalty),
        });
    },
  ),

  CdrIssued: effect(
    part<Contract['LedgerCdrIssued']>()({
      cdr: part<Contract['LedgerCdr']>()({
        home: text, evse: text, energyWh: integer, total: money, reverseChargedTax: maybe(money),
      }),
    }),
    ({ cdr }, tell) => {
      const roaming = cdr.reverseChargedTax === null ? 'cdrIssued' : 'cdrReversed';
      return tell.say(isOwn(cdr) ? 'ownCdrIssued' : roaming, {
        energy: tell.energy(cdr.energyWh), amount: tell.money(cdr.total),
        debtor: tell.name(cdr.home), creditor: tell.name(cdr.evse.split('/')[0] ?? ''),
      });
    },
  ),
  CdrAccepted: effect(part<Contract['LedgerCdrAccepted']>()({ session: text }), (body, tell) =>
    tell.say('cdrAccepted', { stop: tell.charge(body.session) })),
  CreditNearLimit: effect(
    part<Contract['LedgerCreditNearLimit']>()({
      creditor: text, debtor: text, owed: integer, limit: money,
    }),
    (body, tell) => tell.say('nearLimit', {
      debtor: tell.name(body.debtor), creditor: tell.name(body.creditor),
      amount: tell.money({ amount: body.owed, currency: body.limit.currency }),
    }),
  ),
  DisputeWaits: effect(
    part<Contract['LedgerDisputeWaits']>()({ state: text, until: text }),
    (body, tell) => tell.say(body.state === 'AWAITS_OWNER' ? 'awaitsOwner' : 'awaitsVotes', {
      time: tell.time(body.until),
    }),
  ),
  DisputeEnded: effect(
    part<Contract['LedgerDisputeEnded']>()({ end: text, owed: money }),
    (body, tell) => tell.say(body.end === 'CREDITED' ? 'credited' : 'disputeOver', {
      amount: tell.money(body.owed),
    }),
  ),

  PeriodClosed: effect(
    part<Contract['LedgerPeriodClosed']>()({
      period: part<Contract['LedgerPeriod']>()({ payments: list(any) }),
    }),
    (body, tell) => tell.say('periodClosed', { n: body.period.payments.length }),
  ),
  PaymentConfirmed: effect(paid, (body, tell) => tell.say('paymentDone', body)),
  PaymentWrittenOff: effect(paid, (body, tell) => tell.say('paymentWrittenOff', body)),
  PaymentSetOff: effect(
    part<Contract['LedgerPaymentSetOff']>()({ period: integer }),
    (body, tell) => tell.say('paymentSetOff', body),
  ),
  PaymentLate: effect(
    part<Contract['LedgerPaymentLate']>()({ period: integer, number: integer, state: text }),
    (body, tell) => tell.say(body.state === 'OVERDUE' ? 'paymentLate' : 'paymentContested', body),
  ),
  PaymentDenied: effect(
    part<Contract['LedgerPaymentDenied']>()({ number: integer, until: text }),
    (body, tell) => tell.say('paymentDenied', {
      number: body.number, time: tell.time(body.until),
    }),
  ),
  LossesReturned: effect(
    part<Contract['LedgerLossesReturned']>()({ period: integer }),
    (body, tell) => tell.say('lossesReturned', body),
  ),
  PeriodFinal: effect(part<Contract['LedgerPeriodFinal']>()({ period: integer }), (body, tell) =>
    tell.say('periodFinal', body)),
};

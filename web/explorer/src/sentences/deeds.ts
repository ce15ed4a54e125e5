// What a company did, by the kind of its transaction.
import type { components } from '../api-types';
import { isAdHoc } from '../adHoc';
import { localName } from '../names';
import { any, integer, list, maybe, part, record, text, truth, type Read } from '../reading';
import { member, money } from './shapes';
import type { Phrase, Telling, Values } from './telling';

type Contract = components['schemas'];
type Said = [phrase: Phrase, values?: Values];
export type Deed = (body: unknown, tell: Telling, time: string) => Said;

function deed<T>(read: Read<T>, say: (body: T, tell: Telling, time: string) => Said): Deed {
  return (body, tell, time) => say(read(body, 'body'), tell, time);
}

export const change = part<Contract['LedgerMemberChange']>()({ kind: text, body: any });
const leaver = part<Contract['LedgerSuspend']>()({ company: text });
const newcomer = part<Contract['LedgerAdmit']>()({ member });
const successor = part<Contract['LedgerReplace']>()({ company: text, successor: member });
const newKeys = part<Contract['LedgerReplaceKeys']>()({
  keys: member, recoverySignature: maybe(text),
});
const rotation = part<Contract['LedgerRotateKey']>()({
  key: part<Contract['LedgerKeyChange']>()({ kind: text }),
});
const session = part<Contract['LedgerAcceptCdr']>()({ session: text });
const payment = part<Contract['LedgerReportPayment']>()({ period: integer, number: integer });
const request = part<Contract['LedgerLegRequest']>()({
  evse: text, window: part<Contract['LedgerLegRequest']['window']>()({ from: text }),
});

/** The keys that give control of a company, by their kind. */
const announcements: Record<string, Phrase> = {
  IdentityKey: 'announceIdentity', RecoveryKey: 'announceRecovery',
};

/** The changes that name only one company. */
const ofOne: Record<string, Phrase> = {
  Suspend: 'suspend', Remove: 'remove', Depart: 'depart', Rotate: 'rotate',
};

const results: Partial<Record<Phrase, Phrase>> = {
  admit: 'admitted', suspend: 'suspended', remove: 'removed', depart: 'departed',
  replace: 'replaced', rotate: 'keysChanged', replaceKeys: 'keysChanged', recoverKeys: 'keysChanged',
};

function changeSaid(proposed: { kind: string; body: unknown }, tell: Telling): Said {
  switch (proposed.kind) {
    case 'Admit': {
      const { member: { member: { company } } } = newcomer(proposed.body, 'change');
      return ['admit', { company: tell.name(company) }];
    }
    case 'Replace': {
      const read = successor(proposed.body, 'change');
      return ['replace', {
        company: tell.name(read.company), successor: tell.name(read.successor.member.company),
      }];
    }
    case 'ReplaceKeys': {
      const { keys, recoverySignature } = newKeys(proposed.body, 'change');
      return [
        recoverySignature === null ? 'replaceKeys' : 'recoverKeys',
        { company: tell.name(keys.member.company) },
      ];
    }
    default: {
      const phrase = Object.hasOwn(ofOne, proposed.kind) ? ofOne[proposed.kind] : undefined;
      return phrase === undefined
        ? ['change']
        : [phrase, { company: tell.name(leaver(proposed.body, 'change').company) }];
    }
  }
}

/** Describes a change of members that took effect. */
export function concluded(made: { kind: string; body: unknown }, tell: Telling): string {
  const [phrase, values] = changeSaid(made, tell);
  return tell.say(results[phrase] ?? 'membersChanged', values);
}

const ofBill = (phrase: Phrase) =>
  deed(session, (body, tell) => [phrase, { stop: tell.charge(body.session) }]);

const ofPayment = (phrase: Phrase) =>
  deed(payment, ({ period, number }) => [phrase, { period, number }]);

const tariff = deed(part<Contract['LedgerPutTariff']>()({ id: text }), (body, tell) =>
  ['putTariff', { name: tell.name(localName(body.id)) }]);

const availabilities: Record<string, Phrase> = {
  AVAILABLE: 'available', INOPERATIVE: 'inoperative',
};

export const deeds: Record<string, Deed> = {
  ProposeMember: deed(part<Contract['LedgerProposeMember']>()({ change }), (body, tell) =>
    changeSaid(body.change, tell)),
  VoteMember: deed(part<Contract['LedgerVoteMember']>()({ approves: truth }), (body) =>
    [body.approves ? 'approve' : 'unapprove']),
  RotateKey: deed(rotation, ({ key }) => [announcements[key.kind] ?? 'rotateKey']),
  Leave: () => ['leave'],
  Ready: () => ['ready'],
  PublishPage: deed(part<Contract['LedgerPublishPage']>()({ page: maybe(text) }), ({ page }, tell) =>
    page === null ? ['noPage'] : ['page', { page: tell.name(page) }]),
  SetRules: deed(
    part<Contract['LedgerSetRules']>()({
      rules: part<Contract['LedgerRules']>()({ version: integer }),
    }),
    (body) => ['setRules', { version: body.rules.version }],
  ),
  ReportEquivocation: deed(
    part<Contract['LedgerReportEquivocation']>()({
      evidence: part<Contract['LedgerEvidence']>()({
        first: part<Contract['LedgerSignedVote']>()({ signer: text }),
      }),
    }),
    (body, tell) => ['twoVotes', { company: tell.name(body.evidence.first.signer) }],
  ),
  ReportTwoHeads: deed(
    part<Contract['LedgerReportTwoHeads']>()({
      evidence: part<Contract['LedgerTwoHeads']>()({ guilty: text }),
    }),
    (body, tell) => ['twoHeads', { company: tell.name(body.evidence.guilty) }],
  ),

  PutLocation: deed(
    part<Contract['LedgerPutLocation']>()({ name: text, city: text }),
    (body, tell) => ['putLocation', { place: tell.name(body.name), city: tell.name(body.city) }],
  ),
  PutEvse: deed(part<Contract['LedgerPutEvse']>()({ location: text }), (body, tell) =>
    ['putEvse', { place: tell.name(body.location) }]),
  PutTariff: tariff,
  PutOcpiTariff: tariff,
  SetEvseAvailability: deed(
    record({ evse: text, availability: text, reservable: any }),
    ({ evse, availability, reservable }, tell) => [
      availability === 'AVAILABLE' && reservable === false
        ? 'notReservable'
        : availabilities[availability] ?? 'outOfOrder',
      { place: tell.name(evse) },
    ],
  ),
  WithdrawEvse: deed(part<Contract['LedgerWithdrawEvse']>()({ evse: text }), (body, tell) =>
    ['withdrawEvse', { place: tell.name(body.evse) }]),
  WithdrawLocation: deed(
    part<Contract['LedgerWithdrawLocation']>()({ location: text }),
    (body, tell) => ['withdrawLocation', { place: tell.name(body.location) }],
  ),
  WithdrawTariff: deed(part<Contract['LedgerWithdrawTariff']>()({ id: text }), (body, tell) =>
    ['withdrawTariff', { name: tell.name(localName(body.id)) }]),

  ProposeTrip: deed(
    part<Contract['LedgerProposeTrip']>()({ legs: list(request), replaces: maybe(text) }),
    ({ legs, replaces }, tell, time) => {
      const values = { n: legs.length, places: tell.all(legs.map((leg) => tell.name(leg.evse))) };
      return replaces === null
        ? [isAdHoc(legs, time) ? 'proposeAdHoc' : 'proposeTrip', values]
        : ['proposeReplacement', { ...values, trip: tell.trip(replaces) }];
    },
  ),
  AnswerLeg: deed(
    part<Contract['LedgerAnswerLeg']>()({ leg: text, refused: maybe(text) }),
    ({ leg, refused }, tell) => refused === null
      ? ['acceptLeg', { stop: tell.stop(leg) }]
      : ['refuseLeg', { stop: tell.stop(leg), why: tell.why(refused) }],
  ),
  AcceptLegs: deed(
    part<Contract['LedgerAcceptLegs']>()({ legs: list(text) }),
    ({ legs: [first, ...more] }, tell) => first !== undefined && more.length === 0
      ? ['acceptLeg', { stop: tell.stop(first) }]
      : ['acceptLegs', { n: 1 + more.length }],
  ),
  CancelTrip: deed(
    part<Contract['LedgerCancelTrip']>()({ trip: text, leg: maybe(integer) }),
    ({ trip, leg }, tell) => leg === null
      ? ['cancelTrip', { trip: tell.trip(trip) }]
      : ['cancelLeg', { stop: tell.stop(`${trip}/${leg}`) }],
  ),
  SnoozeTrip: deed(
    part<Contract['LedgerSnoozeTrip']>()({ trip: text, until: text }),
    (body, tell) => ['snooze', { trip: tell.trip(body.trip), time: tell.time(body.until) }],
  ),
  ExtendLeg: deed(
    part<Contract['LedgerExtendLeg']>()({ leg: text, until: text }),
    (body, tell) => ['extend', { stop: tell.stop(body.leg), time: tell.time(body.until) }],
  ),
  MoveLeg: deed(
    part<Contract['LedgerMoveLeg']>()({ leg: text, evse: text }),
    (body, tell) => ['moveLeg', { stop: tell.stop(body.leg), place: tell.name(body.evse) }],
  ),
  BreakLeg: deed(
    part<Contract['LedgerBreakLeg']>()({
      break: part<Contract['LedgerLegBreak']>()({ leg: text, evse: text, reason: text }),
    }),
    ({ break: { leg, evse, reason } }, tell) => [
      reason === 'NOT_USED' ? 'freeLeg' : 'breakLeg',
      { stop: tell.stop(leg), place: tell.name(evse), why: tell.why(reason) },
    ],
  ),

  StartSession: deed(
    part<Contract['LedgerStartSession']>()({
      start: part<Contract['LedgerSessionStart']>()({ evse: text }),
    }),
    (body, tell) => ['startSession', { place: tell.name(body.start.evse) }],
  ),
  ReportMeter: deed(
    part<Contract['LedgerReportMeter']>()({
      reading: part<Contract['LedgerMeterReading']>()({ session: text, meterWh: integer }),
    }),
    ({ reading }, tell) => [
      'meter', { stop: tell.stop(reading.session), energy: tell.energy(reading.meterWh) },
    ],
  ),
  EndSession: deed(
    part<Contract['LedgerEndSession']>()({
      end: part<Contract['LedgerSessionEnd']>()({ session: text }),
    }),
    (body, tell) => ['endSession', { stop: tell.stop(body.end.session) }],
  ),
  UseLeg: deed(
    part<Contract['LedgerUseLeg']>()({ leg: text }),
    (body, tell) => ['useLeg', { stop: tell.stop(body.leg) }],
  ),
  ReportLeg: deed(session, (body, tell) => ['endSession', { stop: tell.stop(body.session) }]),
  ReportCharge: deed(
    part<Contract['LedgerReportCharge']>()({ evse: text }),
    (body, tell) => ['reportCharge', { place: tell.name(body.evse) }],
  ),
  RevokeCharge: ofBill('revokeCharge'),
  RestoreRecord: deed(
    part<Contract['LedgerRestoreRecord']>()({ batch: integer }),
    body => ['restoreRecord', { batch: String(body.batch) }],
  ),

  AcknowledgeCdr: ofBill('acknowledge'),
  AcceptCdr: ofBill('acceptCdr'),
  WithdrawDispute: ofBill('withdrawDispute'),
  CreditCdr: deed(
    part<Contract['LedgerCreditCdr']>()({ session: text, owed: maybe(money) }),
    ({ session: id, owed }, tell) => owed === null
      ? ['credit', { stop: tell.charge(id) }]
      : ['lower', { stop: tell.charge(id), amount: tell.money(owed) }],
  ),
  UpholdCdr: ofBill('uphold'),
  DisputeCdr: deed(
    part<Contract['LedgerDisputeCdr']>()({ session: text, reason: text, admitted: money }),
    (body, tell) => ['dispute', {
      stop: tell.charge(body.session), why: tell.why(body.reason), amount: tell.money(body.admitted),
    }],
  ),
  VoteDispute: deed(
    part<Contract['LedgerVoteDispute']>()({ session: text, upholds: truth }),
    (body, tell) => [
      body.upholds ? 'voteUphold' : 'voteCredit', { stop: tell.charge(body.session) },
    ],
  ),
  SetCreditLimit: deed(
    part<Contract['LedgerSetCreditLimit']>()({
      debtor: text, currency: text, limit: maybe(integer),
    }),
    ({ debtor, currency, limit }, tell) => limit === null
      ? ['noLimit', { company: tell.name(debtor), currency: tell.name(currency) }]
      : ['limit', {
        company: tell.name(debtor), amount: tell.money({ amount: limit, currency }),
      }],
  ),
  ClosePeriod: deed(part<Contract['LedgerClosePeriod']>()({ period: integer }), ({ period }) =>
    ['closePeriod', { period }]),
  ReportPayment: ofPayment('reportPayment'),
  WithdrawPaymentReport: ofPayment('withdrawReport'),
  ConfirmPayment: ofPayment('confirmPayment'),
  DenyPayment: ofPayment('denyPayment'),
  VotePayment: deed(
    part<Contract['LedgerVotePayment']>()({ period: integer, number: integer, isPaid: truth }),
    ({ period, number, isPaid }) => [isPaid ? 'votePaid' : 'voteUnpaid', { period, number }],
  ),
  VoteWriteOff: deed(
    part<Contract['LedgerVoteWriteOff']>()({ period: integer, number: integer, approves: truth }),
    ({ period, number, approves }) => [approves ? 'voteWriteOff' : 'voteKeep', { period, number }],
  ),
};

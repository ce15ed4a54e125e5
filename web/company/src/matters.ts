// What needs somebody of the staff now, the most urgent first.
import type { Facts, Limit, Money, OpenPayment, Payment } from './answers';
import type { Key } from './i18n/en';
import { sitesOf, type Fault, type Site } from './sites';

export type Tone = 'bad' | 'wait' | 'calm';

export interface Matter {
  tone: Tone;
  text: Key;
  /** Ids of companies stand under names that begin with "company". */
  values: Record<string, string | number>;
  money?: Money;
  /** On the ledger's clock: until when it can wait. */
  until?: string;
  /** Where it is seen to. */
  at: string;
}

const tones: Tone[] = ['bad', 'wait', 'calm'];

const stationTexts: Record<Fault, [Tone, Key]> = {
  broken: ['bad', 'now.broken'],
  offline: ['bad', 'now.offline'],
  missing: ['bad', 'now.missing'],
  off: ['wait', 'now.off'],
  silent: ['wait', 'now.silent'],
  unoffered: ['calm', 'now.unoffered'],
  ending: ['wait', 'now.ending'],
};

/** Blocks that a node may lack while they are on their way. */
const behindMin = 10;

/** Whether this page already lists a failed health check in the reader's language. */
function isTranslated(
  { code, subject }: Facts['status']['health'][number], self: string, notVoting: string,
): boolean {
  return ['member-unreachable', 'member-faulty', 'node-behind', 'payment-overdue'].includes(code)
    || (code === 'member-not-voting' && subject === self && notVoting !== '');
}

function ofNode({ status, network }: Facts): Matter[] {
  const at = '#/network';
  const texts: Matter[] = [];
  if (status.notVoting !== '') {
    texts.push({ tone: 'bad', text: 'now.notVoting', values: { why: status.notVoting }, at });
  }
  if (network.phase !== 'RUNNING') {
    texts.push({ tone: 'wait', text: 'now.founding', values: { why: network.founding }, at });
  }
  if (status.networkHeight > status.height + behindMin) {
    const n = status.networkHeight - status.height;
    texts.push({ tone: 'wait', text: 'now.behind', values: { n }, at });
  }
  const silent = status.members.filter(
    (each) => each !== network.self && !status.reachable.includes(each));
  return [
    ...texts,
    ...silent.map((company): Matter => (
      { tone: 'bad', text: 'now.unreachable', values: { company }, at })),
    ...status.guilty.map((company): Matter => (
      { tone: 'bad', text: 'now.guilty', values: { company }, at })),
    ...status.health
      .filter((each) => !isTranslated(each, network.self, status.notVoting))
      .map(({ severity, message: why }): Matter => ({
        tone: severity === 'critical' ? 'bad' : 'wait', text: 'now.trouble', values: { why }, at,
      })),
  ];
}

function ofStations(sites: readonly Site[]): Matter[] {
  return sites.flatMap((site) => {
    if (site.fault === null) {
      return [];
    }
    const [tone, text] = stationTexts[site.fault];
    const same = site.plugs.filter((plug) => plug.fault === site.fault);
    const until = same.map((plug) => plug.offeredUntil).find((each) => each !== null);
    return [{
      tone,
      text,
      values: { site: site.location.name, n: same.length },
      at: `#/stations/${encodeURIComponent(site.location.location)}`,
      ...(site.fault === 'ending' && until ? { until } : {}),
    }];
  });
}

export const isReached = (each: Limit) => each.owed.amount >= each.limit.amount;

/** Its debtor says that it is paid, and nobody has found that it is not. */
export const isReported = ({ state }: Payment) => state === 'REPORTED' || state === 'CONTESTED';

/** The rules take a creditor's word only after the debtor's, also one that was not believed. */
export const isConfirmable = (payment: Payment): boolean =>
  isReported(payment) || (payment.state === 'OVERDUE' && payment.referenceHash !== undefined);

/** Whether the members that are no party can vote on whether it was paid. */
export const isJudged = ({ payment, contest }: OpenPayment): boolean =>
  payment.state === 'CONTESTED' || contest?.reportedAgainAt !== undefined;

function ofMoney({ accounts, network: { self } }: Facts, nowMs: number): Matter[] {
  const at = '#/money';
  const payments = (accounts?.open ?? []).flatMap((open): Matter[] => {
    const { payment, due, period, contest } = open;
    const late = Date.parse(due) < nowMs;
    const money = payment.amount;
    if (payment.from !== self && payment.to !== self) {
      return isJudged(open) && !contest?.votes.some((vote) => vote.company === self)
        ? [{
            tone: 'wait', text: 'now.judgePayment',
            values: { company: payment.from, companyOther: payment.to }, money, at,
          }]
        : [];
    }
    if (payment.from === self && !isReported(payment)) {
      return [{
        tone: late ? 'bad' : 'wait', text: late ? 'now.payLate' : 'now.pay',
        values: { period, company: payment.to }, money, until: due, at,
      }];
    }
    return payment.to !== self || (contest?.denial !== undefined && isReported(payment)) ? []
      : isReported(payment)
        ? [{
            tone: late ? 'bad' : 'wait', text: 'now.confirm',
            values: { period, company: payment.from }, money, until: due, at,
          }]
        : late
          ? [{
              tone: 'wait', text: 'now.unpaid', values: { period, company: payment.from }, money, at,
            }]
          : [];
  });
  const disputes = (accounts?.disputes ?? []).flatMap(({ dispute, until }): Matter[] =>
    dispute.state === 'AWAITS_OWNER' && dispute.creditor === self
      ? [{ tone: 'bad', text: 'now.dispute', values: { company: dispute.debtor }, until, at }]
      : dispute.state === 'AWAITS_VOTES' && dispute.creditor !== self && dispute.debtor !== self
          && !dispute.votes.some((vote) => vote.company === self)
        ? [{
            tone: 'wait', text: 'now.judge',
            values: { company: dispute.debtor, companyOther: dispute.creditor }, until, at,
          }]
        : []);
  const limits = (accounts?.limits ?? []).filter((each) => each.near).flatMap((each): Matter[] =>
    each.creditor === self
      ? [{
          tone: 'wait',
          text: isReached(each) ? 'now.limitOfOtherReached' : 'now.limitOfOther',
          values: { company: each.debtor }, at,
        }]
      : each.debtor === self
        ? [{
            tone: 'bad', text: isReached(each) ? 'now.limitOfOwnReached' : 'now.limitOfOwn',
            values: { company: each.creditor }, at,
          }]
        : []);
  return [...disputes, ...payments, ...limits];
}

function ofVotes({ network, rules }: Facts): Matter[] {
  const at = '#/network';
  const self = network.self;
  const isMember = network.members.includes(self);
  const { upgrade } = network;
  return !isMember ? [] : [
    ...network.proposals
      .filter((each) => each.votesNeeded > 0 && !each.approved && !each.votes.includes(self))
      .map((each): Matter => ({
        tone: 'wait', text: 'now.vote', values: { company: each.joining ?? each.leaving ?? '' }, at,
      })),
    ...(typeof upgrade?.next === 'number' && !upgrade.votes.includes(self)
        && upgrade.members.every((each) => each.ready)
      ? [{ tone: 'wait', text: 'now.upgrade', values: { n: upgrade.next }, at } as const]
      : []),
    ...(rules?.asked ?? [])
      .filter((each) => !each.votes.includes(self) && each.rules.edition === rules?.rules.edition)
      .map((each): Matter => (
        { tone: 'wait', text: 'now.rules', values: { company: each.votes[0] ?? '' }, at })),
    ...network.candidates.map((each): Matter => (
      { tone: 'calm', text: 'now.candidate', values: { company: each.company }, at })),
  ];
}

function ofDevices({ devices }: Facts): Matter[] {
  return (devices ?? [])
    .filter((each) => each.credential === 'TOKEN')
    .map((each) => ({
      tone: 'calm', text: 'now.token', values: { device: `${each.kind}/${each.id}` },
      at: '#/devices', ...(each.until === null ? {} : { until: each.until }),
    }));
}

/** Of equal urgency what ends first comes first. */
export function mattersOf(
  facts: Facts, nowMs: number, sites: readonly Site[] = sitesOf(facts, nowMs),
): Matter[] {
  const untilMs = (each: Matter) => (each.until === undefined ? Infinity : Date.parse(each.until));
  return [
    ...ofNode(facts),
    ...ofMoney(facts, nowMs),
    ...ofStations(sites),
    ...ofVotes(facts),
    ...ofDevices(facts),
  ].sort((a, b) => {
    const tone = tones.indexOf(a.tone) - tones.indexOf(b.tone);
    const [first, second] = [untilMs(a), untilMs(b)];
    return tone !== 0 ? tone : first === second ? 0 : first < second ? -1 : 1;
  });
}

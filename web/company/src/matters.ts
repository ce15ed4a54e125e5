// Presents the node's list of things to do in the reader's language.
import type { KeyOf } from '../../shared/texts';
import type { Facts, Limit, Money, OpenPayment, Payment } from './answers';
import { t } from './matters.texts';

export type Tone = 'bad' | 'wait' | 'calm';

export interface Matter {
  tone: Tone;
  text: KeyOf<typeof t>;
  /** A value whose name starts with "company" is a company's id. */
  values: Record<string, string | number>;
  money?: Money;
  /** The deadline, on the ledger clock. */
  until?: string;
  /** The page on which to resolve it. */
  at: string;
}

export const tones: Tone[] = ['bad', 'wait', 'calm'];

type Problem = Facts['status']['health'][number];

/** Drivers are being rejected, or soon will be. */
const urgent = ['paySoon', 'payLate', 'releasePayment', 'askForCredit', 'askForCreditNow', 'partnerAtLimit'];

/** Whether the company has accepted an invitation, and has never been a member. */
export function isCandidate({ phase, self, members, parties }: Facts['network']): boolean {
  const isKnown = members.includes(self) || parties.some((each) => each.company === self);
  return phase === 'JOINING' || (phase === 'RUNNING' && !isKnown);
}

function ofProblem(problem: Problem): Matter {
  const { code, subject, severity, message, link, action, partner, amount, deadline, count } = problem;
  if (code === 'restore-unconfirmed') {
    const key = `suspended.${subject}`;
    return { tone: 'bad', text: t.has(key) ? key : 'other', values: { message }, at: '#/settings/restore' };
  }
  const plain = action ? `do.${action}` : `check.${code}`;
  const text = amount && t.has(`${plain}.worth`) ? `${plain}.worth` : plain;
  return {
    tone: severity === 'critical' || urgent.includes(action ?? '') ? 'bad' : 'wait',
    text: t.has(text) ? text : 'other',
    values: { company: partner ?? subject, message, ...(count ? { n: count } : {}) },
    at: link ? new URL(link).hash : '#/settings/health',
    ...(amount ? { money: amount } : {}),
    ...(deadline ? { until: deadline } : {}),
  };
}

function ofNode({ status, network, ocpi }: Facts): Matter[] {
  // Charge points and backends have rows of their own, with their live status.
  const hasOwnRow = ({ code, subject }: Problem) => code === 'station-down'
    || (code.startsWith('ocpi-') && ocpi?.connections.some(({ name }) => name === subject));
  // Two checks can ask for the same step, such as the confirmation of a late payment.
  const isRepeated = ({ action, subject }: Problem, at: number) => Boolean(action)
    && status.health.findIndex((each) => each.action === action && each.subject === subject) < at;
  const matters = status.health
    .filter((each, at) => !hasOwnRow(each) && !isRepeated(each, at)).map(ofProblem);
  return network.phase === 'RUNNING'
    ? matters
    : [{ tone: 'wait', text: 'founding', values: { why: network.founding }, at: '#/network' }, ...matters];
}

function ofBackends({ status, ocpi }: Facts): Matter[] {
  return (ocpi?.connections ?? []).flatMap(({ name, problems: n }): Matter[] => {
    const at = `#/ocpi/connections/${name}`;
    const fails = (code: string) =>
      status.health.some((each) => each.code === code && each.subject === name);
    const isAboutMoney = fails('ocpi-review-needed');
    return [
      ...(fails('ocpi-backend-offline')
        ? [{ tone: 'bad', text: 'backendOffline', values: { name }, at } as const]
        : []),
      ...(n > 0
        ? [{
            tone: isAboutMoney ? 'bad' : 'wait',
            text: isAboutMoney ? 'backendMoney' : 'backendProblems',
            values: { name, n }, at: `${at}/problems`,
          } as const]
        : []),
    ];
  });
}

export const isReached = (each: Limit) => each.owed.amount >= each.limit.amount;

/** Whether the debtor has reported the payment, and no vote has rejected it. */
export const isReported = ({ state }: Payment) => state === 'REPORTED' || state === 'CONTESTED';

/** A creditor can confirm a payment only after a report, even a rejected one. */
export const isConfirmable = (payment: Payment): boolean =>
  isReported(payment) || (payment.state === 'OVERDUE' && payment.referenceHash !== undefined);

/** Whether the uninvolved members can vote on the payment. */
export const isJudged = ({ payment, contest }: OpenPayment): boolean =>
  payment.state === 'CONTESTED' || contest?.reportedAgainAt !== undefined;

/** Lists the problems by urgency, and then by deadline. */
export function mattersOf(facts: Facts): Matter[] {
  const untilMs = (each: Matter) => (each.until === undefined ? Infinity : Date.parse(each.until));
  return [...ofNode(facts), ...ofBackends(facts)].sort((a, b) => {
    const tone = tones.indexOf(a.tone) - tones.indexOf(b.tone);
    const [first, second] = [untilMs(a), untilMs(b)];
    return tone !== 0 ? tone : first === second ? 0 : first < second ? -1 : 1;
  });
}

// Which payments and disputes need a step from this company.
import type { Dispute, OpenPayment } from '../answers';
import type { components } from '../api-types';
import { isJudged, isReported } from '../matters';

export function disputeNeeds(dispute: Dispute, self: string): boolean {
  if (dispute.state === 'AWAITS_OWNER') {
    return dispute.creditor === self;
  }
  return dispute.creditor !== self && dispute.debtor !== self
    && !dispute.votes.some((vote) => vote.company === self);
}

export function paymentNeeds(open: OpenPayment, self: string): boolean {
  const { payment, contest } = open;
  if (payment.from === self) {
    return !isReported(payment);
  }
  if (payment.to === self) {
    return isReported(payment) && contest?.denial === undefined;
  }
  return isJudged(open) && !contest?.votes.some((vote) => vote.company === self);
}

type Rebate = Pick<components['schemas']['Rebate'], 'cpo' | 'state' | 'total'>;

/** Counts what the company must pay, and what it must confirm, compare or vote on. */
export function openTasks(open: OpenPayment[], rebates: Rebate[], self: string) {
  const payments = open.filter((each) => paymentNeeds(each, self));
  const owed = payments.filter((each) => each.payment.from === self).length;
  const pays = ({ cpo, total }: Rebate) => (cpo === self) === (total.amount >= 0);
  return {
    pay: owed + rebates.filter((each) => pays(each) && ['DUE', 'OVERDUE'].includes(each.state)).length,
    payments: payments.length - owed + rebates.filter((each) =>
      each.state === 'DIFFERS' || (each.state === 'REPORTED' && !pays(each))).length,
  };
}

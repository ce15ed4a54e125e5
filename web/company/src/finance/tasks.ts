// Which payments and disputes need a step from this company.
import type { Dispute, OpenPayment } from '../answers';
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

// Words of what is checked against the log and the state, and of disputes.
export const proven = {
  'proven.checked': 'Your browser checked {what}. The companies signed the same in block {height}.',
  'proven.checking': 'Your browser is checking {what}…',
  'proven.gone':
    'Your browser could not check {what}: the ledger proves such things until a week after their '
    + 'end. This is the word of one node.',
  'proven.away': 'Your browser could not check {what} yet: no proof came. This is the word of one node.',
  'proven.unknown': 'This page is too old to check {what}. This is the word of one node.',
  'proven.trip': 'the states, times and amounts of this trip',
  'proven.bill': 'this bill and what it is computed from',
  'proven.amount': 'the amount and state of this bill',
  'proven.dispute': 'the dispute',
  'proven.settlement': 'the positions and payments',
  'proven.prices': 'these prices',
  'proven.hours': 'these hours',
  'proven.none': 'These numbers are counted by this node. Your browser has not checked them.',

  'bytes.title': 'Its bytes',
  'bytes.what': 'the bytes',
  'bytes.note':
    'The entry at this index of the log that the companies signed: {n} bytes of CBOR, in hexadecimal.',
  'bytes.missing': 'The signed log was not to be had. Open this again in a moment.',

  'dispute.title': 'Dispute',
  'dispute.ofLeg': 'Dispute about the penalty of stop {number}',
  'dispute.awaitsOwner':
    '{creditor} has to answer. If it says nothing in time, {debtor} owes only {admitted}.',
  'dispute.awaitsVotes':
    '{creditor} stands by {total}. The companies that are no party decide; without their votes it '
    + 'stands.',
  'dispute.withdrawn': '{debtor} took the dispute back, and owes all of {total}.',
  'dispute.upheld': 'The amount stands: {debtor} owes {creditor} all of {total}.',
  'dispute.credited': 'The amount is taken back: {debtor} owes {creditor} {admitted} instead of {total}.',
  'dispute.revoked': '{creditor} revoked this bill, so {debtor} does not owe the {total}.',
  'dispute.by': 'Disputed by',
  'dispute.reason': 'It says that',
  'dispute.total': 'Asked of it',
  'dispute.admitted': 'It admits',
  'dispute.since': 'Disputed since',
  'dispute.until': 'Deadline',
  'dispute.ended': 'Ended',
  'dispute.votes': 'Votes',
  'dispute.noVotes': 'none',
  'dispute.stands': 'the amount stands',
  'dispute.falls': 'the amount is taken back',
  'dispute.evidence': 'Hash of its evidence',
  'dispute.answer': 'Hash of the answer',
  'state.AWAITS_OWNER': 'waits for an answer',
  'state.AWAITS_VOTES': 'waits for votes',
  'state.WITHDRAWN': 'withdrawn',
  'state.UPHELD': 'upheld',
};

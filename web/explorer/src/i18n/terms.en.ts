// Each term with what it means; they come with the script that shows them.
export const terms = {
  member: ['Member', 'A company that keeps the ledger and votes on each of its blocks.'],
  quorum: ['Quorum', 'So many members as it takes to decide: about two of every three.'],
  rules: ['Rules', 'The deadlines, limits and penalties that hold for all companies alike.'],
  evidence: ['Proof of guilt', 'Two signed words of one company that contradict each other.'],
  site: ['Site', 'A place with charging points. The ledger calls it a location.'],
  point: ['Charging point', 'Where one car charges at a time. The ledger calls it an EVSE.'],
  prices: [
    'Price list',
    'What energy and time cost. A reservation keeps the list that held when it was made. The '
    + 'ledger calls it a tariff.',
  ],
  trip: ['Trip', 'The stops that one driver reserves together: all of them, or none.'],
  stop: ['Stop', 'One charging point for one stretch of time. The ledger calls it a leg.'],
  held: [
    'Held, confirmed',
    'A stop is held for the driver until its owner answers. When all owners have accepted, the trip '
    + 'is confirmed and binds them.',
  ],
  cap: ['Price cap', 'The most that a stop may cost in its time, fixed when it is asked for.'],
  waiting: ['Waiting list', 'Trips that want time which somebody else has. Nothing is held for them.'],
  penalty: [
    'Penalty',
    'A part of the most that a stop could cost, owed by who did not keep the reservation.',
  ],
  meter: ['Meter', 'The count of energy at a charging point. Its station signs each reading.'],
  bill: [
    'Bill',
    "What the driver's company owes the owner for one charge. Every member computes it. The ledger "
    + 'calls it a CDR.',
  ],
  dispute: [
    'Dispute',
    'A company says that it owes less. The other gives in, or those that are no party vote.',
  ],
  period: [
    'Settlement period',
    'A stretch of time whose debts are set against each other, so that few payments are left.',
  ],
  payment: [
    'Payment',
    'Money that goes through a bank. The ledger has only that one company sent it and the other '
    + 'got it.',
  ],
  limit: ['Limit', 'The most that one company may owe another. Past it, it gets no reservations.'],
  transaction: [
    'Transaction',
    'What one company signed and asked for. The rules accept or refuse it, and the ledger keeps it '
    + 'either way. After “valid until” no block takes it.',
  ],
  block: ['Block', 'Transactions that the members decided together. Nothing can undo it.'],
  index: ['Log index', 'Its place among all entries of all blocks, counted from 0.'],
  lane: [
    'Lane and number',
    'A company numbers its transactions in several rows, so that none can count twice.',
  ],
  effects: ['Body and effects', 'What the company asked for, and what the rules made of it.'],
  receipt: [
    'Receipt',
    'A file that proves to anyone that this entry is in the log. It leads to a head: the size and '
    + 'root hash of the log, which a quorum cosigned.',
  ],
} satisfies Record<string, [term: string, meaning: string]>;

// What the page reads of each record of the contract; of that, only what identifies a thing is
// demanded.
import type { components } from './api-types';
import type { Language } from '../../shared/format';
import type { Tariff as Described } from '../../shared/prices';
import {
  any, decimal, integer, list, maybe, or, part, record, text, truth, type Read, type Value,
} from './reading';

type Contract = components['schemas'];

const money = part<Contract['Money']>()({ amount: integer, currency: text });
const window = part<Contract['Window']>()({ from: text, until: text });
const effect = part<Contract['LedgerEffect']>()({ kind: text, body: any });

/** An older node has only `reason`, the ledger's own sentence. */
const outcome = part<Contract['Outcome']>()({
  code: text, reason: maybe(text),
  messages: maybe(part<Contract['Sentences']>()({ en: text, pt: text })),
});

/** Stands in for the details of a recent trip, which a reader without a token does not get. */
const withheld = maybe(part<Contract['Withheld']>()({
  amounts: list(part<Contract['Amount']>()({ kind: text, amount: money })),
}));

export const readNetwork = part<Contract['Network']>()({
  id: text, name: text, protocolVersion: or(integer, 1), height: integer, treeSize: integer,
  members: or(list(text), []), n: integer, f: integer, q: integer,
  crashesSurvived: integer, liarsToFork: integer,
  clock: part<Contract['Clock']>()({ now: text, factor: or(integer, 1), simulated: truth }),
  self: maybe(text), restrictedAudit: truth, reader: maybe(text),
  follower: maybe(part<Contract['Follower']>()({ sources: integer })),
  recoveries: or(list(part<Contract['Recovery']>()({
    height: integer, kind: text, participants: or(list(text), []), removed: or(list(text), []),
  })), []),
});

const summaryFields = {
  height: integer, digest: text, time: text, proposer: or(text, ''), ballot: or(integer, 0),
  entries: or(integer, 0), transactions: or(integer, 0), refused: or(integer, 0),
  stateRoot: or(text, ''), transactionRoot: or(text, ''), previous: or(text, ''),
  signers: or(list(text), []), recovery: maybe(text),
};

export const readBlockSummary = part<Contract['BlockSummary']>()(summaryFields);

export const readTransaction = part<Contract['Transaction']>()({
  id: text, height: integer, index: integer, company: or(text, ''), kind: text,
  lane: maybe(integer), number: maybe(integer), validUntil: maybe(text),
  outcome, time: or(text, ''), body: any, effects: or(list(effect), []), withheld,
});

const entry = part<Contract['Entry']>()({
  index: integer, type: text, transaction: maybe(readTransaction), effects: or(list(effect), []),
  withheld,
});

export const readBlock = part<Contract['Block']>()({
  ...summaryFields, firstIndex: maybe(integer), log: or(list(entry), []), seal: any,
});

const session = part<Contract['LegSession']>()({
  id: text, state: or(text, ''), startedAt: maybe(text), endedAt: maybe(text),
  energyWh: maybe(integer), transaction: maybe(text),
});

const cdr = part<Contract['LegCdr']>()({
  id: text, total: maybe(money), energyWh: maybe(integer), state: maybe(text),
  transaction: maybe(text), dispute: maybe(text), remaining: maybe(money),
});

const cdrLine = part<Contract['LedgerCdrLine']>()({
  type: text, volume: integer, priceMicros: integer,
});

const cdrPrice = part<Contract['LedgerCdrPrice']>()({
  lines: list(part<Contract['LedgerPriceLine']>()({
    type: text, reservation: maybe(text), volume: integer, billed: integer, priceMicros: integer,
    costMicros: integer,
  })),
});

export const readCdr = part<Contract['Cdr']>()({
  id: text, home: text, owner: text, evse: text, location: maybe(text), tariff: text,
  period: window, lines: list(cdrLine), price: maybe(cdrPrice), issuedAt: or(text, ''),
  settledIn: maybe(text), total: money, energyWh: integer, state: or(text, ''),
  transaction: maybe(text), voucher: maybe(text), cap: maybe(money),
  reverseChargedTax: maybe(money), dispute: maybe(text), remaining: maybe(money),
});

const leg = part<Contract['Leg']>()({
  number: integer, evse: text, owner: or(text, ''), location: maybe(text), window,
  energyWh: maybe(integer), priceCap: maybe(money),
  state: or(text, ''), transactions: or(list(text), []), session: maybe(session), cdr: maybe(cdr),
  movedFrom: maybe(text), replacedBy: maybe(text), changes: or(list(text), []),
  fee: maybe(part<Contract['LegFee']>()({ kind: text, total: money, remaining: maybe(money) })),
});

export const readTrip = part<Contract['Trip']>()({
  id: text, home: or(text, ''), state: or(text, ''), proposedAt: or(text, ''),
  decideBy: maybe(text), reason: maybe(text), legs: or(list(leg), []), transaction: or(text, ''),
  withheld,
});

export const readWaiting = part<Contract['Waiting']>()({
  place: integer, trip: text, home: text, class: text, since: text, until: text,
  snoozedUntil: maybe(text), otherChoices: or(integer, 0),
  legs: list(part<Contract['WantedLeg']>()({ evse: text, location: maybe(text), window })),
});

const conduct = part<Contract['Conduct']>()({
  accepted: integer, refused: integer, silent: integer, served: integer, broken: integer,
  used: integer, unused: integer, failedDisputes: or(integer, 0),
});

export const readCompany = part<Contract['Company']>()({
  id: text, name: or(text, ''), identityKey: or(text, ''), votingKey: or(text, ''),
  tlsKeyHash: or(text, ''), locations: or(integer, 0), evses: or(integer, 0), member: truth,
  legsAccepted: maybe(integer), legsRefused: maybe(integer), conduct: maybe(conduct),
  page: maybe(text),
});

const connector = part<Contract['Connector']>()({
  standard: or(text, ''), maxPowerW: maybe(integer), tariff: or(text, ''),
});

const evse = part<Contract['Evse']>()({
  id: text, status: maybe(text), statusSource: or(text, ''), statusValidUntil: maybe(text),
  label: maybe(text), keeps: or(text, 'LOCKED'), connectors: or(list(connector), []),
  hidden: truth,
});

const coordinates = part<Contract['Coordinates']>()({ latitude: text, longitude: text });

export const readLocation = part<Contract['Location']>()({
  id: text, company: or(text, ''), name: or(text, ''), city: maybe(text), address: maybe(text),
  timeZone: maybe(text), evses: or(list(evse), []), coordinates: maybe(coordinates),
});

export const readLocationPage = part<Contract['LocationPage']>()({
  items: list(readLocation), next: maybe(text), total: maybe(integer), extent: maybe(list(decimal)),
  clusters: maybe(list(part<Contract['Cluster']>()({ count: integer, coordinates }))),
});

const price = part<Contract['PriceComponent']>()({
  type: text, priceMicros: integer, stepSize: integer,
});

const ocpiElement = part<Contract['LedgerOcpiElement']>()({
  components: list(part<Contract['LedgerOcpiPrice']>()({ type: text, priceMicros: integer })),
});

/** Keeps every field, because all prices, taxes and conditions are displayed and verified. */
const wholeOcpi: Read<unknown> = (value, path) => {
  maybe(part<Contract['LedgerOcpiTariff']>()({ elements: list(ocpiElement) }))(value, path);
  return value ?? null;
};

const tariff = part<Contract['Tariff']>()({
  id: text, hash: text, currency: text,
  elements: maybe(list(part<Contract['TariffElement']>()({ priceComponents: list(price) }))),
  ocpi: wholeOcpi,
});

export const readTariff =
  tariff as Read<Omit<Value<typeof tariff>, 'ocpi'> & { ocpi: Required<Described>['ocpi'] | null }>;

const openSpan = part<Contract['LedgerOpenSpan']>()({
  day: text, fromMinute: integer, untilMinute: integer,
});

const openHours = part<Contract['LedgerOpenHours']>()({
  week: list(openSpan), opened: or(list(window), []), closed: or(list(window), []),
});
const putLocation = part<Contract['LedgerPutLocation']>()({ hours: maybe(openHours) });
const stateRow = part<Contract['StateRow']>()({
  row: any, archived: maybe(part<Contract['ArchivedRecord']>()({ row: any })),
});

/** A row of the state as people read it; null when there is none. */
const rowOf = <T>(read: Read<T>): Read<T | null> => (value, path) => {
  const { row, archived } = stateRow(value, path);
  return maybe(read)(row ?? archived?.row, 'row');
};

/** Only in the state stand a site's hours. */
export const readSiteRow = rowOf(putLocation);

/** A simple or an OCPI tariff, by its hash: the one in force may have changed since. */
export const readPinnedTariff = rowOf(record({
  taxIncluded: maybe(text), minPrice: maybe(any), maxPrice: maybe(any),
  elements: list(record({
    restrictions: maybe(record({ reservation: maybe(text) })),
    components: list(record({
      type: text, priceMicros: integer, stepSize: integer, vatMicros: maybe(integer),
    })),
  })),
}));

export const readCdrRow = rowOf(part<Contract['LedgerCdr']>()({ idlePermille: maybe(integer) }));

/** The row of any table, unread. */
export const readAnyRow = rowOf(any);

/** A row of the state (spec/encoding.md), which the contract does not name. */
export const readDispute = record({
  debtor: text, creditor: text, reason: text, evidence: text, total: money, admitted: money,
  state: text, at: text, answer: maybe(text), endedAt: maybe(text), settledIn: maybe(integer),
  votes: list(record({ company: text, upholds: truth })), revoked: maybe(truth),
  undisputed: maybe(money), plausible: maybe(money), lowered: maybe(money),
});

export const readProposal = part<Contract['Proposal']>()({
  id: text, change: any, proposedBy: text, proposedAt: text, approved: truth, votesNeeded: integer,
  votes: list(text), readyNeeded: integer, ready: list(text), awaited: list(text),
  notBefore: maybe(text),
});

const payment = part<Contract['Payment']>()({
  number: maybe(integer), from: text, to: text, amount: money, state: or(text, ''),
  reference: maybe(text), kind: maybe(text),
});

const position = part<Contract['LedgerPosition']>()({ company: text, net: money });

const debt = part<Contract['Debt']>()({ from: text, to: text, amount: money });

export const readSettlement = part<Contract['Settlement']>()({
  period: text, state: or(text, ''), currencies: or(list(text), []), from: maybe(text),
  until: maybe(text), positions: or(list(position), []), payments: or(list(payment), []),
  transaction: maybe(text), debts: maybe(list(debt)), month: maybe(text), timeZone: maybe(text),
});

export const readSettlementItem = part<Contract['SettlementItem']>()({
  kind: text, id: text, from: text, to: text, amount: money, at: text, original: maybe(money),
  refunds: maybe(text),
});

const cause = part<Contract['Cause']>()({ cause: text, count: integer });

const companyDay = part<Contract['CompanyDay']>()({
  company: text, sessions: integer, energyWh: integer, chargingMs: integer,
  roamingSessions: integer, roamingEnergyWh: integer, revenue: list(money),
  roamingRevenue: list(money), tripsAsked: integer, tripsRefused: list(cause),
  tripsWaited: integer, legsRefused: list(cause), legsBroken: integer,
});

const netting = part<Contract['Netting']>()({
  owed: money, debts: integer, paid: money, payments: integer,
});

const day = part<Contract['Day']>()({
  day: text, tripsConfirmed: integer, tripsExpired: integer, tripsServed: integer,
  legsUnused: integer, netting: or(list(netting), []), companies: list(companyDay),
});

const uptime = part<Contract['Uptime']>()({
  company: text, evses: integer, offeredMs: integer, outageMs: integer, belowTarget: integer,
});

export const readStatistics = part<Contract['Statistics']>()({
  days: list(day), uptime: list(uptime), countedFrom: maybe(integer), countedSince: maybe(text),
});

const takingPart = part<Contract['TakingPart']>()({
  company: text, here: truth, since: maybe(text), blocks: integer, voted: integer,
  newestVoted: maybe(integer), newestCosigned: maybe(integer),
});

export const readConsensus = part<Contract['Consensus']>()({
  height: integer, members: list(takingPart),
  decisions: part<Contract['Decisions']>()({
    minutes: integer, count: integer, p50Ms: maybe(integer), p95Ms: maybe(integer),
    p99Ms: maybe(integer),
  }),
});

export const readEvidence = part<Contract['Evidence']>()({
  id: text, guilty: text, kind: text, height: or(integer, 0), ballot: or(integer, 0),
  votingKey: maybe(text), identityKey: maybe(text), reportedBy: or(text, ''), at: or(text, ''),
  evidence: any,
});

export type Money = Value<typeof money>;
export type Withheld = NonNullable<Value<typeof withheld>>;
export type Outcome = Value<typeof outcome>;
export type Entry = Value<typeof entry>;
export type Effect = Value<typeof effect>;
export type Network = Value<typeof readNetwork>;
export type BlockSummary = Value<typeof readBlockSummary>;
export type Transaction = Value<typeof readTransaction>;
export type Leg = Value<typeof leg>;
export type Trip = Value<typeof readTrip>;
export type Waiting = Value<typeof readWaiting>;
export type Company = Value<typeof readCompany>;
export type Conduct = Value<typeof conduct>;
export type Evse = Value<typeof evse>;
export type Tariff = Value<typeof readTariff>;
export type Cdr = Value<typeof readCdr>;
export type OpenHours = Value<typeof openHours>;
export type OpenSpan = Value<typeof openSpan>;
export type Location = Value<typeof readLocation>;
export type Position = Value<typeof position>;
export type Settlement = Value<typeof readSettlement>;
export type SettlementItem = Value<typeof readSettlementItem>;
export type Evidence = Value<typeof readEvidence>;
export type Dispute = Value<typeof readDispute>;
export type Proposal = Value<typeof readProposal>;
export type Consensus = Value<typeof readConsensus>;
export type Statistics = Value<typeof readStatistics>;

/** A page of a list; all lists have the same form. */
export interface Page<T> { items: T[]; next: string | null; treeSize: number }

export function readPage<T>(item: Read<T>): Read<Page<T>> {
  return record<Page<T>>({ items: list(item), next: maybe(text), treeSize: or(integer, 0) });
}

export function isRefused(transaction: { outcome: Pick<Outcome, 'code'> }): boolean {
  return transaction.outcome.code !== 'APPLIED';
}

/** The exact reason in the reader's language, or in English where the node has no other. */
export function reasonOf(outcome: Outcome, language: Language): string | null {
  return outcome.messages?.[language === 'en' ? 'en' : 'pt'] ?? outcome.reason;
}

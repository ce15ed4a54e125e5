// The lists of the page: how each is read and under which names its rows are remembered, so that a
// thing seen in a list can be opened while the node is away.
import type {
  BlockSummary, Cdr, Evidence, ListQuery, Page, Settlement, SettlementItem, Transaction, Trip,
  Waiting,
} from './api';
import { Limits } from './limits';
import { allLocationsKey } from './locations';
import { api } from './world';

export interface List<T> {
  key: string;
  request(before: string | null, signal?: AbortSignal): Promise<Page<T>>;
  /** The key of one row that is whole; absent where rows are only summaries. */
  readonly each?: (item: T) => string;
}

const limit = Limits.listPageSize;

export const keys = {
  block: (height: string) => `block ${height}`,
  transaction: (id: string) => `transaction ${id}`,
  trip: (id: string) => `trip ${id}`,
  settlement: (period: string) => `settlement ${period}`,
  evidence: (id: string) => `evidence ${id}`,
  receipt: (id: string) => `receipt ${id}`,
  evidences: 'evidences',
  statistics: (days: number) => `statistics ${days}`,
  checkpoint: 'checkpoint',
  companies: 'companies',
  locations: allLocationsKey,
  siteMap: 'location map',
  sites: (ids: readonly string[]) => `locations ${ids.join()}`,
  consensus: 'consensus',
  nothing: 'nothing',
  tariffs: 'tariffs',
  bill: (id: string) => `bill ${id}`,
  dispute: (id: string) => `dispute ${id}`,
  fault: (leg: string) => `fault ${leg}`,
  genesis: 'genesis',
  governance: 'governance',
  latestCdrs: 'latest cdrs',
  latestTrips: 'latest trips',
  tripSteps: (id: string) => `trip steps ${id}`,
  prices: 'prices',
  fairness: 'fairness',
  siteRow: (id: string) => `site row ${id}`,
};

export const blockList: List<BlockSummary> = {
  key: 'blocks',
  request: (before, signal) => api.blocks({ before, limit }, signal),
};

export function transactionList(
  filter: Required<Pick<ListQuery, 'kind' | 'outcome' | 'company'>>,
): List<Transaction> {
  return {
    key: `transactions ${filter.kind} ${filter.outcome} ${filter.company}`,
    request: (before, signal) => api.transactions({ before, limit, ...filter }, signal),
    each: (transaction) => keys.transaction(transaction.id),
  };
}

export const tripList: List<Trip> = {
  key: 'trips',
  request: (before, signal) => api.trips({ before, limit }, signal),
  each: (trip) => keys.trip(trip.id),
};

export type CdrFilter = Pick<ListQuery, 'disputed'>;

export const cdrList = (filter: CdrFilter): List<Cdr> => ({
  key: `cdrs ${JSON.stringify(filter)}`,
  request: (before, signal) => api.cdrs({ before, limit, ...filter }, signal),
});

export const waitingList: List<Waiting> = {
  key: 'waiting',
  request: (before, signal) => api.waiting({ before, limit }, signal),
};

export const settlementList: List<Settlement> = {
  key: 'settlements',
  request: (before, signal) => api.settlements({ before, limit }, signal),
  each: (settlement) => keys.settlement(settlement.period),
};

export const settlementItemList = (period: string): List<SettlementItem> => ({
  key: `settlement items ${period}`,
  request: (before, signal) =>
    api.settlementItems(period, { before, limit: Limits.widePageSize }, signal),
});

/** Not cut by the node, so it has no page after the first. */
export const evidenceList: List<Evidence> = {
  key: keys.evidences,
  request: (_, signal) => api.evidences(signal),
  each: (evidence) => keys.evidence(evidence.id),
};

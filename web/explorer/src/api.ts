// All requests to the node.
import { HttpError, queryOf, send, textOf, type Fetch } from '../../shared/http';
import { isOwnedId, type LocationQuery } from '../../shared/map/locationQuery';
import { Limits } from './limits';
import { isGateway } from './nodes';
import {
  readHead, readPolicy, readReceipt, type Head, type Policy, type Receipt,
} from './proofs';
import { ApiError, type Read } from './reading';
import {
  readAnyRow, readBlock, readBlockSummary, readCdr, readCdrRow, readCompany,
  readConsensus, readEvidence, readLocationPage, readNetwork, readPage, readPinnedTariff,
  readProposal, readSettlement, readSettlementItem, readSiteRow, readStatistics, readTariff,
  readTransaction, readTrip, readWaiting,
} from './records';

export { ApiError } from './reading';
export * from './records';

/** The newest cosigned head; null: the node has none yet. */
export interface Checkpoint { head: Head | null; policy: Policy | null }

/** A receipt, or when to ask again: the entry is there, and no cosigned head holds it yet. */
export type ReceiptAnswer =
  | { state: 'proven'; receipt: Receipt; policy: Policy | null }
  | { state: 'waiting'; retryMs: number };

// Requests.

export interface ListQuery {
  before?: string | null;
  limit?: number;
  kind?: string;
  outcome?: string;
  company?: string;
  disputed?: boolean;
}

/** A path with its query; empty values are left out. Each part of a path is one id. */
export function address(parts: string[], query: object = {}): string {
  return `/v1/${parts.map(encodeURIComponent).join('/')}${queryOf(query)}`;
}

const stateRow = (table: string, key: string) => address(['state'], { table, key });

/** What a reader may download, as the node serves it. */
export const paths = {
  checkpoint: '/checkpoint',
  policy: address(['network', 'policy']),
  receipt: (id: string) => address(['transactions', id, 'receipt']),
  evidence: (id: string) => address(['evidence', id]),
  statistics: (days: number) => address(['statistics'], { days }),
  statisticsCsv: (days: number) => address(['export', 'statistics.csv'], { days }),
  transactions: (form: 'csv' | 'jsonl' | 'parquet') => address(['export', `transactions.${form}`]),
};

/** A record that is true may still be another one than was asked for. */
function askedFor<T extends { id: string }>(id: string, answer: T): T {
  if (answer.id !== id) {
    throw new ApiError('shape', `asked for ${id}, answered with ${answer.id}`);
  }
  return answer;
}

function asApiError({ status, message, body }: HttpError): ApiError {
  const failure = status === 0 || isGateway(status) ? 'unreachable' : 'refused';
  return new ApiError(failure, message, status || null, textOf(body, 'title') || null);
}

export type { Fetch };

export class Api {
  constructor(private readonly fetch: Fetch = (input, init) => globalThis.fetch(input, init)) {}

  network(signal?: AbortSignal) { return this.get(address(['network']), readNetwork, signal); }

  /** Who takes part in deciding, and how long that takes, as this node sees it. */
  consensus(signal?: AbortSignal) {
    return this.get(address(['consensus']), readConsensus, signal);
  }

  /** The view brings the reader, to keep it out of the first load. */
  genesis<T>(read: Read<T>, signal?: AbortSignal) {
    return this.get(address(['network', 'genesis']), read, signal);
  }

  companies(signal?: AbortSignal) {
    return this.get(address(['companies']), readPage(readCompany), signal);
  }

  locations(query: LocationQuery, signal?: AbortSignal) {
    return this.get(address(['locations'], query), readLocationPage, signal);
  }

  /** Returns the locations with these location or EVSE ids, if they exist. */
  async locationsOf(ids: readonly string[], signal?: AbortSignal) {
    const id = ids.filter(isOwnedId).join();
    return id === '' ? [] : (await this.locations({ id }, signal)).items;
  }

  tariffs(signal?: AbortSignal, query: { id?: string; limit?: number } = {}) {
    return this.get(address(['tariffs'], query), readPage(readTariff), signal);
  }

  /** Changes of the members that wait, the oldest first. */
  proposals(signal?: AbortSignal) {
    return this.get(address(['governance', 'proposals']), readPage(readProposal), signal);
  }

  /** A row of the state as the node tells it; null when there is none. */
  row(table: string, key: string | number, signal?: AbortSignal) {
    return this.get(stateRow(table, String(key)), readAnyRow, signal);
  }

  /** Of a site; null in `hours` means day and night. */
  siteRow(site: string, signal?: AbortSignal) {
    return this.get(stateRow('location', site), readSiteRow, signal);
  }

  pinnedTariff(table: string, hash: string, signal?: AbortSignal) {
    return this.get(stateRow(table, hash), readPinnedTariff, signal);
  }

  async cdr(id: string, signal?: AbortSignal) {
    return askedFor(id, await this.get(address(['cdrs', id]), readCdr, signal));
  }

  cdrs(query: ListQuery, signal?: AbortSignal) {
    return this.get(address(['cdrs'], query), readPage(readCdr), signal);
  }

  cdrRow(id: string, signal?: AbortSignal) {
    return this.get(stateRow('cdr', id), readCdrRow, signal);
  }

  blocks(query: ListQuery, signal?: AbortSignal) {
    return this.get(address(['blocks'], query), readPage(readBlockSummary), signal);
  }

  block(height: string, signal?: AbortSignal) {
    return this.get(address(['blocks', height]), readBlock, signal);
  }

  transactions(query: ListQuery, signal?: AbortSignal) {
    return this.get(address(['transactions'], query), readPage(readTransaction), signal);
  }

  async transaction(id: string, signal?: AbortSignal) {
    return askedFor(id, await this.get(address(['transactions', id]), readTransaction, signal));
  }

  trips(query: ListQuery, signal?: AbortSignal) {
    return this.get(address(['trips'], query), readPage(readTrip), signal);
  }

  trip(id: string, signal?: AbortSignal) {
    return this.get(address(['trips', id]), readTrip, signal);
  }

  /** Trips on the waiting list, who is served first before the others. */
  waiting(query: ListQuery, signal?: AbortSignal) {
    return this.get(address(['waiting'], query), readPage(readWaiting), signal);
  }

  settlements(query: ListQuery, signal?: AbortSignal) {
    return this.get(address(['settlements'], query), readPage(readSettlement), signal);
  }

  settlement(period: string, signal?: AbortSignal) {
    return this.get(address(['settlements', period]), readSettlement, signal);
  }

  settlementItems(period: string, query: ListQuery, signal?: AbortSignal) {
    const path = address(['settlements', period, 'items'], query);
    return this.get(path, readPage(readSettlementItem), signal);
  }

  /** Numbers of the last days, today included. */
  statistics(days: number, signal?: AbortSignal) {
    return this.get(address(['statistics'], { days }), readStatistics, signal);
  }

  evidences(signal?: AbortSignal) {
    return this.get(address(['evidence']), readPage(readEvidence), signal);
  }

  evidence(id: string, signal?: AbortSignal) {
    return this.get(address(['evidence', id]), readEvidence, signal);
  }

  /** The newest cosigned head and the policy beside it. */
  async checkpoint(signal?: AbortSignal): Promise<Checkpoint> {
    const [head, policy] = await Promise.all([
      this.log(paths.checkpoint, readHead, signal).catch((cause: unknown) => {
        // Before the first cosigned head there is none, and that is no failure.
        if (cause instanceof ApiError && cause.status === 503) {
          return null;
        }
        throw cause;
      }),
      this.policy(signal),
    ]);
    return { head, policy };
  }

  async receipt(id: string, signal?: AbortSignal): Promise<ReceiptAnswer> {
    const url = paths.receipt(id);
    const response = await this.request(url, '*/*', signal);
    if (response.status === 202) {
      const seconds = Number(response.headers.get('retry-after') ?? 0);
      const retryMs = Math.min(
        Math.max(seconds * 1000 || 0, Limits.proofRetryMs),
        Limits.proofRetryLongestMs,
      );
      return { state: 'waiting', retryMs };
    }
    const receipt = await this.text(url, response, readReceipt, signal);
    return { state: 'proven', receipt, policy: await this.policy(signal) };
  }

  /** A policy that is not there, or that this page cannot read, leaves only the count unsaid. */
  private async policy(signal?: AbortSignal): Promise<Policy | null> {
    try {
      return await this.log(paths.policy, readPolicy, signal);
    } catch (cause) {
      if (cause instanceof ApiError && cause.failure !== 'unreachable') {
        return null;
      }
      throw cause;
    }
  }

  private async log<T>(
    url: string, read: (text: string) => T, signal?: AbortSignal,
  ): Promise<T> {
    return this.text(url, await this.request(url, 'text/plain', signal), read, signal);
  }

  private async text<T>(
    url: string, response: Response, read: (text: string) => T, signal?: AbortSignal,
  ): Promise<T> {
    let body: string;
    try {
      body = await response.text();
    } catch (cause) {
      signal?.throwIfAborted();
      throw new ApiError('unreachable', String(cause));
    }
    try {
      return read(body);
    } catch (cause) {
      const why = cause instanceof Error ? cause.message : String(cause);
      throw new ApiError('shape', `${url}: ${why}`);
    }
  }

  private async get<T>(url: string, read: Read<T>, signal?: AbortSignal): Promise<T> {
    const response = await this.request(url, 'application/json', signal);
    let body: unknown;
    try {
      body = await response.json();
    } catch (cause) {
      signal?.throwIfAborted();
      throw cause instanceof SyntaxError
        ? new ApiError('shape', `${url} is not JSON`)
        : new ApiError('unreachable', String(cause));
    }
    return read(body, '');
  }

  private async request(url: string, accept: string, signal?: AbortSignal): Promise<Response> {
    try {
      return await send(
        url, { accept, signal, fetch: this.fetch, timeoutMs: Limits.requestTimeoutMs });
    } catch (cause) {
      throw cause instanceof HttpError ? asApiError(cause) : cause;
    }
  }
}

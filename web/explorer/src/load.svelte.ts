// Reading from the node into components. What was read once is remembered, so that every view that
// has been open stays readable while the node is away.
import { get } from 'svelte/store';
import { ApiError, type Company, type Page } from './api';
import { Limits } from './limits';
import {
  blockList,
  evidenceList,
  keys,
  settlementList,
  transactionList,
  tripList,
  type List,
} from './lists';
import { haveManyLocations } from './locations';
import { recall, remember } from './memory';
import { afterChecks } from './trust';
import { api, live, names, nodes } from './world';

function rememberRows<T>(list: List<T>, rows: readonly T[]): void {
  const each = list.each;
  if (each !== undefined) {
    rows.forEach((row) => remember(each(row), row));
  }
}

let namesAgain: ReturnType<typeof setTimeout> | undefined;

/**
 * The list that names companies, for every sentence of the page. What came too late is
 * asked for again here, for nothing else would.
 */
export async function readNames(): Promise<void> {
  clearTimeout(namesAgain);
  try {
    await learnNames();
  } catch {
    namesAgain = setTimeout(() => void readNames(), Limits.retryLongestMs);
  }
}

let companiesComing: Promise<Page<Company>> | undefined;

/** Several parts of a page need the companies at once, so they share one request. */
export function readCompanies(): Promise<Page<Company>> {
  return companiesComing ??= api.companies().then((page) => {
    remember(keys.companies, page);
    return page;
  }).finally(() => (companiesComing = undefined));
}

async function learnNames(): Promise<void> {
  const companies = await readCompanies();
  names.renew(companies.items);
  const { network } = get(live);
  if (network !== null) {
    nodes.know(network, companies.items);
  }
}

/** Whether the network has too many locations to load them all. */
export async function isNetworkLarge(): Promise<boolean> {
  const { items } = recall(keys.companies)?.data as Page<Company> | undefined ?? await readCompanies();
  return haveManyLocations(items);
}

/** Reads all tariffs. Of a large network it reads only the first page, and `next` is set. */
export const readTariffs = async (signal?: AbortSignal) =>
  api.tariffs(signal, await isNetworkLarge() ? { limit: Limits.tariffsMax } : {});

/** Reads the first page of every section, so that each can be opened once the node is away. */
export async function readAhead(): Promise<void> {
  const list = async <T>(each: List<T>) => {
    await afterChecks();
    const page = await each.request(null);
    rememberRows(each, page.items);
    remember(each.key, page);
  };
  const sites = async () => {
    await afterChecks();
    if (!await isNetworkLarge()) {
      const page = await api.locations({});
      remember(keys.locations, page);
      remember(keys.siteMap, page);
    }
  };
  await Promise.allSettled([
    sites(),
    list(blockList),
    list(transactionList({ kind: '', outcome: '', company: '' })),
    list(tripList),
    list(settlementList),
    list(evidenceList),
    readNames(),
  ]);
}

export interface Loaded<T> {
  readonly data: T | null;
  readonly error: ApiError | null;
  readonly loading: boolean;
  /** Wall time of `data`. */
  readonly atMs: number;
  readonly again: () => void;
}

interface Options {
  /** Read again when the chain grows. */
  follow?: boolean;
  /** Read again after so long, in ms: for what changes without a block. */
  everyMs?: number;
  /** Read again at most so often, in ms; default: Limits.refreshEveryMs. */
  restMs?: number;
}

/** How a reading goes on, for who begins the next one. */
interface Pace {
  /** A reading that has not ended is waited for: else a slow one would never end. */
  busy: () => boolean;
  /** Between the beginnings of two readings. */
  restMs: () => number;
  everyMs: number | undefined;
}

function asApiError(cause: unknown): ApiError {
  return cause instanceof ApiError ? cause : new ApiError('shape', String(cause));
}

/** Reads on mount, when the key changes, when the node comes back and, if asked, with the chain. */
function follow(
  key: () => string, chases: () => boolean, read: (key: string) => void, pace: Pace,
): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let lastMs = 0;
  let seen = '';
  const now = (name: string) => {
    lastMs = Date.now();
    read(name);
  };
  $effect(() => {
    const name = key();
    now(name);
    const tip = () => {
      const { blocks, connections } = get(live);
      return `${connections} ${chases() ? (blocks[0]?.height ?? 0) : ''}`;
    };
    const soon = () => {
      clearTimeout(timer);
      const waitMs = Math.max(pace.busy() ? Limits.refreshEveryMs : 0,
        lastMs + pace.restMs() - Date.now());
      timer = setTimeout(() => (pace.busy() ? soon() : now(name)), waitMs);
    };
    seen = tip();
    const stop = live.subscribe(() => {
      if (tip() !== seen) {
        seen = tip();
        soon();
      }
    });
    const beat = pace.everyMs === undefined ? undefined : setInterval(soon, pace.everyMs);
    return () => {
      stop();
      clearInterval(beat);
      clearTimeout(timer);
    };
  });
}

/** One thing by its key. */
export function load<T>(
  key: () => string,
  request: (signal: AbortSignal) => Promise<T>,
  options: Options = {},
): Loaded<T> {
  let data = $state.raw<T | null>(null);
  let error = $state.raw<ApiError | null>(null);
  let loading = $state(true);
  let atMs = $state(0);
  let current = '';
  let missing = false;
  let tookMs = 0;
  let abort = new AbortController();

  const read = async (name: string) => {
    abort.abort();
    const mine = (abort = new AbortController());
    const beganMs = Date.now();
    if (name !== current) {
      current = name;
      const kept = recall(name);
      data = (kept?.data as T | undefined) ?? null;
      atMs = kept?.atMs ?? 0;
      error = null;
    }
    loading = true;
    try {
      const fresh = await request(mine.signal);
      if (!mine.signal.aborted) {
        remember(name, fresh);
        data = fresh;
        atMs = Date.now();
        tookMs = atMs - beganMs;
        error = null;
        missing = false;
      }
    } catch (cause) {
      if (!mine.signal.aborted) {
        error = asApiError(cause);
        missing = error.status === 404;
      }
    } finally {
      if (!mine.signal.aborted) {
        loading = false;
      }
    }
  };

  // What is not on the ledger yet may be with the next block.
  const chases = () => options.follow === true || missing;
  follow(key, chases, (name) => void read(name), {
    busy: () => loading,
    restMs: () =>
      Math.max(options.restMs ?? Limits.refreshEveryMs, tookMs * Limits.restTimes),
    everyMs: options.everyMs,
  });
  $effect(() => () => abort.abort());
  return {
    get data() {
      return data;
    },
    get error() {
      return error;
    },
    get loading() {
      return loading;
    },
    get atMs() {
      return atMs;
    },
    again: () => void read(current),
  };
}

export interface LoadedList<T> extends Loaded<T[]> {
  readonly hasMore: boolean;
  readonly full: boolean;
  /** Whether only the first page is shown; it alone is kept fresh. */
  readonly atTop: boolean;
  readonly more: () => void;
  readonly top: () => void;
}

/** A list page by page. While only the first page is shown it follows the chain. */
export function loadList<T>(list: () => List<T>): LoadedList<T> {
  const key = () => list().key;
  let older = $state.raw<T[]>([]);
  let next = $state.raw<string | null>(null);
  let pages = $state(1);
  let error = $state.raw<ApiError | null>(null);
  let loadingMore = $state(false);
  let abort = new AbortController();
  let shown = $state.raw<Page<T> | null>(null);
  let shownKey = '';

  const first = load<Page<T>>(
    key,
    async (signal) => {
      const asked = list();
      const page = await asked.request(null, signal);
      rememberRows(asked, page.items);
      return page;
    },
    { follow: true },
  );

  const reset = () => {
    abort.abort();
    older = [];
    pages = 1;
    error = null;
    loadingMore = false;
  };

  $effect(() => {
    const name = key();
    const page = first.data;
    if (name !== shownKey) {
      shownKey = name;
      reset();
      shown = page;
      next = page?.next ?? null;
    } else if (pages === 1 && !loadingMore) {
      // Older pages hang on the first one's cursor, so it stands still while they are shown.
      shown = page;
      next = page?.next ?? null;
    }
  });
  $effect(() => () => abort.abort());

  const more = async () => {
    if (next === null || loadingMore) {
      return;
    }
    const mine = (abort = new AbortController());
    loadingMore = true;
    try {
      const asked = list();
      const page = await asked.request(next, mine.signal);
      if (!mine.signal.aborted) {
        rememberRows(asked, page.items);
        older = [...older, ...page.items];
        next = page.next;
        pages++;
        error = null;
      }
    } catch (cause) {
      if (!mine.signal.aborted) {
        error = asApiError(cause);
      }
    } finally {
      if (!mine.signal.aborted) {
        loadingMore = false;
      }
    }
  };

  const rows = $derived(shown === null ? null : [...shown.items, ...older]);
  return {
    get data() {
      return rows;
    },
    get error() {
      return error ?? first.error;
    },
    get loading() {
      return first.loading || loadingMore;
    },
    get atMs() {
      return first.atMs;
    },
    get hasMore() {
      return next !== null && (rows?.length ?? 0) < Limits.listRowsMax;
    },
    get full() {
      return (rows?.length ?? 0) >= Limits.listRowsMax;
    },
    get atTop() {
      return pages === 1;
    },
    more: () => void more(),
    top: () => {
      reset();
      shown = first.data;
      next = first.data?.next ?? null;
      first.again();
    },
    again: () => (error === null ? first.again() : void more()),
  };
}

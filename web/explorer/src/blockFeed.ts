// The newest blocks with their headlines. The event stream carries only summaries, so each block's
// entries take a request. The feed advances in rounds, and skips blocks that a round has overtaken.
import { readable, type Readable } from 'svelte/store';
import type { BlockSummary, Entry } from './api';
import { Limits } from './limits';
import { headlineOf, type Headline } from './sentences/headline';

export interface FeedItem {
  block: BlockSummary;
  /** Null if the block is empty, too large to load, or not loaded yet. */
  headline: Headline | null;
}

type ReadLog = (height: number, signal: AbortSignal) => Promise<readonly Entry[]>;

/** Follows the first `count` blocks of `source`, with at most `count` requests in each round. */
export function blockFeed(
  source: Readable<{ blocks: readonly BlockSummary[] }>, count: number, readLog: ReadLog,
): Readable<readonly FeedItem[]> {
  return readable<readonly FeedItem[]>([], (set) => {
    const abort = new AbortController();
    let newest: readonly BlockSummary[] = [];
    /** The displayed blocks that need no further request. */
    let loaded: readonly FeedItem[] = [];
    let isEmpty = true;
    let isBusy = false;
    let timer: ReturnType<typeof setTimeout> | undefined;

    const find = ({ digest }: BlockSummary) => loaded.find(({ block }) => block.digest === digest);

    function show(blocks: readonly BlockSummary[]): void {
      isEmpty = blocks.length === 0;
      set(blocks.map((block) => find(block) ?? { block, headline: null }));
    }

    async function load(block: BlockSummary): Promise<FeedItem> {
      // The header is always one of the entries.
      if (block.entries === 1 || block.entries > Limits.headlineEntriesMax) {
        return { block, headline: null };
      }
      return find(block)
        ?? { block, headline: headlineOf(await readLog(block.height, abort.signal)) };
    }

    async function advance(): Promise<void> {
      const blocks = newest;
      if (isBusy || (blocks.length === 0 ? isEmpty : blocks.every(find))) {
        return;
      }
      isBusy = true;
      if (isEmpty) {
        show(blocks);
      }
      const results = await Promise.allSettled(blocks.map(load));
      if (abort.signal.aborted) {
        return;
      }
      loaded = results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
      show(blocks);
      timer = setTimeout(() => {
        isBusy = false;
        void advance();
      }, loaded.length === blocks.length ? Limits.feedEveryMs : Limits.feedRetryMs);
    }

    const unsubscribe = source.subscribe(({ blocks }) => {
      newest = blocks.slice(0, count);
      void advance();
    });
    return () => {
      unsubscribe();
      abort.abort();
      clearTimeout(timer);
    };
  });
}

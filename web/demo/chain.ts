// The links of the chain that the page draws: blocks with news, and runs of routine blocks.
import type { Entry } from '../explorer/src/api';
import type { FeedItem } from '../explorer/src/blockFeed';
import { kindsOf } from '../explorer/src/sentences/headline';

/** Meter readings, offers, clock votes and the steps between these events are routine. */
const news = new Set([
  'EquivocationProven', 'MembersChanged', 'OutageRecorded', 'PeriodClosed', 'PaymentConfirmed',
  'TripConfirmed', 'TripRefused', 'TripWaits', 'TripExpired', 'LegBroken', 'LegMoved', 'CdrIssued',
  'DisputeCdr', 'DisputeEnded',
]);

export const isNews = (entry: Entry): boolean => kindsOf(entry).some((kind) => news.has(kind));

/** One block with a headline, or consecutive blocks without one. */
export interface Link {
  newest: FeedItem;
  oldest: FeedItem;
}

/** Folds each run of blocks that have no headline into one link. Both lists are newest first. */
export function fold(items: readonly FeedItem[]): Link[] {
  const links: Link[] = [];
  for (const item of items) {
    const last = links.at(-1);
    if (last?.oldest.headline === null && item.headline === null) {
      last.oldest = item;
    } else {
      links.push({ newest: item, oldest: item });
    }
  }
  return links;
}

// The state that all views share: the node, the live blocks, the address and the ledger clock.
import { derived, get } from 'svelte/store';
import { isLocked } from './access';
import { Api } from './api';
import { ledgerNow, visible } from '../../shared/format';
import { language, wallMs, zone } from '../../shared/reader';
import { address } from '../../shared/router';
import type { Reader } from './sentences/telling';
import { LiveBlocks, type Stream } from './live';
import { NameStore } from './names';
import { Nodes } from './nodes';
import { recallNodes, rememberNodes } from './visits';
import { routeOf } from './route';

export { t } from './i18n/translate';
export { during, language, utc, wallMs, when } from '../../shared/reader';

export const nodes = new Nodes({
  fetch: (input, init) => fetch(input, init),
  location,
  height: () => get(live).blocks[0]?.height ?? 0,
  after: (delayMs, run) => void setTimeout(run, delayMs),
  recall: recallNodes,
  remember: rememberNodes,
});

export const api = new Api(nodes.fetch);

export const live: LiveBlocks = new LiveBlocks({
  network: () => api.network(),
  blocks: (query) => api.blocks(query),
  open: (url) => new EventSource(nodes.address(url)) as unknown as Stream,
  nowMs: () => Date.now(),
  after: (delayMs, run) => {
    const id = setTimeout(run, delayMs);
    return () => clearTimeout(id);
  },
});

/** The stream follows to the node that everything else is read from. */
let from = get(nodes).from;
nodes.subscribe((reading) => {
  if (reading.from !== from) {
    from = reading.from;
    live.reopen();
  }
});

/** Whether the node withholds entries and state proofs from this browser. */
export const locked = derived(live, ($live) => isLocked($live.network));

/** Names of companies, sites and EVSEs, as far as they were read. */
export const names = new NameStore((ids) => api.locationsOf(ids));

/** What people call a company, a site or an EVSE; its id as long as that is not known. */
export const nameOf = derived(names, ($names) => (id: string) => visible($names.get(id) ?? id));

/** For whom sentences are made. */
export const reader = derived(
  [language, names, zone],
  ([$language, $names, $zone]): Reader => ({ language: $language, names: $names, zone: $zone }),
);

export const route = derived(address, routeOf);

/** Ledger time in ms: relative times are said against it. */
export const ledgerMs = derived([live, wallMs], ([$live, $wallMs]) =>
  $live.network === null
    ? $wallMs
    : ledgerNow($live.network.clock, $live.networkAtMs, Math.max($wallMs, $live.networkAtMs)),
);

/** The start of the ledger's current day in UTC, in ms. */
export const today = derived(ledgerMs, (ms) => new Date(ms).setUTCHours(0, 0, 0, 0));

// Loads the locations of a map. A small network is loaded whole, and is filtered here. For a
// large one, the node applies the filters and returns the locations nearest to the map's center.
import { restOf, viewQuery, type LocationQuery, type View } from '../../shared/map/locationQuery';
import { Limits } from './limits';
import { isNetworkLarge, load } from './load.svelte';
import { withoutHidden, type Wish } from './sites';
import { api } from './world';

export function loadSiteMap(key: string, wish: () => Wish) {
  let view = $state.raw<View>();
  let isLarge = $state(false);
  const query = $derived.by(() => {
    const { text, company, plug, kw } = wish();
    return JSON.stringify(!isLarge ? {} : {
      ...viewQuery(view), text: text.trim(), company, standard: plug,
      minPowerW: Math.round(kw * 1000) || undefined,
      // Without a view, the response only serves to position the map.
      limit: view ? Limits.sitesLoaded : Limits.sitesShown,
    } satisfies LocationQuery);
  });
  let requested = '{}';
  let answered = $state('');

  // The key stays the same, so the map keeps its locations until the next ones arrive.
  const loaded = load(() => key, async (signal) => {
    isLarge = await isNetworkLarge();
    const asked = (requested = query);
    const page = await api.locations(JSON.parse(asked) as LocationQuery, signal);
    answered = asked;
    return { ...page, items: withoutHidden(page.items) };
  }, { follow: true, everyMs: Limits.beatMs, restMs: Limits.sitesEveryMs });
  const rest = $derived(loaded.data ? restOf(loaded.data) : undefined);

  $effect(() => {
    const wanted = query;
    const timer = setTimeout(() => wanted === requested || loaded.again(), Limits.settleMs);
    return () => clearTimeout(timer);
  });

  return {
    loaded,
    get rest() { return rest; },
    get isLarge() { return isLarge || rest !== undefined; },
    /** Whether the locations are those of an earlier view or filter. */
    get isOutdated() { return answered !== query && loaded.error === null; },
    moved: (to: View) => void (view = to),
  };
}

import type { LocationQuery } from '../../shared/map/locationQuery';
import { resource } from '../../shared/resource.svelte';
import { network } from '../network.svelte';
import { ChargeLimits } from './limits';

/**
 * Loads the locations that a component shows, unless the device has the whole network. Without a
 * result, the component shows the stored copy.
 */
export function lookUp(query: () => LocationQuery | undefined) {
  const key = $derived(JSON.stringify((network.isPartial ? query() : undefined) ?? null));
  let isFirst = true;
  const loaded = resource(async (signal) => {
    const asked = { key, query: JSON.parse(key) as LocationQuery | null };
    if (!asked.query) {
      return undefined;
    }
    await new Promise((resolve) => setTimeout(resolve, isFirst ? 0 : ChargeLimits.settleMs));
    isFirst = false;
    return { key: asked.key, query: asked.query, ...await network.find(asked.query, signal) };
  });

  $effect(() => {
    const retry = () => loaded.error !== null && !document.hidden && loaded.refresh();
    const timer = setInterval(retry, ChargeLimits.catalogRetryMs);
    return () => clearInterval(timer);
  });

  return {
    get found() { return loaded.error === null ? loaded.data : undefined; },
    get error() { return loaded.error; },
    get isLoading() { return key !== 'null' && loaded.error === null && loaded.data?.key !== key; },
    refresh: loaded.refresh,
  };
}

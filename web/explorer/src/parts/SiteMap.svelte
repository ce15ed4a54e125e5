<script lang="ts">
  // Locations on a map that fills its parent.
  import type { Rest, View } from '../../../shared/map/locationQuery';
  import { go, link } from '../../../shared/router';
  import { statusName } from '../../../shared/station';
  import { signs, type SiteNow } from '../sites';
  import { language, t } from '../world';
  import MapFrame from './MapFrame.svelte';

  interface Props {
    sites: readonly SiteNow[];
    /** The locations that are not loaded. */
    rest?: Rest | undefined;
    moved?: ((view: View) => void) | undefined;
  }
  const { sites, rest, moved }: Props = $props();

  const points = $derived(sites.flatMap(({ id, at, name, state }) =>
    at ? [{ id, at, name: `${name}: ${statusName(state, $language)}`, ...signs[state] }] : []));
  const available = $derived(
    new Set(sites.flatMap((site) => (site.state === 'AVAILABLE' ? [site.id] : []))),
  );
  const groupOf = $derived((ids: string[]) => {
    const free = ids.filter((id) => available.has(id)).length;
    return {
      name: $t('stations.group', { free, n: ids.length }),
      tone: free > 0 ? ('accent' as const) : ('calm' as const),
      hollow: free === 0,
    };
  });
</script>

<MapFrame
  points={[...points, ...rest?.points ?? []]}
  extent={rest?.extent}
  {moved}
  {groupOf}
  gather
  label={$t('stations.map')}
  choose={(id: string) => go(link(['sites', id]))}
/>

<script lang="ts">
  // Credits the data that the map shows, as its licenses require.
  import type { Sources } from './background';
  import { t } from './map.texts';

  const { sources }: { sources: Sources | undefined } = $props();

  const isProtomaps = $derived(sources?.archive !== undefined && !sources.attribution);
  const links = $derived([
    ...(sources?.hasOsmRoads || isProtomaps
      ? [[$t('osm'), 'https://www.openstreetmap.org/copyright']] : []),
    ...(isProtomaps ? [['Protomaps', 'https://protomaps.com']] : []),
    ['GeoNames', 'https://www.geonames.org'],
    ['Natural Earth', 'https://www.naturalearthdata.com'],
  ]);
</script>

<div>
  {#if sources?.attribution}<span>{sources.attribution}</span>{/if}
  {#each links as [name, href] (href)}<a {href} target="_blank" rel="noreferrer">{name}</a>{/each}
</div>

<style>
  div {
    position: absolute;
    right: 0;
    bottom: 0;
    display: flex;
    flex-wrap: wrap;
    justify-content: end;
    column-gap: 0.8em;
    max-width: calc(100% - 96px);
    padding: 1px 8px;
    border-top-left-radius: 6px;
    background: var(--card);
    line-height: 1.35;
    color: var(--soft);
    font-size: 10px;
  }

  a {
    color: inherit;
  }
</style>

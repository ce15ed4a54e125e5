<script lang="ts">
  import type { MapGroup, MapPoint } from '../../../shared/map/things';
  import { go } from '../../../shared/router';
  import Lazy from '../../../shared/ui/Lazy.svelte';
  import { locationLink, toneOf, type LocationRow } from './status';
  import { statusText } from './status.texts';
  import { t } from './texts';

  const { rows }: { rows: readonly LocationRow[] } = $props();

  const script = () => import('../../../shared/map/Map.svelte');

  const points = $derived(rows.map((row): MapPoint => {
    const { id, name, problem, available, evses } = row;
    const at = { latitude: row.latitudeE6 / 1e6, longitude: row.longitudeE6 / 1e6 };
    if (problem !== null) {
      const tone = toneOf(problem.status) === 'bad' ? 'bad' : 'wait';
      return { id, at, name: `${name}: ${$statusText(problem.status)}`, mark: '!', tone };
    }
    const free = $t('availableOf', { n: available, all: evses.length });
    const tone = evses.length === 0 ? 'faint' : 'accent';
    return { id, at, name: `${name}: ${free}`, mark: String(available), tone };
  }));
  const tones = $derived(new Map(points.map(({ id, tone }) => [id, tone])));

  /** A cluster takes the worst tone of its locations, so that it hides no problem. */
  function groupOf(ids: string[]): MapGroup {
    const bad = ids.map((id) => tones.get(id)).filter((tone) => tone === 'bad' || tone === 'wait');
    return {
      name: $t('map.group', { n: ids.length, bad: bad.length }),
      tone: bad.includes('bad') ? 'bad' : bad[0] ?? 'accent',
      hollow: bad.length > 0,
    };
  }
</script>

<div class="map">
  <Lazy {script}>
    {#snippet children(View)}
      <View {points} {groupOf} gather label={$t('map')} choose={(id) => go(locationLink(id))} />
    {/snippet}
  </Lazy>
</div>

<style>
  .map {
    height: clamp(220px, 36vh, 360px);
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    isolation: isolate;
  }
</style>

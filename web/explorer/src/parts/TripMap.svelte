<script lang="ts">
  // A trip's stops, joined by straight lines. The ledger holds no route, origin or destination.
  import { visible } from '../../../shared/format';
  import type { MapPoint, Tone } from '../../../shared/map/things';
  import { go, link } from '../../../shared/router';
  import type { Leg, Location } from '../api';
  import { stateName } from '../i18n/translate';
  import { positionOf } from '../sites';
  import { language, t } from '../world';
  import MapFrame from './MapFrame.svelte';

  const { legs, locations }: { legs: readonly Leg[]; locations: readonly Location[] } = $props();

  const tones: Record<string, Tone> = {
    HELD: 'wait', ACCEPTED: 'wait', WAITING: 'wait', BROKEN: 'bad', UNUSED: 'bad',
    RELEASED: 'calm', CANCELED: 'calm', REPLACED: 'calm',
  };
  const points = $derived(legs.flatMap(({ number, location, state }): MapPoint[] => {
    const site = locations.find(({ id }) => id === location);
    const at = site && positionOf(site);
    return at ? [{
      id: String(number),
      at,
      mark: String(number),
      name: `${$t('trip.leg', { number })}, ${visible(site.name)}: ${stateName($language, state)}`,
      tone: tones[state] ?? 'accent',
    }] : [];
  }));

  function choose(id: string) {
    go(link(['sites', legs.find(({ number }) => String(number) === id)?.location ?? '']));
  }
</script>

{#if points.length > 0}
  <div>
    <MapFrame
      {points}
      lines={points.length > 1 ? [{ id: 'stops', points: points.map(({ at }) => at) }] : []}
      label={$t('trip.map')}
      {choose}
    />
  </div>
{/if}

<style>
  div {
    position: relative;
    min-height: 20rem;
  }

  div > :global(div) {
    position: absolute;
    inset: 0;
  }
</style>

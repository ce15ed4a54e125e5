<script lang="ts">
  import { untrack } from 'svelte';
  import Company from '../explorer/src/parts/Company.svelte';
  import { nameOf } from '../explorer/src/world';
  import type { Bounds } from '../shared/map/geo';
  import MapView from '../shared/map/Map.svelte';
  import Pin from '../shared/map/Pin.svelte';
  import type { MapLine } from '../shared/map/things';
  import { track } from '../shared/track';
  import CarPin from './CarPin.svelte';
  import ChargerSign, { type Status } from './ChargerSign.svelte';
  import { t } from './demo.texts';
  import type { Car, Town } from './state';

  interface Props {
    towns: Town[];
    cars: Car[];
    visitorTown: string | null;
    clock: string;
  }
  const { towns, cars, visitorTown, clock }: Props = $props();

  /** From Salvador to Recife. */
  const region: Bounds = { south: -12.8, west: -38.8, north: -8.3, east: -34.0 };
  const legend = ['RESERVED', 'CHARGING', 'OUTOFORDER', 'UNKNOWN'] as const;
  const similar: Partial<Record<string, Status>> = {
    AVAILABLE: 'AVAILABLE', BLOCKED: 'CHARGING', INOPERATIVE: 'OUTOFORDER',
  };

  const shownAs = (status: string): Status =>
    legend.find((each) => each === status) ?? similar[status] ?? 'UNKNOWN';

  const describe = ({ name, chargers }: Town): string => [name, ...chargers.map(
    ({ company, status }) => `${$nameOf(company)}: ${$t(`status.${shownAs(status)}`)}`)].join('\n');

  const owners = $derived(new Set(towns.flatMap(({ chargers }) => chargers.map((each) => each.company))));

  // The routes are drawn again only when a trip begins, and not for each new position.
  const trips = $derived(cars.map(({ trip }) => trip).join());
  const lines = $derived.by((): MapLine[] => {
    track(trips);
    return untrack(() => cars.map(({ trip, route }) => ({ id: trip, points: route, tone: 'calm' })));
  });
</script>

<div class="card">
  <div class="map">
    <MapView {lines} extent={region} label={$t('map')}>
      {#snippet overlay(map)}
        {#each towns as town (town.name)}
          <Pin {map} at={town.at} layer={town.name === visitorTown ? 2 : 0}>
            <span class="town" role="img" aria-label={describe(town)} title={describe(town)}>
              {#each town.chargers as { company, status }, i (i)}
                <ChargerSign {company} status={shownAs(status)} />
              {/each}
              {#if town.name === visitorTown}<strong>{$t('you')}</strong>{/if}
            </span>
          </Pin>
        {/each}
        {#each cars as car (car.driver)}<CarPin {map} {car} />{/each}
      {/snippet}
    </MapView>
    <p class="clock" role="timer">{clock}</p>
  </div>
  <div class="legend soft">
    <p>{$t('legend.available')} {#each owners as id (id)}<Company {id} />{/each}</p>
    <p>
      {#each legend as status (status)}
        <span><ChargerSign company="" {status} />{$t(`status.${status}`)}</span>
      {/each}
    </p>
  </div>
</div>

<style>
  .card {
    display: grid;
    grid-template-rows: 1fr auto;
    padding: 0;
    overflow: hidden;
  }

  .map {
    position: relative;
    min-height: 33rem;
  }

  .map :global(.tomada-map .route) {
    stroke-width: 2.5;
  }

  .map :global(.tomada-map .route-edge) {
    stroke-width: 5;
  }

  .clock {
    position: absolute;
    top: 10px;
    left: 10px;
    padding: 0.2rem 0.6rem;
    border: 1px solid var(--line);
    border-radius: 8px;
    background: var(--card);
    font-size: 0.8rem;
    font-variant-numeric: tabular-nums;
  }

  .town {
    display: flex;
    align-items: center;
    padding: 1px 2px;
    border-radius: 0 8px 8px;
    background: var(--card);
    box-shadow: 0 1px 3px rgb(0 0 0 / 40%);
    font: 11px/13px var(--sans);
    transform: translate(50%, 50%);
  }

  .town strong {
    padding: 0 3px;
  }

  .legend p,
  .legend span {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.2rem;
  }

  .legend p {
    column-gap: 0.8rem;
  }

  .legend {
    padding: 0.45rem 0.8rem;
    font-size: 0.78rem;
  }
</style>

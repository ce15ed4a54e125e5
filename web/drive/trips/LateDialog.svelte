<script lang="ts">
  import { untrack } from 'svelte';
  import { hour } from '../../shared/zones';
  import { driver } from '../driver.svelte';
  import { t } from './change.texts';
  import ChangeDialog from './ChangeDialog.svelte';
  import { duration } from './format';
  import { arrivalsAt, expectedMs } from './late';
  import type { Journey, ShownStop } from './model';
  import { spotOf, zoneOf } from './places';
  import { t as tripText } from './trips.texts';

  const { journey, movable, close }: { journey: Journey; movable: ShownStop[]; close: () => void } =
    $props();

  // The choices must not change under the driver's finger.
  const stops = untrack(() => movable);
  const [first] = stops;
  const arrivals = first ? arrivalsAt(first, driver.now(Date.now())) : [];

  let arrival = $state(arrivals[0] ?? '');
  const wish = $derived({ delay: { stops, arrival } });
</script>

<ChangeDialog {journey} title={$tripText('late')} {wish} {close}>
  {#if first}
    <label class="field">
      <span>{$t('late.arrival', { place: spotOf(first).name })}</span>
      <select bind:value={arrival}>
        {#each arrivals as each (each)}
          <option value={each}>
            {$hour(each, zoneOf(first))} (+{duration(Date.parse(each) - expectedMs(first))})
          </option>
        {/each}
      </select>
    </label>
  {/if}
</ChangeDialog>

<script lang="ts">
  // Reservations that are about to be canceled, with their fees.
  import { wallMs } from '../../shared/reader';
  import { driver } from '../driver.svelte';
  import { cancellationText, period } from './format';
  import type { ShownStop } from './model';
  import { spotOf, zoneOf } from './places';
  import { t } from './trips.texts';

  const { stops, isReplaced = false }: { stops: ShownStop[]; isReplaced?: boolean } = $props();

  const held = $derived(stops.filter((each) => each.state === 'CONFIRMED'));
</script>

{#if held.length > 0}
  <div class={{ note: isReplaced, small: isReplaced }}>
    {#if isReplaced}<p>{$t('replace.old', { n: held.length })}</p>{/if}
    <ul class="rows">
      {#each held as stop (stop.leg)}
        <li>
          <strong>{spotOf(stop).name}</strong>
          <p>{$period(stop.window, zoneOf(stop))}</p>
          <p>{$cancellationText(stop.costs?.notCome, stop.costs?.freeUntil, driver.now($wallMs), zoneOf(stop))}</p>
        </li>
      {/each}
    </ul>
  </div>
{/if}

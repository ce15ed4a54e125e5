<script lang="ts">
  import { sumsOf, money, visible } from '../../shared/format';
  import { during, language } from '../../shared/reader';
  import { driver } from '../driver.svelte';
  import { stateKey, t } from '../i18n/translate';
  import { network } from '../network.svelte';
  import { map } from '../scene.svelte';
  import { isLive, isOpen, stopsOf } from '../trips';

  const shown = $derived(driver.trips.filter((each) => !each.within));
  const title = (stops: { evse: string; location?: string }[]) =>
    stops.map((each) => visible(network.nameOf(each.evse, each.location))).join(' → ');

  $effect(() => {
    map.scene = null;
  });
</script>

<div class="stack">
  <h1 tabindex="-1">{$t('trips.title')}</h1>
  {#if shown.length === 0}
    <p>{$t('trips.none')}</p>
    <p><a href="#/">{$t('trips.plan')}</a></p>
  {:else}
    <ul class="rows">
      {#each shown as trip (trip.id)}
        {@const stops = stopsOf(trip, driver.trips)}
        {@const paid = sumsOf(stops.flatMap((each) => each.price ?? []))}
        {@const goesOn = stops.some(isOpen)}
        {@const state = goesOn && !isLive(trip) ? 'CONFIRMED' : trip.state}
        <li>
          <a href="#/trips/{trip.id}"><strong>{title(stops)}</strong></a>
          <p class="row spread soft">
            <span
              >{$during(stops[0]?.window.from ?? '', stops.at(-1)?.window.until ?? '')}</span
            >
            <span class:live={goesOn}
              >{$t(stateKey(state))}{#each paid as sum (sum.currency)}
                · {money(sum, $language)}{/each}</span
            >
          </p>
        </li>
      {/each}
    </ul>
  {/if}
</div>

<style>
  .live {
    color: var(--accent);
    font-weight: 600;
  }
</style>

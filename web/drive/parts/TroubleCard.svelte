<script lang="ts">
  import { integer, money, visible } from '../../shared/format';
  import { during, language } from '../../shared/reader';
  import type { Alternative, Trouble } from '../contract';
  import { driver } from '../driver.svelte';
  import { t } from '../i18n/translate';
  import { network } from '../network.svelte';
  import { numberOf, tripOf, type KeptTrip } from '../trips';

  interface Props {
    trip: KeptTrip;
    trouble: Trouble;
  }
  const { trip, trouble }: Props = $props();

  const place = $derived(visible(network.nameOf(trouble.evse)));

  /** In place of the stop, whether it still stands or has broken: the journey stays one. */
  async function take({ evse, window, energyWh }: Alternative) {
    const taken = await driver.request('replace', {
      trip: tripOf(trouble),
      leg: numberOf(trouble),
      legs: [{ evse, window, energyWh }],
    });
    if (taken) {
      driver.settled(trip.id);
    }
  }
</script>

<section class="card" role="alert">
  <p><strong>{$t(trouble.penalty ? 'trip.broken' : 'trip.trouble', { place })}</strong></p>
  {#if trouble.alternatives.length === 0}
    <p>{$t('trip.none')}</p>
  {:else}
    <p>{$t('trip.alternatives')}</p>
    <ul class="rows">
      {#each trouble.alternatives as each (each.evse)}
        <li class="row spread">
          <span
            ><strong>{visible(network.nameOf(each.evse, each.location))}</strong><br /><span
              class="soft"
              >{$t('trip.distance', { km: integer(Math.round(each.distanceM / 1000), $language) })} ·
              {$during(each.window.from, each.window.until)} · {money(each.price, $language)}</span
            ></span
          >
          <button type="button" class="button" onclick={() => void take(each)}
            >{$t('plan.take')}</button
          >
        </li>
      {/each}
    </ul>
  {/if}
</section>

<style>
  section {
    border-left: 4px solid var(--wait);
  }

  .spread {
    flex-wrap: nowrap;
    align-items: center;
  }
</style>

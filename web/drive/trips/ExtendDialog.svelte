<script lang="ts">
  import { energy, money } from '../../shared/format';
  import { language } from '../../shared/reader';
  import Dialog from '../../shared/ui/Dialog.svelte';
  import { hour } from '../../shared/zones';
  import { driver } from '../driver.svelte';
  import { t } from './change.texts';
  import { watchCheck } from './check.svelte';
  import { usefulLimits, type Journey, type ShownStop } from './model';
  import Options from './Options.svelte';
  import Outlook from './Outlook.svelte';
  import { zoneOf } from './places';
  import { trips } from './store.svelte';
  import { t as tripText } from './trips.texts';

  const { journey, stop, close }: { journey: Journey; stop: ShownStop; close: () => void } = $props();

  let chosen = $state(0);
  const offers = $derived([
    ...usefulLimits(stop.costs?.moreEnergy ?? [], stop.energyWh, driver.batteryWh),
    ...stop.costs?.more ?? [],
  ]);
  const offer = $derived(offers[chosen]);
  const note = $derived(offer && offer.until !== stop.window.until ? { stayUntil: offer.until } : {});
  const checked = watchCheck(() => offer && {
    ...journey,
    stops: journey.stops.map((each) => each.leg === stop.leg
      ? {
        ...each,
        energyWh: offer.energyWh,
        window: { ...each.window, until: offer.until },
        note: { ...each.note, ...note },
      }
      : each),
  });

  function act() {
    if (offer) {
      trips.note(stop, note);
      trips.place('extend', { leg: stop.leg, until: offer.until, energyWh: offer.energyWh });
    }
    return Promise.resolve();
  }
</script>

<Dialog
  title={$tripText('extend')}
  confirm={offers.length > 0 ? $t('extend.confirm') : undefined}
  ready={checked() !== undefined}
  {act}
  {close}
>
  <p>{offers.length > 0 ? $tripText('limit.how') : $t('extend.none')}</p>
  {#if offers.length > 0}
    <Options label={$tripText('extend')} items={offers} bind:chosen>
      {#snippet children({ until, energyWh, atMost })}
        {const values = $derived(
          { time: $hour(until, zoneOf(stop)), energy: energy(energyWh, $language) },
        )}
        {const cap = $derived({ ...atMost, amount: stop.priceCap.amount + Number(atMost.amount) })}
        <strong>{$t(until === stop.window.until ? 'extend.energy' : 'extend.time', values)}</strong>
        <span class="soft">{$t('extend.max', { price: money(cap, $language) })}</span>
      {/snippet}
    </Options>
    <Outlook {journey} checked={checked()} only={stop.leg} />
  {/if}
</Dialog>

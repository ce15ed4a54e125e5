<script lang="ts">
  // One change to a reservation, with everything that it can cost.
  import { money } from '../../shared/format';
  import { language } from '../../shared/reader';
  import { t } from './change.texts';
  import type { Change } from './moves';
  import Charger from './Charger.svelte';
  import Facts from './Facts.svelte';
  import { period } from './format';
  import Offer from './Offer.svelte';
  import { siteOf, spotOf, zoneOf } from './places';
  import type { Terms } from './terms';
  import { t as tripText } from './trips.texts';

  const { change, terms }: { change: Change; terms: Terms | undefined } = $props();

  const { stop, action, fee, to, planned } = $derived(change);
  const { priceCap, noShowFee, freeUntil } = $derived(terms ?? { ...stop.costs, ...change });
  const hasOtherPrices = $derived(terms && (terms.tariff !== stop.tariff || terms.plan !== stop.plan));
  const oldFee = $derived(stop.costs?.notCome);
  const text = $derived([`change.${action}`].find(t.has));
</script>

<section>
  <div>
    <h3>{spotOf(to ?? stop).name}</h3>
    <Charger evse={(to ?? stop).evse} />
    {#if text}<p>{$t(text, { time: $period(stop.window, zoneOf(stop)) })}</p>{/if}
    {#if action === 'MOVE' && to && siteOf(to.evse) === siteOf(stop.evse)}
      {#if to.evse !== stop.evse}
        <p>{$t('change.otherCharger')}</p>
      {:else if Date.parse(to.window.from) === Date.parse(stop.window.until)}
        <p>{$t('change.early')}</p>
      {/if}
    {/if}
  </div>
  {#if fee.amount > 0}
    <p class="note">
      {$t('change.fee', { price: money(fee, $language) })}
      {#if change.credited}{$tripText('change.credited')}{/if}
    </p>
  {:else}
    <p class="soft small">{$t('change.free')}</p>
  {/if}
  {#if oldFee && noShowFee?.currency === oldFee.currency && noShowFee.amount > oldFee.amount}
    <p class="note">
      {$t('change.noShow', { old: money(oldFee, $language), price: money(noShowFee, $language) })}
    </p>
  {/if}
  {#if terms && hasOtherPrices}
    <p class="note">{$t('change.prices')}</p>
    <Offer {terms} estimate={planned.price} targetPermille={planned.departureSocPermille} />
  {:else if to && priceCap}
    <Facts
      window={to.window}
      zone={zoneOf(to)}
      energyWh={to.energyWh}
      estimate={planned.price}
      targetPermille={planned.departureSocPermille}
      {priceCap}
      {noShowFee}
      {freeUntil}
    />
  {/if}
</section>

<style>
  section {
    display: grid;
    gap: 0.6rem;
    padding-top: 0.9rem;
    border-top: 1px solid var(--line);
  }
</style>

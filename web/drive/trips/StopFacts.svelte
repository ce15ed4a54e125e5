<script lang="ts">
  import { money } from '../../shared/format';
  import { language } from '../../shared/reader';
  import Facts from './Facts.svelte';
  import type { ShownStop } from './model';
  import { zoneOf } from './places';
  import { t } from './trips.texts';
  import Unreserved from './Unreserved.svelte';

  const { stop }: { stop: ShownStop } = $props();
</script>

{#if stop.isUnreserved}
  <Unreserved />
  {#if stop.planned?.price}
    <p class="row spread">{$t('estimate')} <b>{money(stop.planned.price, $language)}</b></p>
  {/if}
{:else}
  <Facts
    window={stop.window}
    zone={zoneOf(stop)}
    energyWh={stop.energyWh}
    priceCap={stop.priceCap}
    estimate={stop.planned?.price}
    noShowFee={stop.costs?.notCome}
    freeUntil={stop.costs?.freeUntil}
  />
{/if}

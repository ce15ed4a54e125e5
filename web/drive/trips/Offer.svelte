<script lang="ts">
  // Everything that a stop can cost, shown before the driver reserves it.
  import Prices from '../../shared/ui/Prices.svelte';
  import type { Money } from '../contract';
  import Facts from './Facts.svelte';
  import type { Terms } from './terms';

  const { terms, estimate }: { terms: Terms; estimate: Money | undefined } = $props();
  const { leg, priceCap, noShowFee, freeUntil } = $derived(terms);
</script>

<Facts window={leg.window} energyWh={leg.energyWh} {estimate} {priceCap} {noShowFee} {freeUntil} />
<div class="prices small"><Prices tariff={terms.prices} /></div>

<style>
  .prices {
    padding: 0.6rem 0.8rem;
    border-radius: 8px;
    background: var(--faint);
  }
</style>

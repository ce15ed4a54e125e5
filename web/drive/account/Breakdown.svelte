<script lang="ts">
  // The priced lines of a CDR. They add up to what the driver owes, also after a credit.
  import { money } from '../../shared/format';
  import { request } from '../../shared/http';
  import { fromBilled, itemize, type BilledLine, type PricedLine } from '../../shared/priceLines';
  import { language } from '../../shared/reader';
  import { resource } from '../../shared/resource.svelte';
  import { fetchAs, type Receipt } from './api';
  import { t } from './receipts.texts';

  interface Cdr {
    lines: PricedLine[];
    price?: { lines: BilledLine[] };
  }

  const props: { cdr: string; total: Receipt['cost'] } = $props();

  const cdr = $derived(props.cdr);
  // A node that has pruned the CDR has no lines. The receipt is complete without them.
  const found = resource((signal) => request<Cdr>(`/v1/cdrs/${cdr}`, { signal, fetch: fetchAs() }));
  const lines = $derived(found.data?.price?.lines.map(fromBilled) ?? found.data?.lines ?? []);
</script>

{#if lines.length > 0}
  <section aria-label={$t('breakdown')}>
    {#each itemize(lines, props.total, $language) as { name, rate, cost }, at (at)}
      <p>
        <span>
          {name}
          {#if rate}<small class="soft">{rate}</small>{/if}
        </span>
        <span>{money(cost, $language)}</span>
      </p>
    {/each}
    <p><strong>{$t('total')}</strong><strong>{money(props.total, $language)}</strong></p>
  </section>
{/if}

<style>
  section {
    display: grid;
    gap: 0.4rem;
    padding-top: 1rem;
    border-top: 1px dashed var(--line);
  }

  p {
    display: flex;
    justify-content: space-between;
    gap: 1rem;
  }

  small {
    display: block;
  }
</style>

<script lang="ts">
  import { money } from '../../shared/format';
  import { language } from '../../shared/reader';
  import type { Amount, Receipt } from './api';
  import { rowsOf } from './receiptRows';
  import { t } from './receipts.texts';

  const { receipt, total }: { receipt: Receipt; total: Amount } = $props();

  const rows = $derived(rowsOf(receipt, total, $language));
</script>

{#if rows.length > 0}
  <section aria-label={$t('breakdown')}>
    {#each rows as { name, rate, cost }, at (at)}
      <p>
        <span>
          {name}
          {#if rate}<small class="soft">{rate}</small>{/if}
        </span>
        <span>{money(cost, $language)}</span>
      </p>
    {/each}
    <p><strong>{$t('total')}</strong><strong>{money(total, $language)}</strong></p>
    {#if receipt.details?.tax}
      <p class="soft small">{$t('tax', { price: money({ ...total, amount: receipt.details.tax }, $language) })}</p>
    {/if}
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

<script lang="ts">
  // Chooses a closed period, the newest by default, and shows its invoices.
  import { address, setQuery } from '../../../shared/router';
  import Empty from '../../../shared/ui/Empty.svelte';
  import type { Accounts } from '../answers';
  import { t } from './invoices.texts';
  import PeriodInvoices from './PeriodInvoices.svelte';

  const { accounts }: { accounts: Accounts } = $props();

  const newest = $derived(accounts.period - 1);
  const period = $derived(Math.min(newest, Math.abs(parseInt($address.query.get('period') ?? '')) || newest));
  const show = (number: number) => setQuery({ period: String(number) });
</script>

{#if newest < 1}
  <Empty title={$t('noPeriod')} text={$t('noPeriodHint')} />
{:else}
  <div class="stack">
    {#if newest > 1}
      <div class="actions">
        <button type="button" class="button" disabled={period === 1} onclick={() => show(period - 1)}>
          {$t('older')}
        </button>
        <button type="button" class="button" disabled={period === newest} onclick={() => show(period + 1)}>
          {$t('newer')}
        </button>
      </div>
    {/if}
    <!-- If a period closes meanwhile, an open dialog must not issue that period's invoices. -->
    {#key period}<PeriodInvoices {period} />{/key}
  </div>
{/if}

<script lang="ts">
  // What the eMSPs outside the network owe, their payments, and the statement of these sales.
  import { address } from '../../../shared/router';
  import Badge from '../../../shared/ui/Badge.svelte';
  import Navigation from '../../../shared/ui/Navigation.svelte';
  import Table from '../../../shared/ui/Table.svelte';
  import type { Tone } from '../../../shared/ui/types';
  import StatementDownload from '../finance/books/StatementDownload.svelte';
  import { cash, when } from '../world';
  import type { Outside, PartnerPayment } from './api';
  import { label, t } from './partners.texts';
  import PartyTable from './PartyTable.svelte';
  import Settle from './Settle.svelte';

  interface Props { outside: Outside; lastClosed: number; changed: () => void }
  const { outside, lastClosed, changed }: Props = $props();

  const tones: Record<string, Tone> = { OVERDUE: 'bad', DUE: 'wait', PAID: 'good' };
  const showsPayments = $derived($address.parts[2] === 'payments');
  const count = $derived(outside.payments.filter((each) => each.state !== 'PAID').length);
  const columns = $derived([
    { key: 'party', label: $t('party'), sortBy: (row: PartnerPayment) => row.party },
    { key: 'period', label: $t('period'), sortBy: (row: PartnerPayment) => row.period },
    { key: 'due', label: $t('due') },
    { key: 'total', label: $t('total'), isNumber: true },
    { key: 'paid', label: $t('paid'), isNumber: true },
    { key: 'state', label: $t('state'), sortBy: (row: PartnerPayment) => Object.keys(tones).indexOf(row.state) },
  ]);
  const newest = $derived(lastClosed);
  const periods = $derived(Array.from({ length: newest }, (_, back) => newest - back));
  let period = $derived(newest);
</script>

<p class="soft">{$t('intro')}</p>
<Navigation
  label={$t('views')}
  items={[
    { href: '#/finance/partners', label: $t('parties'), isCurrent: !showsPayments },
    { href: '#/finance/partners/payments', label: $t('payments'), isCurrent: showsPayments, count },
  ]}
/>
{#if showsPayments}
  <Table
    label={$t('payments')}
    rows={outside.payments}
    {columns}
    sort="state"
    idOf={(row) => `${row.party} ${row.reference}`}
    searchText={(row) => `${row.party} ${row.reference}`}
  >
    {#snippet cell(row, key)}
      {#if key === 'party'}{row.party}<br /><code class="small">{row.reference}</code>
      {:else if key === 'period'}<a href="#/finance/invoices?period={row.period}">{$t('period')} {row.period}</a>
      {:else if key === 'due'}{$when(row.due, 'day')}
      {:else if key === 'total'}{$cash(row.total)}
      {:else if key === 'paid'}{$cash(row.paid)}
      {:else}
        <Badge text={$label(`state.${row.state}`)} tone={tones[row.state] ?? 'calm'} />
        <Settle payment={row} {changed} />
      {/if}
    {/snippet}
  </Table>
{:else}
  <PartyTable parties={outside.parties} />
{/if}
{#if newest > 0}
  <section class="card stack" aria-labelledby="sales">
    <h2 id="sales">{$t('statement')}</h2>
    <StatementDownload {period} isOutside>
      <label class="field period">
        <span>{$t('period')}</span>
        <select bind:value={period}>
          {#each periods as each (each)}<option value={each}>{each}</option>{/each}
        </select>
      </label>
    </StatementDownload>
  </section>
{/if}

<style>
  code {
    overflow-wrap: anywhere;
  }

  .period {
    flex: 0 1 auto;
  }
</style>

<script lang="ts">
  // What the eMSPs outside the network owe, their invoices and their payments.
  import { address } from '../../../shared/router';
  import Badge from '../../../shared/ui/Badge.svelte';
  import Navigation from '../../../shared/ui/Navigation.svelte';
  import Table from '../../../shared/ui/Table.svelte';
  import type { Tone } from '../../../shared/ui/types';
  import { dayOf } from '../finance/bank/api';
  import { cash, language } from '../world';
  import { partnerMonthName, type Outside, type PartnerPayment } from './api';
  import MonthInvoices from './MonthInvoices.svelte';
  import { label, t } from './partners.texts';
  import PartyTable from './PartyTable.svelte';
  import Settle from './Settle.svelte';

  interface Props { outside: Outside; changed: () => void }
  const { outside, changed }: Props = $props();

  const tones: Record<string, Tone> = { OVERDUE: 'bad', DUE: 'wait', PAID: 'good' };
  const view = $derived(['invoices', 'payments'].find((each) => each === $address.parts[2]) ?? 'parties');
  const count = $derived(outside.payments.filter((each) => each.state !== 'PAID').length);
  const columns = $derived([
    { key: 'party', label: $t('party'), sortBy: (row: PartnerPayment) => row.party },
    { key: 'month', label: $t('month'), sortBy: (row: PartnerPayment) => row.period },
    { key: 'due', label: $t('due') },
    { key: 'total', label: $t('total'), isNumber: true },
    { key: 'paid', label: $t('paid'), isNumber: true },
    { key: 'state', label: $t('state'), sortBy: (row: PartnerPayment) => Object.keys(tones).indexOf(row.state) },
  ]);
</script>

<p class="soft">{$t('intro')}</p>
<Navigation
  label={$t('views')}
  items={[
    { href: '#/finance/partners', label: $t('parties'), isCurrent: view === 'parties' },
    { href: '#/finance/partners/invoices', label: $t('invoices'), isCurrent: view === 'invoices' },
    { href: '#/finance/partners/payments', label: $t('payments'), isCurrent: view === 'payments', count },
  ]}
/>
{#if view === 'invoices'}
  <MonthInvoices {outside} {changed} />
{:else if view === 'payments'}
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
      {:else if key === 'month'}
        <a href="#/finance/partners/invoices?month={row.period}">{partnerMonthName(row.period, $language)}</a>
      {:else if key === 'due'}{dayOf(row.dueOn, $language)}
      {:else if key === 'total'}{$cash(row.total)}
      {:else if key === 'paid'}
        {$cash(row.paid)}
        {#if row.setOff?.amount}<br /><small class="soft">{$t('setOff', { amount: $cash(row.setOff) })}</small>{/if}
      {:else}
        <Badge text={$label(`state.${row.state}`)} tone={tones[row.state] ?? 'calm'} />
        <Settle payment={row} {changed} />
      {/if}
    {/snippet}
  </Table>
{:else}
  <PartyTable parties={outside.parties} />
{/if}

<style>
  code {
    overflow-wrap: anywhere;
  }
</style>

<script lang="ts">
  import Scale from '@lucide/svelte/icons/scale';
  import type { Column } from '../../../shared/table';
  import Badge from '../../../shared/ui/Badge.svelte';
  import Empty from '../../../shared/ui/Empty.svelte';
  import Table from '../../../shared/ui/Table.svelte';
  import type { Accounts } from '../answers';
  import When from '../parts/When.svelte';
  import { sessionLink } from '../sessions/history';
  import { cash, named } from '../world';
  import { label, t } from './disputes.texts';
  import { disputeNeeds } from './tasks';

  const { accounts, self }: { accounts: Accounts; self: string } = $props();

  type Row = Accounts['disputes'][number];
  const columns = $derived<Column<Row>[]>([
    { key: 'parties', label: $t('dispute') },
    { key: 'total', label: $t('charged'), isNumber: true, sortBy: (x) => x.dispute.total.amount },
    { key: 'admitted', label: $t('admitted'), isNumber: true },
    { key: 'until', label: $t('deadline'), sortBy: (row) => Date.parse(row.until) },
    { key: 'state', label: $t('status') },
  ]);
</script>

{#if accounts.disputes.length === 0}
  <Empty icon={Scale} title={$t('empty')} text={$t('empty.hint')}>
    <a class="button" href="#/sessions">{$t('sessions')}</a>
  </Empty>
{:else}
  <Table
    label={$t('title')}
    rows={accounts.disputes}
    {columns}
    idOf={({ dispute }) => dispute.session}
    searchText={({ dispute }) =>
      `${$named(dispute.debtor)} ${$named(dispute.creditor)} ${dispute.session}`}
    sort="until"
  >
    {#snippet cell({ dispute, until }, key)}
      {#if key === 'parties'}
        <a href={sessionLink(dispute.session)}>
          {$t('parties', { debtor: $named(dispute.debtor), creditor: $named(dispute.creditor) })}
        </a>
        <br /><span class="soft small">{$label(`reason.${dispute.reason}`)}</span>
      {:else if key === 'total' || key === 'admitted'}
        {$cash(dispute[key])}
      {:else if key === 'until'}
        <When at={until} />
      {:else if disputeNeeds(dispute, self)}
        <Badge text={$t(dispute.creditor === self ? 'needs.reply' : 'needs.vote')} tone="bad" />
      {:else}
        <Badge text={$label(`stage.${dispute.state}`)} tone="wait" />
      {/if}
    {/snippet}
  </Table>
{/if}

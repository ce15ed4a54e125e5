<script lang="ts">
  import type { Snippet } from 'svelte';
  import { visible } from '../../../shared/format';
  import Badge from '../../../shared/ui/Badge.svelte';
  import Table from '../../../shared/ui/Table.svelte';
  import { cash, may } from '../world';
  import { partyLink, type Party } from './api';
  import { label, t } from './partners.texts';

  interface Props {
    parties: Party[];
    /** The actions for selected rows. Without them, each row links to its connection. */
    change?: Snippet<[Party[]]>;
  }
  const { parties, change }: Props = $props();

  const nameOf = (row: Party) => row.party;
  const stateOf = (row: Party) => $t(row.enabled ? 'on' : 'off');
  const columns = $derived([
    { key: 'party', label: $t('party'), sortBy: nameOf },
    { key: 'state', label: $t('state'), sortBy: stateOf },
    change ? { key: 'plan', label: $t('plan') } : { key: 'connection', label: $t('connection') },
    { key: 'tax', label: $t('tax') },
    { key: 'unpaid', label: $t('unpaid'), isNumber: true, sortBy: (row: Party) => row.unpaid[0]?.amount ?? 0 },
    { key: 'limit', label: $t('limit'), isNumber: true },
  ]);
  const isAtLimit = ({ limit, unpaid }: Party) =>
    unpaid.some((each) => each.currency === limit?.currency && each.amount >= limit.amount);
</script>

<Table
  label={$t('parties')}
  rows={parties}
  {columns}
  sort={change ? 'party' : '-unpaid'}
  idOf={(row) => `${row.connection}/${row.party}`}
  searchText={(row) => `${row.party} ${stateOf(row)} ${change ? row.plan ?? '' : row.connection}`}
  selectAs={change && $may('money') ? nameOf : undefined}
>
  {#snippet actions(chosen)}{@render change?.(chosen)}{/snippet}
  {#snippet cell(row, key)}
    {#if key === 'party'}{row.party}
    {:else if key === 'state'}
      <Badge text={stateOf(row)} tone={row.enabled ? 'good' : 'calm'} />
      {#if row.hubStatus && row.hubStatus !== 'CONNECTED'}
        <Badge text={$label(`hub.${row.hubStatus}`)} tone={row.hubStatus === 'SUSPENDED' ? 'bad' : 'wait'} />
      {/if}
      {#if isAtLimit(row)}<Badge text={$t('limit.reached')} tone="bad" />{/if}
    {:else if key === 'plan'}{visible(row.plan ?? $t('plan.same'))}
    {:else if key === 'connection'}<a href={partyLink(row.connection, row.party)}>{row.connection}</a>
    {:else if key === 'tax'}
      {$t(row.reverseCharge ? 'tax.reverse' : 'tax.charged')}
      {#if !row.isTaxChosen}<small class="soft">{$t('tax.proposed')}</small>{/if}
    {:else if key === 'unpaid'}{row.unpaid.length === 0 ? '—' : row.unpaid.map((each) => $cash(each)).join(' · ')}
    {:else}{row.limit ? $cash(row.limit) : '—'}{/if}
  {/snippet}
</Table>

<script lang="ts">
  // The sessions that need review, the most urgent first. It contains a Table.
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import { exactEnergy, visible } from '../../../shared/format';
  import { resource } from '../../../shared/resource.svelte';
  import type { Column } from '../../../shared/table';
  import Empty from '../../../shared/ui/Empty.svelte';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import Table from '../../../shared/ui/Table.svelte';
  import { shortId } from '../locations/status';
  import { cash, control, language, named, when } from '../world';
  import Causes from './Causes.svelte';
  import { deadlineMs, loadReviews, sessionLink, type CpoSession } from './history';
  import { t } from './sessions.texts';

  const held = resource(
    (signal) => loadReviews(
      (from) => control.get('/cpo-sessions', signal, { review: true, limit: 500, ...from })),
    60_000,
  );

  const codesOf = (row: CpoSession) => row.hold?.causes.map(({ code }) => code).join(' ') ?? '';
  const columns = $derived<Column<CpoSession>[]>([
    { key: 'start', label: $t('start'), sortBy: (row) => Date.parse(row.startedAt) },
    { key: 'cause', label: $t('review.cause'), sortBy: codesOf },
    {
      key: 'amount', label: $t('review.amount'), isNumber: true,
      sortBy: (row) => row.hold?.amount?.amount ?? 0,
    },
    { key: 'deadline', label: $t('review.by'), sortBy: deadlineMs },
  ]);
  const searchText = $derived((row: CpoSession) =>
    [row.id, row.evse, $named(row.home ?? ''), codesOf(row), row.review].join(' '));
</script>

<Loaded from={held}>
  {#snippet children(rows)}
    {#if rows.length === 0}
      <Empty icon={CircleCheck} title={$t('review.none')} />
    {:else}
      <Table label={$t('review.title')} {rows} {columns} {searchText} idOf={(row) => row.id} sort="deadline">
        {#snippet cell(row, key)}
          {#if key === 'start'}
            <a href={sessionLink(row.id)}>{$when(row.startedAt, 'minute')}</a>
            <small>{visible(shortId(row.evse))}{row.home ? ` · ${$named(row.home)}` : ''}</small>
          {:else if key === 'cause'}
            <Causes causes={row.hold?.causes ?? []} />
          {:else if key === 'amount'}
            {row.hold?.amount ? $cash(row.hold.amount) : '—'}
            <small>{exactEnergy(row.energyWh, $language)}</small>
          {:else}
            {row.hold?.deadline ? $when(row.hold.deadline, 'minute') : '—'}
          {/if}
        {/snippet}
      </Table>
    {/if}
  {/snippet}
</Loaded>

<style>
  small {
    display: block;
    color: var(--soft);
  }
</style>

<script lang="ts">
  // The sessions that need review, the most urgent first. It contains a Table.
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import { exactEnergy, visible } from '../../../shared/format';
  import { resource } from '../../../shared/resource.svelte';
  import { address, setQuery } from '../../../shared/router';
  import type { Column } from '../../../shared/table';
  import Empty from '../../../shared/ui/Empty.svelte';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import Table from '../../../shared/ui/Table.svelte';
  import { shortId } from '../locations/status';
  import { cash, control, dated, language, named } from '../world';
  import CauseGroups from './CauseGroups.svelte';
  import Causes from './Causes.svelte';
  import { deadlineMs, loadReviews, sessionLink, type CpoSession } from './history';
  import { label as labelOf, t as review } from './review.texts';
  import { t } from './sessions.texts';

  const cause = $derived($address.query.get('cause') ?? '');
  let pagesMax = $state(1);
  const held = resource(
    (signal) => loadReviews(
      (from) => control.get('/cpo-sessions', signal, { urgent: true, cause, limit: 500, ...from }),
      pagesMax),
    60_000,
  );

  function changed() {
    setQuery({ cause: '', page: '' });
    held.refresh();
  }

  const codesOf = (row: CpoSession) => row.hold?.causes.map(({ code }) => code).join(' ') ?? '';
  const columns = $derived<Column<CpoSession>[]>([
    { key: 'start', label: $t('start'), sortBy: (row) => Date.parse(row.startedAt) },
    { key: 'cause', label: $t('review.cause'), sortBy: codesOf },
    {
      key: 'amount', label: $t('amount'), isNumber: true,
      sortBy: (row) => row.hold?.amount?.amount ?? 0,
    },
    { key: 'deadline', label: $t('review.by'), sortBy: deadlineMs },
  ]);
  const searchText = $derived((row: CpoSession) =>
    [row.id, row.evse, $named(row.partner ?? row.home ?? ''), codesOf(row), row.review].join(' '));
</script>

<Loaded from={held}>
  {#snippet children({ items: rows, causes, before, complete })}
    {#if complete === false && causes?.length}<p class="note">{$review('incomplete')}</p>{/if}
    <CauseGroups sums={causes ?? []} {rows} {changed} />
    {#if before !== null}
      <p class="note row spread">
        {$review('partial', { n: rows.length })}
        <button type="button" class="button" onclick={() => pagesMax++}>{$t('loadMore')}</button>
      </p>
    {/if}
    {#if !causes?.length}
      <Empty icon={CircleCheck} title={$t('review.none')} />
    {:else}
      <Table label={$t('review.title')} {rows} {columns} {searchText} idOf={(row) => row.id}>
        {#snippet filters()}
          <label class="field">
            <span>{$t('review.cause')}</span>
            <select value={cause} onchange={(event) => setQuery({ cause: event.currentTarget.value, page: '' })}>
              <option value="">{$t('show.all')}</option>
              {#each causes as each (each.cause)}
                <option value={each.cause}>{$labelOf(`name.${each.cause ?? ''}`)}</option>
              {/each}
            </select>
          </label>
        {/snippet}
        {#snippet cell(row, key)}
          {#if key === 'start'}
            <a href={sessionLink(row.id)}>{$dated(row.startedAt)}</a>
            <small>{row.id.slice(0, 8)} · {visible(shortId(row.evse))}{row.home ? ` · ${$named(row.partner ?? row.home)}` : ''}</small>
          {:else if key === 'cause'}
            <Causes causes={row.hold?.causes ?? []} />
          {:else if key === 'amount'}
            {row.hold?.amount ? $cash(row.hold.amount) : '—'}
            <small>{exactEnergy(row.energyWh, $language)}</small>
            {#if row.hold?.proposal}
              {const { energyWh, owed, cost } = $derived(row.hold.proposal)}
              <small>
                {$review('proposal', { energy: exactEnergy(energyWh, $language), amount: $cash(owed?.amount ?? cost) })}
              </small>
            {/if}
          {:else}
            {row.hold?.deadline ? $dated(row.hold.deadline) : '—'}
          {/if}
        {/snippet}
      </Table>
    {/if}
  {/snippet}
</Loaded>

<style>
  a {
    display: inline-block;
    min-width: 10rem;
  }

  small {
    display: block;
    color: var(--soft);
  }
</style>

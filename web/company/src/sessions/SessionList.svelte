<script lang="ts">
  // The company's sessions with totals and export. It contains a Table, so a page can have one.
  import BatteryCharging from '@lucide/svelte/icons/battery-charging';
  import Download from '@lucide/svelte/icons/download';
  import { energy, integer, visible } from '../../../shared/format';
  import { resource } from '../../../shared/resource.svelte';
  import { address, setQuery } from '../../../shared/router';
  import type { Column } from '../../../shared/table';
  import Badge from '../../../shared/ui/Badge.svelte';
  import Empty from '../../../shared/ui/Empty.svelte';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import Stat from '../../../shared/ui/Stat.svelte';
  import Table from '../../../shared/ui/Table.svelte';
  import type { Money } from '../answers';
  import { shortId } from '../locations/status';
  import { isGuest } from '../ocpi/model';
  import SheetChoice from '../parts/SheetChoice.svelte';
  import { sheetQuery } from '../parts/sheetForm';
  import { withoutKind } from '../search/typed';
  import { cash, control, dated, facts, language, ledgerMs, named } from '../world';
  import Driver from './Driver.svelte';
  import {
    boundsOf, directionOf, isEstimate, loadPages, monthName, recentMonths, sessionLink, states,
    toneOf, type Row,
  } from './history';
  import { label as nameOf, t } from './sessions.texts';

  interface Props {
    evse?: string;
    /** The id of the driver's car. */
    driver?: string;
    /** Lists penalties and no-show fees instead of sessions. */
    fees?: boolean;
  }
  const { evse, driver, fees = false }: Props = $props();

  const self = $derived($facts?.signIn.company ?? '');
  const range = $derived($address.query.get('range') ?? '30');
  const direction = $derived($address.query.get('direction') ?? '');
  const status = $derived($address.query.get('status') ?? '');
  const text = $derived($address.query.get('q') ?? '');
  const scope = $derived(new URLSearchParams({
    ...boundsOf(range, $ledgerMs), ...(evse && { evse }), ...(driver && { driver }),
    ...(fees && { fees: 'true' }),
  }).toString());
  const filter = $derived(new URLSearchParams({
    ...(direction === 'drivers' ? { ownDrivers: 'true' } : direction && { direction }),
    ...(status && { state: status }), ...(text && { text: withoutKind(text) }),
  }).toString());
  /** The list, the totals and the export all send this query. */
  const query = $derived(`${scope}&${filter}`);

  /** The node does not search until typing pauses for this long. */
  const pauseMs = 250;
  async function readQuery(signal: AbortSignal) {
    const asked = { scope, filter, query, values: Object.fromEntries(new URLSearchParams(query)) };
    await new Promise((resolve) => { setTimeout(resolve, text === '' ? 0 : pauseMs); });
    signal.throwIfAborted();
    return asked;
  }

  let pagesMax = $state(1);
  const loaded = resource(async (signal) => {
    const pages = pagesMax;
    const asked = await readQuery(signal);
    const read = (page: string) => control.get('/session-history', signal, { ...asked.values, page });
    return { asked, ...await loadPages(read, pages) };
  }, 20_000);
  const summed = resource(async (signal) => {
    const asked = await readQuery(signal);
    return { asked, ...await control.get('/session-history/totals', signal, asked.values) };
  }, 20_000);
  // The table stays while a filter changes, because its search field has the focus.
  const history = {
    get data() { return loaded.data?.asked.scope === scope ? loaded.data : undefined; },
    get error() { return loaded.error ?? summed.error; },
    refresh() {
      loaded.refresh();
      summed.refresh();
    },
  };
  // The totals of one query must never appear under the name of another.
  const totals = $derived(summed.data?.asked.query === query ? summed.data : undefined);

  const rows = $derived(history.data?.items ?? []);
  const hasGuests = $derived(rows.some((row) => isGuest(row.driver, $facts?.ocpi?.connections)));
  const sum = (amounts: Money[] | undefined) =>
    (amounts === undefined ? '…' : amounts.map((each) => $cash(each)).join(' + ') || '—');

  const mainAmount = (row: Row) => (row.partner ? row.billed : null) ?? row.amount;
  const place = (row: Row) => row.location ?? row.evse;
  const party = $derived((row: Row) => row.driverName ?? row.driver ?? $named(row.emsp ?? ''));
  const columns = $derived<Column<Row>[]>([
    { key: 'start', label: $t('start'), sortBy: (row) => Date.parse(row.startedAt) },
    ...(evse ? [] : [{ key: 'place', label: $t('location'), sortBy: place }]),
    ...(driver ? [] : [{ key: 'driver', label: $t('driver'), sortBy: party }]),
    fees
      ? { key: 'kind', label: $t('type'), sortBy: (row) => row.kind }
      : { key: 'energy', label: $t('energy'), sortBy: (row) => row.energyWh, isNumber: true },
    { key: 'amount', label: $t('amount'), sortBy: (row) => mainAmount(row)?.amount ?? 0, isNumber: true },
    { key: 'state', label: $t('status'), sortBy: (row) => $nameOf(`state.${row.state}`) },
  ]);

  const choose = (name: string) => (event: Event & { currentTarget: HTMLSelectElement }) =>
    setQuery({ [name]: event.currentTarget.value, page: '' });
</script>

<div class="fields spread">
  <label class="field">
    <span>{$t('range')}</span>
    <select value={range} onchange={choose('range')}>
      <option value="1">{$t('range.today')}</option>
      {#each ['7', '30', '90'] as n (n)}<option value={n}>{$t('range.days', { n })}</option>{/each}
      {#each recentMonths($ledgerMs) as month (month)}
        <option value={month}>{monthName(month, $language)}</option>
      {/each}
      <option value="all">{$t('range.all')}</option>
    </select>
  </label>
  <SheetChoice />
  <a
    class="button"
    href="/control/v1/session-history/file?bom=true&{query}&{new URLSearchParams($sheetQuery)}"
    download
  >
    <Download aria-hidden="true" />{$t('export')}
  </a>
</div>

<Loaded from={history}>
  {#snippet children({ asked, complete, next })}
    {#if !complete}<p class="note">{$t('incomplete')}</p>{/if}
    {#if totals?.plansMissing}<p class="note">{$t('planMissing.some')}</p>{/if}
    {#if next !== null}
      <p class="note row spread">
        {$t('partial')}
        <button type="button" class="button" onclick={() => (pagesMax += 1)}>
          {$t('loadMore')}
        </button>
      </p>
    {/if}
    {#if rows.length === 0 && asked.filter === ''}
      <Empty icon={BatteryCharging} title={$t(fees ? 'empty.fees' : 'empty')} text={$t('empty.hint')} />
    {:else}
      <div class="grid" style:--column="9.5rem">
        {#if fees}
          <Stat label={$t('total.out')} value={sum(totals?.payable)} />
          <Stat label={$t('total.in')} value={sum(totals?.receivable)} />
        {:else}
          {const detail = $derived(totals?.estimates ? $t('total.final') : undefined)}
          <Stat label={$t('title')} value={totals ? integer(totals.sessions, $language) : '…'} />
          <Stat label={$t('energy')} value={totals ? energy(totals.energyWh, $language) : '…'} />
          <Stat
            label={$t(driver ? 'total.driver' : hasGuests ? 'total.guests' : 'total.own')}
            value={sum(totals?.billed)}
            {detail}
          />
          {#if summed.data?.margin.length}
            <Stat label={$t('margin')} value={sum(totals?.margin)} detail={$t('margin.all')} />
          {/if}
          {#if !driver}<Stat label={$t('total.visitors')} value={sum(totals?.receivable)} {detail} />{/if}
        {/if}
      </div>
      {#if !fees && !driver && !evse}
        <p class="soft small">{$t('total.fees')}</p>
      {/if}
      <Table
        label={$t(fees ? 'fees' : 'title')}
        {rows}
        {columns}
        searchText={() => text}
        idOf={(row) => row.id}
        sort="-start"
      >
        {#snippet filters()}
          <label class="field">
            <span>{$t('direction')}</span>
            <select value={direction} onchange={choose('direction')}>
              <option value="">{$t('all')}</option>
              {#each ['in', 'out', ...(fees ? [] : ['own', 'drivers'])] as each (each)}
                <option value={each}>{$nameOf(`direction.${each}`)}</option>
              {/each}
            </select>
          </label>
          <label class="field">
            <span>{$t('status')}</span>
            <select value={status} onchange={choose('status')}>
              <option value="">{$t('all')}</option>
              {#each states as each (each)}<option value={each}>{$nameOf(`state.${each}`)}</option>{/each}
            </select>
          </label>
        {/snippet}
        {#snippet cell(row, key)}
          {#if key === 'start'}
            <a href={sessionLink(row.id)}>{$dated(row.startedAt)}</a>
          {:else if key === 'place'}
            {visible(place(row))}
            <small>{[row.label ? visible(row.label) : shortId(row.evse), $named(row.cpo)].join(' · ')}</small>
          {:else if key === 'driver'}
            <Driver {row} />
          {:else if key === 'kind' || (key === 'energy' && row.kind === 'NO_SHOW')}
            {$nameOf(`kind.${row.kind}`)}
          {:else if key === 'energy'}
            {energy(row.energyWh, $language)}
          {:else if key === 'amount'}
            {#if row.originalAmount}
              <s class="soft"><span class="hidden">{$t('original')}</span>{$cash(row.originalAmount)}</s>
            {/if}
            {sum([mainAmount(row) ?? []].flat())}
            <small>
              {isEstimate(row) ? $t('estimate') : $nameOf(`direction.${directionOf(row, self)}`)}
            </small>
            {#if row.partner && row.amount}
              <small>{$t('listPrice.short', { amount: $cash(row.amount) })}</small>
            {:else if row.retail}<small>{$t('retail.short', { amount: $cash(row.retail.total) })}</small>{/if}
          {:else}
            {#if row.planMissing}<Badge text={$t('planMissing')} tone="bad" />{/if}
            <Badge text={$nameOf(`state.${row.state}`)} tone={toneOf(row.state)} />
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

<script lang="ts">
  import { relative, visible } from '../../../shared/format';
  import { address } from '../../../shared/router';
  import { keepsName } from '../../../shared/station';
  import type { Column } from '../../../shared/table';
  import Table from '../../../shared/ui/Table.svelte';
  import { language, ledgerMs, may } from '../world';
  import type { Evse, EvseList } from './api';
  import ServiceActions from './ServiceActions.svelte';
  import {
    connectorsOf, evseLink, locationLink, nameOf, offerOf, passes, percent, problems, rankOf,
  } from './status';
  import Status from './Status.svelte';
  import { statusText } from './status.texts';
  import StatusFilter from './StatusFilter.svelte';
  import { t } from './texts';
  import UptimeNote from './UptimeNote.svelte';

  /** With `changed`, the rows can be selected for a change of service. */
  const { list, changed }: { list: EvseList; changed?: () => void } = $props();

  const locations = $derived(new Map(list.locations.map((each) => [each.id, each])));
  const placeOf = (evse: Evse) => locations.get(evse.location)?.name ?? '';
  const filter = $derived($address.query.get('status') ?? '');
  const rows = $derived(list.evses.filter((evse) => passes(evse, filter)));
  const all: Column<Evse>[] = $derived([
    { key: 'name', label: $t('evse'), sortBy: nameOf },
    { key: 'location', label: $t('location'), sortBy: placeOf },
    { key: 'status', label: $t('status'), sortBy: (row) => rankOf(row.status) },
    { key: 'power', label: $t('connectors'), sortBy: (row) => row.maxPowerW },
    { key: 'offer', label: $t('reservations'), sortBy: (row) => row.reservations },
    { key: 'uptime', label: $t('uptime'), isNumber: true, sortBy: (row) => row.uptimePermille ?? -1 },
  ]);
  const columns = $derived(all.filter(({ key }) => key !== 'location' || locations.size > 1));
  const searchText = (evse: Evse) =>
    `${evse.label ?? ''} ${evse.id} ${placeOf(evse)} ${locations.get(evse.location)?.city ?? ''}`;
  const selectAs = $derived(changed && $may('operate') ? (evse: Evse) => nameOf(evse) : undefined);
</script>

<UptimeNote evses={list.evses} />
<Table label={$t('evses')} {rows} {columns} {searchText} idOf={(row) => row.id} sort="name" {selectAs}>
  {#snippet actions(evses)}
    {const isAtBackend = $derived(
      evses.every((evse) => Boolean(locations.get(evse.location)?.backend)),
    )}
    {#if changed}<ServiceActions {evses} scope={{}} {isAtBackend} {changed} />{/if}
  {/snippet}
  {#snippet filters()}<StatusFilter />{/snippet}
  {#snippet cell(row, key)}
    {#if key === 'name'}<a href={evseLink(row.id)}>{nameOf(row)}</a>
    {:else if key === 'location'}
      <a class="quiet" href={locationLink(row.location)}>{visible(placeOf(row))}</a>
    {:else if key === 'status'}
      <Status status={row.status} />
      {#if row.since && problems.includes(row.status)}
        <div class="soft small">{relative(row.since, $ledgerMs, $language)}</div>
      {/if}
    {:else if key === 'power'}{connectorsOf(row, $language)}
    {:else if key === 'offer'}
      {row.offer === 'CLOSED' ? '—' : $statusText(offerOf(row))}
      {#if row.keeps === 'PROMISED'}
        <div class="soft small">{keepsName(row.keeps, $language)}</div>
      {/if}
      {#if row.reservations > 0}
        <div class="soft small">{$t('upcoming', { n: row.reservations })}</div>
      {/if}
    {:else}{percent(row.uptimePermille, $language)}{/if}
  {/snippet}
</Table>

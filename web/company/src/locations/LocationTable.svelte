<script lang="ts">
  import { visible } from '../../../shared/format';
  import { address } from '../../../shared/router';
  import type { Column } from '../../../shared/table';
  import Badge from '../../../shared/ui/Badge.svelte';
  import Table from '../../../shared/ui/Table.svelte';
  import { t as managed } from '../ocpi/managed.texts';
  import { language, may } from '../world';
  import type { EvseList } from './api';
  import LocationMap from './LocationMap.svelte';
  import ServiceActions from './ServiceActions.svelte';
  import {
    locationLink, locationRows, passes, percent, rankOf, toneOf, type LocationRow,
  } from './status';
  import { statusText } from './status.texts';
  import StatusFilter from './StatusFilter.svelte';
  import { t } from './texts';
  import UptimeNote from './UptimeNote.svelte';

  const { list, changed }: { list: EvseList; changed: () => void } = $props();

  const all = $derived(locationRows(list));
  const filter = $derived($address.query.get('status') ?? '');
  const rows = $derived(
    filter === '' ? all : all.filter((row) => row.evses.some((evse) => passes(evse, filter))),
  );
  const columns: Column<LocationRow>[] = $derived([
    { key: 'name', label: $t('location'), sortBy: (row) => row.name },
    { key: 'city', label: $t('city'), sortBy: (row) => row.city },
    { key: 'status', label: $t('status'), sortBy: (row) => rankOf(row.problem?.status ?? 'BLOCKED') },
    { key: 'available', label: $t('available'), isNumber: true, sortBy: (row) => row.available },
    { key: 'uptime', label: $t('uptime'), isNumber: true, sortBy: (row) => row.uptimePermille ?? -1 },
  ]);
  const searchText = ({ name, address: street, city, id, evses }: LocationRow) =>
    [name, street, city, id, ...evses.map((evse) => evse.label ?? '')].join(' ');
  const selectAs = $derived($may('operate') ? (row: LocationRow) => row.name : undefined);
</script>

<LocationMap {rows} />
<UptimeNote evses={list.evses} />
<Table label={$t('locations')} {rows} {columns} {searchText} idOf={(row) => row.id} sort="name" {selectAs}>
  {#snippet actions(chosen)}
    {const isAtBackend = $derived(chosen.every((row) => row.backend !== null))}
    <ServiceActions evses={chosen.flatMap((row) => row.evses)} scope={{}} {isAtBackend} {changed} />
  {/snippet}
  {#snippet filters()}<StatusFilter />{/snippet}
  {#snippet cell(row, key)}
    {#if key === 'name'}
      <a href={locationLink(row.id)}>{visible(row.name)}</a>
      {#if row.backend}<div class="soft small">{$managed('from', { name: row.backend })}</div>{/if}
    {:else if key === 'city'}{visible(row.city)}
    {:else if key === 'available'}{$t('ofAll', { n: row.available, all: row.evses.length })}
    {:else if key === 'uptime'}{percent(row.uptimePermille, $language)}
    {:else if row.problem}
      {const { status, count } = $derived(row.problem)}
      {const part = $derived($t('ofAll', { n: count, all: row.evses.length }))}
      <Badge
        text={$statusText(status) + (count < row.evses.length ? `: ${part}` : '')}
        tone={toneOf(status)}
      />
    {:else if row.evses.length === 0}<Badge text={$t('noEvses')} />
    {:else}<Badge text={$t('working')} tone="good" />{/if}
  {/snippet}
</Table>

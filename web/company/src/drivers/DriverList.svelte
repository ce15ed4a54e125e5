<script lang="ts">
  import Users from '@lucide/svelte/icons/users';
  import { integer, visible } from '../../../shared/format';
  import { language } from '../../../shared/reader';
  import { resource } from '../../../shared/resource.svelte';
  import { address, link } from '../../../shared/router';
  import Badge from '../../../shared/ui/Badge.svelte';
  import Empty from '../../../shared/ui/Empty.svelte';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import Table from '../../../shared/ui/Table.svelte';
  import { accessOf, accessTones, findDrivers, type Driver } from './api';
  import { t } from './drivers.texts';

  /** Whether the company has more drivers than one response holds, so that the node must search. */
  let isLarge = $state(false);
  const text = $derived(isLarge ? $address.query.get('q') ?? '' : '');
  const list = resource(async () => {
    const found = await findDrivers({ text });
    isLarge ||= found.total > found.drivers.length;
    return found;
  });

  const columns = $derived([
    { key: 'name', label: $t('name'), sortBy: (row: Driver) => row.name ?? row.id },
    { key: 'access', label: $t('app'), sortBy: (row: Driver) => row.access },
    { key: 'cards', label: $t('tab.cards'), isNumber: true, sortBy: (row: Driver) => row.cards },
  ]);
</script>

<Loaded from={list}>
  {#snippet children({ drivers, total })}
    {#if total === 0 && !isLarge}
      <Empty icon={Users} title={$t('none')} text={$t('none.how')} />
    {:else}
      <Table
        label={$t('tab.drivers')}
        rows={drivers}
        {columns}
        sort="name"
        idOf={(row) => row.id}
        searchText={(row) => `${row.name ?? ''} ${row.id}`}
      >
        {#snippet cell(row, key)}
          {#if key === 'name'}
            <a href={link(['drivers', row.id])}>{visible(row.name ?? row.id)}</a>
          {:else if key === 'access'}
            <Badge tone={accessTones[accessOf(row)]} text={$t(`access.${accessOf(row)}`)} />
          {:else}
            {integer(row.cards, $language)}
          {/if}
        {/snippet}
      </Table>
      {#if total > drivers.length}
        <p class="soft small">{$t('more', { n: total - drivers.length })}</p>
      {/if}
    {/if}
  {/snippet}
</Loaded>

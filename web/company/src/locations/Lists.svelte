<script lang="ts">
  // The lists of locations, charge points and fault reports.
  import MapPin from '@lucide/svelte/icons/map-pin';
  import Plus from '@lucide/svelte/icons/plus';
  import Upload from '@lucide/svelte/icons/upload';
  import { resource } from '../../../shared/resource.svelte';
  import Empty from '../../../shared/ui/Empty.svelte';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import Navigation from '../../../shared/ui/Navigation.svelte';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import FaultReports from '../reports/FaultReports.svelte';
  import { may } from '../world';
  import { readList, refreshMs } from './api';
  import EvseTable from './EvseTable.svelte';
  import LocationTable from './LocationTable.svelte';
  import RenewOffers from './RenewOffers.svelte';
  import { t } from './texts';

  const { tab }: { tab: string } = $props();

  const tabs = [['locations', 'locations'], ['chargers', 'evses'], ['reports', 'reports']] as const;
  const list = resource((signal) => readList(signal));

  // A long list is refreshed less often: once a minute with 12,000 charge points or more.
  $effect(() => {
    if (list.data === undefined && list.error === null) {
      return undefined;
    }
    const periodMs = Math.min(Math.max(5 * (list.data?.evses.length ?? 0), refreshMs), 60_000);
    const timer = setInterval(() => document.hidden || list.refresh(), periodMs);
    return () => clearInterval(timer);
  });

  const summary = $derived(list.data && $t('summary', {
    locations: list.data.locations.length, evses: list.data.evses.length,
  }));
</script>

<PageHeader title={$t('locations')} subtitle={summary}>
  {#if $may('operate')}
    {#if list.data?.evses.length}<RenewOffers changed={list.refresh} />{/if}
    <a class="button" href="#/import"><Upload aria-hidden="true" />{$t('import')}</a>
    <a class="button primary" href="#/locations/new">
      <Plus aria-hidden="true" />{$t('addLocation')}
    </a>
  {/if}
</PageHeader>
<Navigation
  label={$t('views')}
  items={tabs.map(([path, name]) => ({ href: `#/${path}`, label: $t(name), isCurrent: path === tab }))}
/>
{#if tab === 'reports'}
  <FaultReports />
{:else}
  <Loaded from={list}>
    {#snippet children(data)}
      {#if data.locations.length === 0}
        <Empty title={$t('empty')} text={$t('empty.text')} icon={MapPin} />
      {:else if tab === 'chargers'}<EvseTable list={data} />
      {:else}<LocationTable list={data} />{/if}
    {/snippet}
  </Loaded>
{/if}

<script lang="ts">
  // The lists of locations, charge points and fault reports.
  import MapPin from '@lucide/svelte/icons/map-pin';
  import Plus from '@lucide/svelte/icons/plus';
  import Upload from '@lucide/svelte/icons/upload';
  import { resource } from '../../../shared/resource.svelte';
  import { address, setQuery } from '../../../shared/router';
  import Empty from '../../../shared/ui/Empty.svelte';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import Navigation from '../../../shared/ui/Navigation.svelte';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import FaultReports from '../reports/FaultReports.svelte';
  import { may } from '../world';
  import { readPage, refreshMs } from './api';
  import EvseTable from './EvseTable.svelte';
  import LocationTable from './LocationTable.svelte';
  import { t } from './texts';

  const { tab }: { tab: string } = $props();

  const tabs = [['locations', 'locations'], ['chargers', 'evses'], ['reports', 'reports']] as const;
  const typingMs = 200;
  /** Whether the company has more than one page. The node then searches, instead of the browser. */
  let isLarge = $state(false);
  const asked = (name: string) => (isLarge ? $address.query.get(name) ?? '' : '');
  const text = $derived(asked('q').slice(0, 200));
  const status = $derived(asked('status'));
  /** The start of the current page. It belongs to one search. */
  let start = $state({ search: '', after: '' });
  const after = $derived(start.search === `${status} ${text}` ? start.after : '');

  const list = resource(async (signal) => {
    const query = { text, status, after };
    if (text !== '') {
      await new Promise((resume) => setTimeout(resume, typingMs));
    }
    const page = await readPage(signal, query);
    isLarge ||= Boolean(page.next);
    return page;
  }, refreshMs);

  function turn(to: string) {
    start = { search: `${status} ${text}`, after: to };
    setQuery({ page: '' });
  }

  const summary = $derived(list.data && $t('summary', {
    locations: list.data.locationCount ?? 0, evses: list.data.evseCount ?? 0,
  }));
</script>

<PageHeader title={$t('locations')} subtitle={summary}>
  {#if $may('operate')}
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
      {#if data.next ?? after}
        <div class="actions">
          <p class="soft">{$t('partial', { n: data.locations.length })}</p>
          <button type="button" class="button" disabled={after === ''} onclick={() => turn('')}>
            {$t('partial.first')}
          </button>
          <button type="button" class="button" disabled={!data.next} onclick={() => turn(data.next ?? '')}>
            {$t('partial.next')}
          </button>
        </div>
      {/if}
      {#if data.locationCount === 0}
        <Empty title={$t('empty')} text={$t('empty.text')} icon={MapPin} />
      {:else if tab === 'chargers'}<EvseTable list={data} changed={list.refresh} />
      {:else}<LocationTable list={data} changed={list.refresh} />{/if}
    {/snippet}
  </Loaded>
{/if}

<script lang="ts">
  import { resource } from '../../../shared/resource.svelte';
  import { address, setQuery } from '../../../shared/router';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import type { Facts } from '../answers';
  import { refreshMs } from '../locations/api';
  import { boundsOf } from '../sessions/history';
  import Checklist from '../setup/Checklist.svelte';
  import { control, ledgerMs } from '../world';
  import Attention from './Attention.svelte';
  import Charts from './Charts.svelte';
  import DriverFigures from './DriverFigures.svelte';
  import Figures from './Figures.svelte';
  import Live from './Live.svelte';
  import { t } from './texts';

  const { facts }: { facts: Facts } = $props();

  const ranges = [7, 30, 90];
  const days = $derived(ranges.find((n) => String(n) === $address.query.get('days')) ?? 30);
  const isRunning = $derived(facts.status.phase === 'RUNNING');
  const overview = resource(
    async (signal) => (isRunning ? control.get('/overview', signal, { days }) : null),
    refreshMs,
  );

  const totalsMs = 60_000;
  const from = $derived(boundsOf(String(days), $ledgerMs).from ?? '');
  const filter = $derived<Record<string, string>>({ from, ownDrivers: 'true' });
  const sold = resource(async (signal) => (isRunning
    ? { days, totals: await control.get('/session-history/totals', signal, filter) }
    : null), totalsMs);
  const hasSold = $derived(Boolean(sold.data?.totals.sessions) || Boolean(sold.data?.totals.billed.length));
</script>

<PageHeader title={$t('title')}>
  <div class="actions" role="group" aria-label={$t('range')}>
    {#each ranges as n (n)}
      <button
        type="button"
        class="button"
        aria-pressed={days === n}
        onclick={() => setQuery({ days: String(n) })}>{$t('days', { n })}</button
      >
    {/each}
  </div>
</PageHeader>
<Checklist {facts} />
<Loaded from={overview}>
  {#snippet children(data)}
    {#if data && (!hasSold || data.statuses.length > 0 || data.days.some((day) => day.sessions > 0))}
      <Figures overview={data} />
    {/if}
  {/snippet}
</Loaded>
{#if sold.data && hasSold}<DriverFigures {...sold.data} />{/if}
<div class="grid" style:--column="24rem">
  <Attention {facts} overview={overview.data ?? undefined} />
  {#if overview.data}<Live {facts} overview={overview.data} />{/if}
</div>
{#if overview.data}<Charts overview={overview.data} />{/if}

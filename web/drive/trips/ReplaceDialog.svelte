<script lang="ts">
  // Offers other chargers for a stop. Those that fit the rest of the trip come first.
  import { untrack } from 'svelte';
  import { formatDistance } from '../../shared/map/geo';
  import { language } from '../../shared/reader';
  import { resource } from '../../shared/resource.svelte';
  import { t } from './change.texts';
  import ChangeDialog from './ChangeDialog.svelte';
  import type { Swap } from './changes';
  import Charger from './Charger.svelte';
  import { check } from './check.svelte';
  import { duration, period } from './format';
  import { expectedMs } from './late';
  import type { Journey } from './model';
  import { compareOptions, windowOf } from './moves';
  import Options from './Options.svelte';
  import { spotOf, zoneOf } from './places';
  import { t as tripText } from './trips.texts';

  const { journey, swaps, close }: { journey: Journey; swaps: Swap[]; close: () => void } = $props();

  // The choices must not change under the driver's finger.
  const loaded = resource(() => untrack(async () => {
    const asked = journey;
    const found = [];
    for (const swap of swaps) {
      const checked = await check(asked, { swap }, true);
      const n = checked?.changes?.filter(({ leg }) => leg !== swap.stop.leg).length ?? 0;
      found.push({ swap, checked, n });
    }
    return found.sort(compareOptions);
  }));

  let chosen = $state(0);
</script>

<ChangeDialog
  {journey}
  title={$tripText('replace')}
  confirm={$t('replace.confirm')}
  wish={loaded.data?.[chosen]}
  {close}
>
  {#if loaded.data}
    <Options label={$tripText('replace')} items={loaded.data} bind:chosen>
      {#snippet children(option)}
        {const { swap: { stop, by }, checked, n } = $derived(option)}
        {const window = $derived(windowOf(option))}
        {const laterMs = $derived(Date.parse(window.from) - Math.max(expectedMs(stop), Date.parse(stop.window.from)))}
        <strong>{spotOf(by).name}</strong>
        <Charger evse={by.evse} />
        <span>{$period(window, zoneOf(by))}</span>
        {#if laterMs > 0}<span class="small">{$t('replace.later', { time: duration(laterMs) })}</span>{/if}
        <!-- eslint-disable-next-line @typescript-eslint/no-unsafe-in -- ESLint cannot infer a snippet's types. -->
        {#if 'distanceM' in by && by.distanceM > 0}
          <span class="soft small">{$tripText('away', { distance: formatDistance(by.distanceM, $language) })}</span>
        {/if}
        {#if checked?.problem}
          {const isLow = $derived(checked.problem.reason === 'LOW_BATTERY')}
          <span class="small risky">{$t(isLow ? 'rest.low' : 'rest.broken')}</span>
        {:else if n > 0}
          <span class="small">{$t('rest.moves', { n })}</span>
        {/if}
      {/snippet}
    </Options>
  {/if}
</ChangeDialog>

<style>
  .risky {
    color: var(--bad);
    font-weight: 550;
  }
</style>

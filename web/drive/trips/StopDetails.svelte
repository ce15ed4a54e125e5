<script lang="ts">
  // The prices, the code and the possible changes of a stop that is open or charging.
  import { wallMs } from '../../shared/reader';
  import Copy from '../../shared/ui/Copy.svelte';
  import Prices from '../../shared/ui/Prices.svelte';
  import { driver } from '../driver.svelte';
  import { network } from '../network.svelte';
  import { grouped, isOpen, replacementsOf, type ShownStop } from './model';
  import { pricesOf } from './terms';
  import { t } from './trips.texts';

  interface Props {
    stop: ShownStop;
    /** Whether another change to the trip is pending. */
    isBusy: boolean;
    change: (kind: 'cancel' | 'extend' | 'replace') => void;
  }
  const { stop, isBusy, change }: Props = $props();

  const now = $derived(driver.now($wallMs));
  const tariff = $derived(pricesOf(stop.evse, stop));
  // A stop without a plan was reserved at a charger that the app could not start.
  const isCodeShown = $derived(!stop.planned);
  const cannot = $derived(isBusy || driver.state !== 'online');
</script>

{#if !stop.isUnreserved}<p class="soft small">{$t('limit.how')}</p>{/if}
<div class="actions">
  {#if stop.state === 'CONFIRMED' || stop.state === 'CHARGING'}
    <button type="button" class="button" disabled={cannot} onclick={() => change('extend')}>
      {$t('extend')}
    </button>
  {/if}
  {#if isOpen(stop, now)}
    {#if replacementsOf(stop, now).length > 0}
      <button type="button" class="button" disabled={cannot} onclick={() => change('replace')}>
        {$t('replace')}
      </button>
    {/if}
    <button type="button" class="button" disabled={isBusy} onclick={() => change('cancel')}>
      {$t('cancel')}
    </button>
  {/if}
</div>
<div>
  {#if network.isLoaded && stop.tariff}
    <details>
      <summary>{$t('prices')}</summary>
      {#if tariff}<Prices {tariff} />{:else}<p>{$t('prices.pinned')}</p>{/if}
    </details>
  {/if}
  {#if stop.plugCode && stop.state === 'CONFIRMED'}
    <details open={isCodeShown}>
      <summary>{$t('code.title')}</summary>
      <p class="soft small">{$t('code.how')}</p>
      <p class="code">
        <code>{grouped(stop.plugCode)}</code>
        <Copy value={stop.plugCode} what={$t('code')} labeled />
      </p>
    </details>
  {/if}
</div>

<style>
  summary {
    padding: 0.45rem 0;
    color: var(--accent);
    font-weight: 550;
    cursor: pointer;
  }

  .actions .button {
    flex: auto;
  }

  .code {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 0.5rem;
    margin-top: 0.5rem;
  }

  code {
    font-size: 1.05rem;
    font-weight: 650;
    user-select: all;
  }
</style>

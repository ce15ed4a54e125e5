<script lang="ts">
  import type { Snippet } from 'svelte';
  import { energy, money } from '../../shared/format';
  import { language } from '../../shared/reader';
  import Badge from '../../shared/ui/Badge.svelte';
  import { moment } from '../../shared/zones';
  import type { Receipt } from '../account/api';
  import { percent, period } from './format';
  import { isActive, receiptIdsOf, tones, type ShownStop, type Status } from './model';
  import { siteOf, spotOf, zoneOf } from './places';
  import { t } from './trips.texts';

  interface Props {
    stop: ShownStop;
    number: number;
    status: Status;
    targetPermille: number | undefined;
    /** Those of the whole trip. */
    receipts: Receipt[];
    children: Snippet;
  }
  const { stop, number, status, targetPermille, receipts, children }: Props = $props();

  const own = $derived(receiptIdsOf(stop).flatMap((id) => receipts.find((each) => each.id === id) ?? []));

  function describe({ cost, original, energyWh, state, isFee, details }: Receipt): string {
    const values = { energy: energy(energyWh, $language), price: cost ? money(cost, $language) : '—' };
    if (!isFee) {
      return $t(state === 'PENDING' || state === 'CHARGING' ? 'billed.pending' : 'billed', values);
    }
    return original && cost?.amount === 0
      ? $t('billed.refunded', { price: money(original, $language) })
      : $t(details?.feeReason === 'REPLACED' ? 'billed.moved' : 'billed.fee', values);
  }

  const mayBeCredited = ({ cost, details, place }: Receipt) => details?.feeReason === 'REPLACED'
    && cost?.amount !== 0 && isActive(status) && siteOf(place.evse) === siteOf(stop.evse);
</script>

<li class={{ ended: !isActive(status) }}>
  <span class="mark" aria-hidden="true">{number}</span>
  <div>
    <p class="row spread">
      <strong>{spotOf(stop).name}</strong>
      <Badge text={$t(`status.${status}`)} tone={tones[status]} />
    </p>
    <p class="soft">
      {stop.isUnreserved
        ? $moment(stop.planned?.arrival ?? stop.window.from, zoneOf(stop))
        : $period(stop.window, zoneOf(stop))}
    </p>
    {#if isActive(status) && targetPermille !== undefined}
      <p>{$t('target')} {percent(targetPermille)}</p>
    {/if}
    {#each own as receipt (receipt.id)}
      <p>{describe(receipt)} · <a href="#/receipts/{receipt.id}">{$t('receipt')}</a></p>
      {#if mayBeCredited(receipt)}<p class="soft small">{$t('change.credited')}</p>{/if}
    {:else}
      {#if stop.visit?.ended}
        <p>{energy(stop.visit.energyWh, $language)}</p>
      {:else if stop.state === 'CANCELED' && !stop.canceledAt}
        <p>{$t('billed.nothing')}</p>
      {/if}
    {/each}
    {@render children()}
  </div>
</li>

<style>
  li {
    display: grid;
    grid-template-columns: 24px minmax(0, 1fr);
    gap: 0.7rem;
    padding: 0.7rem 0;
    border-top: 1px solid var(--faint);
    overflow-wrap: anywhere;
  }

  .mark {
    display: grid;
    place-items: center;
    height: 24px;
    border-radius: 50%;
    background: var(--accent);
    color: var(--on-accent);
    font-size: 12px;
    font-weight: 650;
  }

  .ended .mark {
    background: var(--soft);
    color: var(--card);
  }
</style>

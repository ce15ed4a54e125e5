<script lang="ts">
  // The terms of one stop, the same before and after it is reserved.
  import { energy, money } from '../../shared/format';
  import { language, wallMs } from '../../shared/reader';
  import type { Money, Window } from '../contract';
  import { driver } from '../driver.svelte';
  import { cancellationText, percent, period } from './format';
  import { t } from './trips.texts';

  interface Props {
    window: Window;
    zone: string | undefined;
    energyWh: number;
    priceCap: Money;
    estimate?: Money | undefined;
    targetPermille?: number | undefined;
    noShowFee?: Money | undefined;
    freeUntil?: string | undefined;
    /** Set if the page states once, for all stops, that there is no fee. */
    hidesNoFee?: boolean;
  }
  const {
    window, zone, energyWh, priceCap, estimate, targetPermille, noShowFee, freeUntil, hidesNoFee = false,
  }: Props = $props();
</script>

<dl>
  <dt>{$t('window')}</dt>
  <dd>{$period(window, zone)}</dd>
  {#if targetPermille !== undefined}
    <dt>{$t('target')}</dt>
    <dd>{percent(targetPermille)}</dd>
  {/if}
  <dt>{$t('limit')}</dt>
  <dd>{energy(energyWh, $language)}</dd>
  {#if estimate}
    <dt>{$t('estimate')}</dt>
    <dd>{money(estimate, $language)}</dd>
  {/if}
  <dt>{$t('max')}</dt>
  <dd>{money(priceCap, $language)}</dd>
  {#if noShowFee && noShowFee.amount > 0}
    <dt>{$t('noShow')}</dt>
    <dd>{money(noShowFee, $language)}</dd>
    <dt>{$t('cancellation')}</dt>
    <dd>{$cancellationText(noShowFee, freeUntil, driver.now($wallMs), zone)}</dd>
  {:else if noShowFee && !hidesNoFee}
    <dt>{$t('noShowOrCancellation')}</dt>
    <dd>{$t('fee.none')}</dd>
  {/if}
</dl>

<style>
  dl {
    display: grid;
    grid-template-columns: fit-content(44%) minmax(0, 1fr);
    gap: 0.3rem 0.8rem;
    margin: 0;
  }

  dt {
    color: var(--soft);
  }

  dd {
    margin: 0;
    font-variant-numeric: tabular-nums;
    font-weight: 550;
    text-align: right;
  }
</style>

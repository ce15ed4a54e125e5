<script lang="ts">
  import BatteryCharging from '@lucide/svelte/icons/battery-charging';
  import Banknote from '@lucide/svelte/icons/banknote';
  import Gauge from '@lucide/svelte/icons/gauge';
  import Zap from '@lucide/svelte/icons/zap';
  import { energy, integer } from '../../../shared/format';
  import Stat from '../../../shared/ui/Stat.svelte';
  import type { Overview } from '../locations/api';
  import { percent } from '../locations/status';
  import { cash, language, when } from '../world';
  import { amountIn, change, currenciesOf, halves, total } from './figures';
  import { t } from './texts';

  const { overview }: { overview: Overview } = $props();

  type Value = Parameters<typeof total>[1];
  const { before, shown } = $derived(halves(overview.days));

  /** Whether the node has not counted the blocks of some of these days. */
  const lacks = (days: Overview['days']) =>
    Date.parse(overview.countedSince ?? '') > Date.parse(days[0]?.day ?? '');

  function trend(value: Value): string {
    if (lacks(shown)) {
      return $t('incomplete', { time: $when(overview.countedSince ?? '', 'minute') });
    }
    const changed = lacks(before) ? null : change(total(shown, value), total(before, value), $language);
    const n = shown.length;
    return changed === null ? $t('trend.none', { n }) : $t('trend', { change: changed, n });
  }
</script>

<div class="grid" style:--column="9.5rem">
  <Stat
    label={$t('energy')}
    icon={Zap}
    value={energy(total(shown, (day) => day.energyWh), $language)}
    detail={trend((day) => day.energyWh)}
  />
  {#each currenciesOf(overview.days) as currency (currency)}
    {const value: Value = $derived((day) => amountIn(day.revenue, currency))}
    <Stat
      label={$t('revenue')}
      icon={Banknote}
      value={$cash({ amount: total(shown, value), currency })}
      detail={trend(value)}
      href="#/finance"
    />
  {:else}
    <Stat label={$t('revenue')} icon={Banknote} value={$t('revenue.none')} detail={trend(() => 0)} />
  {/each}
  <Stat
    label={$t('sessions')}
    icon={BatteryCharging}
    value={integer(total(shown, (day) => day.sessions), $language)}
    detail={trend((day) => day.sessions)}
    href="#/sessions"
  />
  {#if overview.statuses.length > 0}
    <Stat
      label={$t('uptime')}
      icon={Gauge}
      value={percent(overview.uptimePermille, $language)}
      detail={overview.uptimeSince
        ? $t('incomplete', { time: $when(overview.uptimeSince, 'minute') })
        : $t('uptime.detail')}
      href="#/chargers?sort=uptime"
    />
  {/if}
</div>

<script lang="ts">
  import { energy } from '../../../shared/format';
  import DayChart from '../../../shared/ui/DayChart.svelte';
  import type { Overview } from '../locations/api';
  import { cash, language } from '../world';
  import { amountIn, currenciesOf, halves } from './figures';
  import { t } from './texts';

  const { overview }: { overview: Overview } = $props();

  // A refresh without new sessions must not redraw the charts under the pointer.
  const text = $derived(JSON.stringify(halves(overview.days).shown));
  const days = $derived(JSON.parse(text) as Overview['days']);
  const currencies = $derived(currenciesOf(days));
</script>

{#if days.some((day) => day.sessions > 0)}
  <div class="grid" style:--column="24rem">
    <DayChart
      title={$t('chart.energy')}
      bars={days.map(({ day, energyWh }) => ({ day, whole: energyWh }))}
      whole={$t('energy')}
      show={(wh) => energy(wh, $language)}
    />
    {#each currencies as currency (currency)}
      <DayChart
        title={$t('chart.revenue') + (currencies.length > 1 ? ` (${currency})` : '')}
        bars={days.map(({ day, revenue, roamingRevenue }) => ({
          day, whole: amountIn(revenue, currency), part: amountIn(roamingRevenue, currency),
        }))}
        whole={$t('total')}
        part={$t('roaming')}
        rest={$t('own')}
        show={(amount) => $cash({ amount: Math.round(amount), currency })}
      />
    {/each}
  </div>
{/if}

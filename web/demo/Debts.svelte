<script lang="ts">
  import Amount from '../explorer/src/parts/Amount.svelte';
  import Company from '../explorer/src/parts/Company.svelte';
  import { t } from './demo.texts';
  import type { Money } from './state';

  const { money }: { money: Money | null } = $props();
</script>

<section class="card" aria-label={$t('debts')}>
  <h2>{$t('debts')}</h2>
  {#if money}
    {#each new Set([money.period, ...money.debts.map((debt) => debt.period).sort((a, b) => b - a)]) as period (period)}
      <h3 class="soft">{$t(period === money.period ? 'debts.open' : 'debts.closed', { period })}</h3>
      {#each money.debts.filter((debt) => debt.period === period) as debt, i (i)}
        <p>
          <span><Company id={debt.from} /> <span class="soft">{$t('owes')}</span> <Company id={debt.to} /></span>
          <strong class="number"><Amount value={debt} /></strong>
        </p>
      {:else}
        <p>{$t('debts.none')}</p>
      {/each}
    {/each}
  {:else}
    <p class="soft">{$t('loading')}</p>
  {/if}
</section>

<style>
  h3 {
    margin: 0.6rem 0 0.2rem;
    font-size: 0.8rem;
    font-weight: 500;
  }

  p {
    display: flex;
    justify-content: space-between;
    gap: 0.5rem;
    padding: 0.15rem 0;
    font-size: 0.86rem;
  }
</style>

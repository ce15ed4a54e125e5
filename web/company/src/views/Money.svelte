<script lang="ts">
  import type { Facts } from '../answers';
  import DisputeCard from '../parts/DisputeCard.svelte';
  import Limits from '../parts/Limits.svelte';
  import Payments from '../parts/Payments.svelte';
  import Statements from '../parts/Statements.svelte';
  import When from '../parts/When.svelte';
  import { cash, named, t } from '../world';

  interface Props { facts: Facts }
  const { facts }: Props = $props();

  const accounts = $derived(facts.accounts);
  const self = $derived(facts.signIn.company);
  const disputes = $derived(accounts?.disputes ?? []);
</script>

<h1 tabindex="-1">{$t('nav.money')}</h1>
{#if accounts === null}
  <p class="card">{$t('noNetwork')}</p>
{:else}
  {#if disputes.length > 0}
    <section class="card">
      <h2>{$t('dispute.title')}</h2>
      <div class="stack">
        {#each disputes as { dispute, until, cdr, impossibleEnergy = false } (dispute.session)}
          <DisputeCard {dispute} {until} bill={cdr} {impossibleEnergy} {self} />
        {/each}
      </div>
    </section>
  {/if}

  <Payments open={accounts.open} {self} />

  <section class="card">
    <h2>{$t('period.title', { n: accounts.period })}</h2>
    <p class="soft small">
      {$t('period.since')} <When at={accounts.from} far={false} />{#if accounts.cutOff}{'. '}{$t(
          'period.ends',
        )} <When at={accounts.cutOff} />{/if}
    </p>
    {#if accounts.forecast.length === 0}
      <p>{$t('period.none')}</p>
    {:else}
      <table class="folds">
        <thead>
          <tr>
            <th>{$t('company')}</th>
            <th class="number">{$t('period.now')}</th>
            <th class="number">{$t('period.forecast')}</th>
          </tr>
        </thead>
        <tbody>
          {#each accounts.forecast as each (`${each.company} ${each.net.currency}`)}
            {@const now = accounts.positions.find(
              (one) => one.company === each.company && one.net.currency === each.net.currency)}
            <tr>
              <td data-name={$t('company')}
                >{#if each.company === self}<strong>{$named(each.company)}</strong
                  >{:else}{$named(each.company)}{/if}</td
              >
              <td class="number" data-name={$t('period.now')}
                >{$cash(now?.net ?? { amount: 0, currency: each.net.currency }, true)}</td
              >
              <td class="number" data-name={$t('period.forecast')}>{$cash(each.net, true)}</td>
            </tr>
          {/each}
        </tbody>
      </table>
      <p class="soft small">{$t('period.signs')}</p>
    {/if}
  </section>

  <Limits {facts} limits={accounts.limits} />
  <Statements newest={accounts.period} />
{/if}

<style>
  section p {
    margin: 0.3rem 0;
  }
</style>

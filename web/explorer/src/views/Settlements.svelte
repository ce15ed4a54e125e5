<script lang="ts">
  import type { Settlement } from '../api';
  import { sumsOf, visible } from '../../../shared/format';
  import { settlementList } from '../lists';
  import { loadList } from '../load.svelte';
  import Amount from '../parts/Amount.svelte';
  import State from '../parts/State.svelte';
  import More from '../parts/More.svelte';
  import Result from '../parts/Result.svelte';
  import Time from '../parts/Time.svelte';
  import { link } from '../../../shared/router';
  import { t } from '../world';

  const list = loadList(() => settlementList);
  const moved = (settlement: Settlement) => sumsOf(settlement.payments.map((each) => each.amount));
</script>

<div class="stack">
  <Result from={list}>
    {#snippet children(settlements)}
      <section class="card">
        {#if settlements.length > 0}
          <table class="folds">
            <caption class="hidden">{$t('nav.settlements')}</caption>
            <thead>
              <tr>
                <th scope="col">{$t('settlement.period')}</th>
                <th scope="col">{$t('settlement.state')}</th>
                <th scope="col">{$t('settlement.from')}</th>
                <th scope="col">{$t('settlement.until')}</th>
                <th scope="col" class="number">{$t('settlement.payments')}</th>
                <th scope="col" class="number">{$t('settlement.amount')}</th>
              </tr>
            </thead>
            <tbody>
              {#each settlements as settlement (settlement.period)}
                <tr>
                  <td data-name={$t('settlement.period')}
                    ><a href={link(['settlements', settlement.period])}
                      >{$t('settlement.title', { period: visible(settlement.period) })}</a
                    ></td
                  >
                  <td data-name={$t('settlement.state')}><State state={settlement.state} /></td>
                  <td data-name={$t('settlement.from')}>
                    <Time value={settlement.from} form="minute" />
                  </td>
                  <td data-name={$t('settlement.until')}>
                    <Time value={settlement.until} form="minute" />
                  </td>
                  <td data-name={$t('settlement.payments')} class="number"
                    >{settlement.payments.length}</td
                  >
                  <td data-name={$t('settlement.amount')} class="number">
                    {#each moved(settlement) as sum (sum.currency)}
                      <div><Amount value={sum} /></div>
                    {:else}<Amount value={null} />{/each}
                  </td>
                </tr>
              {/each}
            </tbody>
          </table>
        {:else}
          <p class="soft">{$t('list.empty.settlements')}</p>
        {/if}
        <More {list} />
      </section>
    {/snippet}
  </Result>
</div>

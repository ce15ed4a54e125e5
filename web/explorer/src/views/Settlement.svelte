<script lang="ts">
  import { visible } from '../../../shared/format';
  import type { Finding } from '../claims';
  import { keys } from '../lists';
  import { load } from '../load.svelte';
  import Amount from '../parts/Amount.svelte';
  import Badge from '../parts/Badge.svelte';
  import Company from '../parts/Company.svelte';
  import Hash from '../parts/Hash.svelte';
  import Netting from '../parts/Netting.svelte';
  import Positions from '../parts/Positions.svelte';
  import Proven from '../parts/Proven.svelte';
  import Shell from '../parts/Shell.svelte';
  import Time from '../parts/Time.svelte';
  import { link } from '../route';
  import { settlementClaim } from '../stateClaims';
  import { api, t } from '../world';

  interface Props {
    period: string;
  }
  const { period }: Props = $props();

  const loaded = load(
    () => keys.settlement(period),
    (signal) => api.settlement(period, signal),
    { follow: true },
  );
  let finding = $state.raw<Finding | null>(null);
</script>

<div class="stack">
  <h1 tabindex="-1">{$t('settlement.title', { period: visible(period) })}</h1>
  <Shell from={loaded}>
    {#snippet children(settlement)}
      <Proven
        what={$t('proven.settlement')}
        claim={settlementClaim(period)}
        shown={settlement}
        read={() => api.settlement(period)}
        again={loaded.again}
        found={(now: Finding | null) => (finding = now)}
      />
      <section class="card">
        <dl class="facts">
          <dt>{$t('settlement.state')}</dt>
          <dd><Badge state={settlement.state} /></dd>
          {#if settlement.currencies.length > 0}
            <dt>{$t('settlement.currency')}</dt>
            <dd>{visible(settlement.currencies.join(', '))}</dd>
          {/if}
          <dt>{$t('settlement.from')}</dt>
          <dd><Time value={settlement.from} /></dd>
          <dt>{$t('settlement.until')}</dt>
          <dd><Time value={settlement.until} /></dd>
          {#if settlement.transaction}
            <dt>{$t('transaction.title')}</dt>
            <dd>
              <Hash
                value={settlement.transaction}
                what={$t('transaction.title')}
                href={link(['transactions', settlement.transaction])}
              />
            </dd>
          {/if}
        </dl>
      </section>
      <section class="card" aria-labelledby="positions">
        <h2 id="positions">{$t('settlement.positions')}</h2>
        {#if settlement.positions.length > 0}
          <Positions positions={settlement.positions} />
        {:else}
          <p class="soft">{$t('list.empty.positions')}</p>
        {/if}
      </section>
      {#if settlement.positions.length > 0}<Netting {settlement} {finding} />{/if}
      <section class="card" aria-labelledby="payments">
        <h2 id="payments">{$t('settlement.payments')}</h2>
        {#if settlement.payments.length > 0}
          <table class="folds">
            <thead>
              <tr>
                <th scope="col">{$t('settlement.payer')}</th>
                <th scope="col">{$t('settlement.payee')}</th>
                <th scope="col" class="number">{$t('settlement.amount')}</th>
                <th scope="col">{$t('settlement.state')}</th>
                <th scope="col">{$t('settlement.reference')}</th>
              </tr>
            </thead>
            <tbody>
              {#each settlement.payments as payment, i (i)}
                <tr>
                  <td data-name={$t('settlement.payer')}><Company id={payment.from} /></td>
                  <td data-name={$t('settlement.payee')}><Company id={payment.to} /></td>
                  <td data-name={$t('settlement.amount')} class="number"
                    ><Amount value={payment.amount} /></td
                  >
                  <td data-name={$t('settlement.state')}><Badge state={payment.state} /></td>
                  <td data-name={$t('settlement.reference')}
                    ><Hash
                      value={payment.reference ?? ''}
                      what={$t('settlement.reference')}
                    /></td
                  >
                </tr>
              {/each}
            </tbody>
          </table>
        {:else}
          <p class="soft">{$t('list.empty.payments')}</p>
        {/if}
      </section>
    {/snippet}
  </Shell>
</div>

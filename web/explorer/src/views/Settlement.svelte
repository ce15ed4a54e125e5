<script lang="ts">
  import { visible } from '../../../shared/format';
  import type { Finding } from '../claims';
  import { keys } from '../lists';
  import { load } from '../load.svelte';
  import Amount from '../parts/Amount.svelte';
  import State from '../parts/State.svelte';
  import Company from '../parts/Company.svelte';
  import Hash from '../parts/Hash.svelte';
  import NettedItems from '../parts/NettedItems.svelte';
  import Netting from '../parts/Netting.svelte';
  import Positions from '../parts/Positions.svelte';
  import Proven from '../parts/Proven.svelte';
  import Result from '../parts/Result.svelte';
  import Time from '../parts/Time.svelte';
  import { link } from '../../../shared/router';
  import { settlementClaim } from '../stateClaims';
  import { api, live, t } from '../world';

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

  /** The text that the bank transfer carries, as Settlement/Banks/PaymentReference.cs builds it. */
  const reference = (number: number | null) => $live.network === null || number === null
    ? ''
    : `TOMADA-${$live.network.id.slice(0, 8)}-${period}-${number}`;
</script>

<div class="stack">
  <Result from={loaded}>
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
          <dd><State state={settlement.state} /></dd>
          {#if settlement.currencies.length > 0}
            <dt>{$t('settlement.currency')}</dt>
            <dd>{visible(settlement.currencies.join(', '))}</dd>
          {/if}
          {#if settlement.month}
            <dt>{$t('settlement.month')}</dt>
            <dd>{visible(`${settlement.month} (${settlement.timeZone ?? ''})`)}</dd>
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
                  <td data-name={$t('settlement.state')}>
                    <State state={payment.state} />
                    {#if payment.kind !== null}<State state={payment.kind} />{/if}
                  </td>
                  <td data-name={$t('settlement.reference')}>
                    <Hash
                      value={reference(payment.number)}
                      what={$t('settlement.reference')}
                      whole
                    />
                  </td>
                </tr>
              {/each}
            </tbody>
          </table>
        {:else}
          <p class="soft">{$t('list.empty.payments')}</p>
        {/if}
      </section>
      <!-- The list grows until the period is netted, so it is read again then. -->
      {#if settlement.state !== 'OPEN'}
        {#key settlement.state === 'CUT_OFF'}<NettedItems {settlement} />{/key}
      {/if}
      {#if settlement.positions.length > 0}<Netting {settlement} {finding} />{/if}
    {/snippet}
  </Result>
</div>

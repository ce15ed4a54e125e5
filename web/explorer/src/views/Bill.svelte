<script lang="ts">
  import { cdrStatus, totalOf, type Line } from '../bill';
  import type { Finding } from '../claims';
  import { exactEnergy, money, unitPrice, visible } from '../../../shared/format';
  import { fromBilled, itemize } from '../../../shared/priceLines';
  import { keys } from '../lists';
  import { load } from '../load.svelte';
  import Amount from '../parts/Amount.svelte';
  import State from '../parts/State.svelte';
  import Checked from '../parts/Checked.svelte';
  import Company from '../parts/Company.svelte';
  import Dispute from '../parts/Dispute.svelte';
  import Hash from '../parts/Hash.svelte';
  import Owed from '../parts/Owed.svelte';
  import Proven from '../parts/Proven.svelte';
  import Result from '../parts/Result.svelte';
  import { link } from '../../../shared/router';
  import { billClaim } from '../stateClaims';
  import { isIssued, readBill } from '../wholeBill';
  import { api, during, language, nameOf, t } from '../world';

  interface Props {
    id: string;
  }
  const { id }: Props = $props();

  const loaded = load(
    () => keys.bill(id),
    (signal) => readBill(api, id, signal),
  );
  const [trip = '', stop = ''] = $derived(id.split('/'));

  const lineText = $derived((line: Line, currency: string) => {
    const amount = unitPrice(line.priceMicros, currency, $language);
    switch (line.type) {
      case 'ENERGY':
        return `${exactEnergy(line.volume, $language)} × ${$t('price.ENERGY', { amount })}`;
      case 'TIME': {
        const [minutes, seconds] = [Math.floor(line.volume / 60), line.volume % 60];
        const length = seconds === 0 ? `${minutes} min` : `${minutes} min ${seconds} s`;
        return `${length} × ${$t('price.TIME', { amount })}`;
      }
      default:
        return $t('price.FLAT', { amount });
    }
  });
  let finding = $state.raw<Finding | null>(null);
  /** A sum is only as good as the prices that it was made of. */
  const verdicts = $derived({
    same: finding?.state === 'checked' ? 'bill.same' : 'bill.sameAsShown',
    wrong: 'bill.wrong',
    part: 'bill.part',
  } as const);
</script>

<div class="stack">
  <Result from={loaded}>
    {#snippet children(bill)}
      {const { cdr, check, issued } = $derived(bill)}
      {const currency = $derived(cdr.total.currency)}
      <p class="total"><Owed charge={cdr} /></p>
      <Proven
        what={$t(bill.prices === null ? 'proven.amount' : 'proven.bill')}
        claim={billClaim}
        shown={bill}
        read={() => readBill(api, id)}
        again={loaded.again}
        found={(now: Finding | null) => (finding = now)}
      />
      {#if issued && finding !== null && finding.state !== 'checked' && finding.state !== 'lie'}<p>
          <span class="soft small">{$t('bill.issued')}</span>
          <Checked transaction={issued} agrees={isIssued(cdr, issued)} />
        </p>{/if}
      <Dispute {id} title={$t('dispute.title')} moved={loaded.again} />
      <section class="card">
        <dl class="facts">
          <dt>{$t('bill.payer')}</dt>
          <dd><Company id={cdr.home} linked /></dd>
          <dt>{$t('bill.payee')}</dt>
          <dd><Company id={cdr.owner} linked /></dd>
          <dt>{$t('bill.where')}</dt>
          <dd>
            {#if cdr.location}<a href={link(['sites', cdr.location])}
                >{$nameOf(cdr.evse)}</a
              >{:else}{visible(cdr.evse)}{/if}
          </dd>
          <dt>{$t('trip.window')}</dt>
          <dd>{$during(cdr.period.from, cdr.period.until)}</dd>
          <dt>{$t('trip.energy')}</dt>
          <dd>{exactEnergy(cdr.energyWh, $language)}</dd>
          {#if cdr.reverseChargedTax}
            <dt>{$t('bill.reverseCharge')}</dt>
            <dd>{$t('bill.taxLeftOut', { amount: money(cdr.reverseChargedTax, $language) })}</dd>
          {/if}
          <dt>{$t('trip.state')}</dt>
          <dd><State state={cdrStatus(cdr)} /></dd>
          <dt>{$t(bill.isAdHoc ? 'transaction.kind' : 'trip.title')}</dt>
          {const kind = $derived($t(bill.isAdHoc ? 'trip.adHoc' : 'trip.leg', { number: visible(stop) }))}
          {#if cdr.voucher === null}
            <dd><a href={link(['trips', trip])}>{kind}</a></dd>
          {:else}
            <dd>{kind}</dd>
            <dt>{$t('bill.voucher')}</dt>
            <dd><Hash value={cdr.voucher} what={$t('bill.voucher')} /></dd>
          {/if}
          {#if cdr.settledIn}
            <dt>{$t('search.period')}</dt>
            <dd><a href={link(['settlements', cdr.settledIn])}>{visible(cdr.settledIn)}</a></dd>
          {/if}
        </dl>
      </section>

      <section class="card" aria-labelledby="sum">
        <h2 id="sum">{$t('bill.how')}</h2>
        {#if check}
          {const rounding = $derived(
            check.lines.reduce((left, line) => left - totalOf([line], currency), check.sum),
          )}
          <dl class="sum">
            {#each check.lines as line (line.type)}
              <dt>{lineText(line, currency)}</dt>
              <dd><Amount value={{ amount: totalOf([line], currency), currency }} /></dd>
            {/each}
            {#if rounding !== 0}
              <dt>{$t('bill.rounding')}</dt>
              <dd><Amount value={{ amount: rounding, currency }} /></dd>
            {/if}
            <dt class="line">{$t('bill.sum')}</dt>
            <dd class="line"><Amount value={{ amount: check.sum, currency }} /></dd>
            {#if check.cap !== null}
              <dt class="soft">{$t(bill.isAdHoc ? 'bill.voucherCap' : 'bill.cap')}</dt>
              <dd class="soft"><Amount value={{ amount: check.cap, currency }} /></dd>
            {/if}
          </dl>
          {#if finding?.state !== 'lie' || check.verdict === 'wrong'}
            <p
              class="verdict {check.verdict}"
              role={check.verdict === 'wrong' ? 'alert' : 'status'}
            >
              {$t(verdicts[check.verdict], {
                owed: money({ amount: check.owed ?? check.sum, currency }, $language),
                total: money(cdr.total, $language),
              })}
            </p>
          {/if}
        {:else}
          {#if cdr.price !== null}
            {const rows = $derived(itemize(cdr.price.lines.map(fromBilled), cdr.total, $language))}
            <dl class="sum">
              {#each rows as { name, rate, cost }, at (at)}
                <dt>{name} <span class="soft small">{rate}</span></dt>
                <dd><Amount value={cost} /></dd>
              {/each}
              <dt class="line">{$t('bill.sum')}</dt>
              <dd class="line"><Amount value={cdr.total} /></dd>
            </dl>
          {/if}
          <p class="soft small unchecked">{$t('bill.notSimple')}</p>
        {/if}
      </section>

      <section class="card" aria-labelledby="written">
        <h2 id="written">{$t('transaction.written')}</h2>
        <dl class="facts">
          <dt>{$t('transaction.kind')}</dt>
          <dd class="mono">CDR</dd>
          <dt>{$t('transaction.id')}</dt>
          <dd><Hash value={cdr.id} what={$t('transaction.id')} whole /></dd>
          <dt>{$t('bill.prices')}</dt>
          <dd><Hash value={cdr.tariff} what={$t('bill.prices')} whole /></dd>
          {#if cdr.transaction}
            <dt>{$t('transaction.title')}</dt>
            <dd>
              <Hash
                value={cdr.transaction}
                what={$t('transaction.title')}
                href={link(['transactions', cdr.transaction])}
                whole
              />
            </dd>
          {/if}
        </dl>
      </section>
    {/snippet}
  </Result>
</div>

<style>
  .total {
    font-size: 2rem;
    font-weight: 650;
    line-height: 1.2;
    letter-spacing: -0.02em;
  }

  .sum {
    display: grid;
    grid-template-columns: minmax(0, 1fr) max-content;
    gap: 0.35rem 1.2rem;
    max-width: 36rem;
    margin: 0;
  }

  dd {
    margin: 0;
  }

  .sum dd {
    text-align: right;
  }

  .line {
    border-top: 1px solid var(--line);
    padding-top: 0.35rem;
    font-weight: 600;
  }

  .unchecked,
  .verdict {
    max-width: 36rem;
    margin-top: 0.9rem;
  }

  .verdict {
    padding: 0.6rem 0.9rem;
    border-left: 3px solid;
    border-radius: 4px;
  }

  .same {
    background: var(--accent-wash);
    color: var(--accent);
  }

  .part {
    background: var(--wait-wash);
    color: var(--wait);
  }

  .wrong {
    background: var(--bad-wash);
    color: var(--bad);
    font-size: 1.15rem;
    font-weight: 650;
  }
</style>

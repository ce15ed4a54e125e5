<script lang="ts">
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import { isRefused } from '../api';
  import { transactionList } from '../lists';
  import { loadList } from '../load.svelte';
  import More from '../parts/More.svelte';
  import Result from '../parts/Result.svelte';
  import TransactionRows from '../parts/TransactionRows.svelte';
  import { link } from '../../../shared/router';
  import { live, nameOf, t } from '../world';

  interface Props {
    kind: string;
    outcome: string;
    company: string;
  }
  const { kind, outcome, company }: Props = $props();

  // Kinds that are common enough to offer; any other can be typed.
  const kinds = [
    'ProposeTrip',
    'AnswerLeg',
    'AcceptLegs',
    'CancelTrip',
    'SnoozeTrip',
    'ExtendLeg',
    'BreakLeg',
    'StartSession',
    'ReportMeter',
    'EndSession',
    'ReportCharge',
    'RevokeCharge',
    'AcknowledgeCdr',
    'AcceptCdr',
    'DisputeCdr',
    'WithdrawDispute',
    'CreditCdr',
    'UpholdCdr',
    'VoteDispute',
    'SetCreditLimit',
    'ClosePeriod',
    'ReportPayment',
    'WithdrawPaymentReport',
    'ConfirmPayment',
    'DenyPayment',
    'VotePayment',
    'VoteWriteOff',
    'PutLocation',
    'PutEvse',
    'PutTariff',
    'PutOcpiTariff',
    'SetEvseAvailability',
    'WithdrawEvse',
    'WithdrawTariff',
    'WithdrawLocation',
    'SetRules',
    'PublishPage',
  ];

  const list = loadList(() => transactionList({ kind, outcome, company }));
  const filtered = $derived(kind !== '' || outcome !== '' || company !== '');
  const members = $derived($live.network?.members ?? []);

  // The address holds the filters, so that a filtered list can be shared.
  function narrow(change: Partial<Record<'kind' | 'outcome' | 'company', string>>) {
    location.hash = link(['transactions'], { kind, outcome, company, ...change });
  }

  const fits = (transaction: Parameters<typeof isRefused>[0] & { kind: string; company: string }) =>
    (kind === '' || transaction.kind === kind) &&
    (company === '' || transaction.company === company) &&
    (outcome === '' || isRefused(transaction) === (outcome === 'REFUSED'));
</script>

<div class="stack">
  <PageHeader title={$t('nav.transactions')} />
  <form
    class="fields"
    aria-label={$t('filter.label')}
    onsubmit={(event) => event.preventDefault()}
  >
    <label class="field">
      <span>{$t('filter.kind')}</span>
      <input
        list="kinds"
        value={kind}
        placeholder={$t('filter.kindHint')}
        maxlength="40"
        spellcheck="false"
        onchange={(event) => narrow({ kind: event.currentTarget.value.trim() })}
      />
      <datalist id="kinds"
        >{#each kinds as each (each)}<option value={each}></option>{/each}</datalist
      >
    </label>
    <label class="field">
      <span>{$t('filter.outcome')}</span>
      <select value={outcome} onchange={(event) => narrow({ outcome: event.currentTarget.value })}>
        <option value="">{$t('filter.any')}</option>
        <option value="APPLIED">{$t('outcome.accepted')}</option>
        <option value="REFUSED">{$t('outcome.refused')}</option>
      </select>
    </label>
    <label class="field">
      <span>{$t('filter.company')}</span>
      <select value={company} onchange={(event) => narrow({ company: event.currentTarget.value })}>
        <option value="">{$t('filter.any')}</option>
        {#each members as member (member)}<option value={member}>{$nameOf(member)}</option>{/each}
        {#if company !== '' && !members.includes(company)}
          <option value={company}>{$nameOf(company)}</option>
        {/if}
      </select>
    </label>
    {#if filtered}<a class="button" href={link(['transactions'])}>{$t('filter.clear')}</a>{/if}
  </form>
  <Result from={list}>
    {#snippet children(all)}
      {@const transactions = all.filter(fits)}
      <section class="card">
        {#if transactions.length > 0}
          <TransactionRows {transactions} label={$t('nav.transactions')} />
        {:else}
          <p class="soft">
            {#if list.hasMore}{$t('list.empty.soFar')}
            {:else if filtered}{$t('list.empty.filtered')}
            {:else}{$t('list.empty.transactions')}{/if}
          </p>
        {/if}
        <More {list} />
      </section>
    {/snippet}
  </Result>
</div>

<style>
  .field {
    flex: 0 1 10rem;
  }

  .field > :is(input, select) {
    width: 100%;
  }
</style>

<script lang="ts">
  import { isRefused } from '../api';
  import { transactionList } from '../lists';
  import { loadList } from '../load.svelte';
  import More from '../parts/More.svelte';
  import Shell from '../parts/Shell.svelte';
  import TransactionRows from '../parts/TransactionRows.svelte';
  import { link } from '../route';
  import { live, t } from '../world';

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
  <h1 tabindex="-1">{$t('nav.transactions')}</h1>
  <form
    class="filters"
    aria-label={$t('filter.label')}
    onsubmit={(event) => event.preventDefault()}
  >
    <label>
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
    <label>
      <span>{$t('filter.outcome')}</span>
      <select value={outcome} onchange={(event) => narrow({ outcome: event.currentTarget.value })}>
        <option value="">{$t('filter.any')}</option>
        <option value="APPLIED">{$t('outcome.accepted')}</option>
        <option value="REFUSED">{$t('outcome.refused')}</option>
      </select>
    </label>
    <label>
      <span>{$t('filter.company')}</span>
      <select value={company} onchange={(event) => narrow({ company: event.currentTarget.value })}>
        <option value="">{$t('filter.any')}</option>
        {#each members as member (member)}<option value={member}>{member}</option>{/each}
        {#if company !== '' && !members.includes(company)}<option value={company}>{company}</option
          >{/if}
      </select>
    </label>
    {#if filtered}<a class="button" href={link(['transactions'])}>{$t('filter.clear')}</a>{/if}
  </form>
  <Shell from={list}>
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
  </Shell>
</div>

<style>
  .filters {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-end;
    gap: 0.6rem 1rem;
  }

  label span {
    display: block;
    font-size: 0.8rem;
    color: var(--soft);
  }

  input,
  select {
    min-width: 9rem;
    height: 34px;
    padding: 0 0.5rem;
    border: 1px solid var(--line);
    border-radius: 5px;
    background: var(--card);
  }

  @media (max-width: 560px) {
    label {
      flex: 1 1 40%;
    }

    input,
    select {
      width: 100%;
      min-width: 0;
      height: 40px;
      font-size: 16px;
    }
  }
</style>

<script lang="ts">
  // The steps of a month end. The address names the open one.
  import { resource } from '../../../shared/resource.svelte';
  import { address } from '../../../shared/router';
  import Badge from '../../../shared/ui/Badge.svelte';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import type { Accounts } from '../answers';
  import { control, may } from '../world';
  import RebateItem from './agreements/RebateItem.svelte';
  import Balances from './Balances.svelte';
  import Bank from './bank/Bank.svelte';
  import PeriodBooks from './books/PeriodBooks.svelte';
  import DriverBills from './DriverBills.svelte';
  import { t } from './finance.texts';
  import Invoices from './Invoices.svelte';
  import Journal from './Journal.svelte';
  import Payments from './Payments.svelte';
  import Periods from './Periods.svelte';
  import { doneSteps, monthsToBill } from './steps';
  import { openRebates, openTasks } from './tasks';

  const { accounts, self, months }: { accounts: Accounts; self: string; months: number[] } = $props();

  const steps = ['balances', 'invoices', 'pay', 'bank', 'payments', 'periods', 'drivers', 'journal'] as const;
  const current = $derived(steps.find((each) => each === $address.parts[1]) ?? 'balances');
  const period = $derived(Number($address.parts[2]));
  const isAllowed = $derived($may('money'));
  const agreements = resource(
    async (signal) => (isAllowed ? control.get('/agreements', signal) : null), 15_000);
  const allRebates = $derived(agreements.data?.rebates ?? []);
  const rebates = $derived(allRebates.filter((each) => each.state !== 'PAID'));

  const closed = $derived(accounts.period - 1);
  // A list from before the newest period or month closed would show it as issued.
  const newest = $derived(`${closed} ${months[0] ?? ''}`);
  const invoices = resource(
    async (signal) => ({ asked: newest, ...await control.get('/invoices', signal) }), 15_000);
  const isListed = $derived(
    (closed > 0 || months.length > 0) && invoices.data?.asked === newest && invoices.data.complete);
  const bills = resource((signal) => control.get('/driver-bills', signal), 15_000);
  const unissued = $derived(invoices.data?.items ?? []);
  const drafts = $derived(unissued.reduce((sum, each) => sum + each.drafts, 0));
  const tasks = $derived<Record<string, number>>({
    ...openTasks(accounts.open, rebates, self),
    invoices: drafts,
    drivers: monthsToBill(bills.data).length,
  });
  const own = $derived(accounts.open.filter(({ payment }) => [payment.from, payment.to].includes(self)));
  const done = $derived(doneSteps({
    hasClosed: closed > 0,
    drafts: isListed ? drafts : undefined,
    // A held refund is no task yet, but it is still unpaid.
    toPay: Math.max(tasks.pay ?? 0, openRebates(rebates, self).pay.length),
    unconfirmed: agreements.data ? own.length + rebates.length : undefined,
    bills: bills.data,
  }));
</script>

{#snippet rebateList(shown: typeof rebates)}
  <Loaded from={agreements}>
    {#if shown.length > 0}
      <section class="card stack" aria-labelledby="rebates">
        <h2 id="rebates">{$t('rebates')}</h2>
        <ul class="rows">
          {#each shown as rebate (rebate.reference)}
            <RebateItem {rebate} {self} changed={agreements.refresh} />
          {/each}
        </ul>
      </section>
    {/if}
  </Loaded>
{/snippet}

<ol aria-label={$t('tab.month')}>
  {#each steps as step, index (step)}
    {const [next, count] = $derived([steps[index + 1], tasks[step] ?? 0] as const)}
    <li class="stack">
      <h2>
        <a href="#/finance/{step}" aria-current={step === current ? 'step' : undefined}>
          <span class="mark">{index + 1}</span>
          {$t(`step.${step}`)}
          {#if count > 0}<Badge text={$t('step.open', { n: count })} tone="wait" />
          {:else if done[step]}<Badge text={$t('step.done')} tone="good" />{/if}
        </a>
      </h2>
      {#if step === current}
        <div class="stack content">
          <p class="soft">{$t(`step.${step}.hint`)}</p>
          {#if step === 'balances'}<Balances {accounts} {rebates} {self} />
          {:else if step === 'invoices'}<Invoices {accounts} {months} {unissued} changed={invoices.refresh} />
          {:else if step === 'drivers'}<DriverBills changed={bills.refresh} />
          {:else if step === 'journal'}<Journal />
          {:else if step === 'pay' || step === 'bank'}<Bank {step} />
          {:else if step === 'payments'}
            <Payments {accounts} {self} hasRebates={rebates.length > 0} />
            {@render rebateList(rebates)}
          {:else if period > 0}
            {#key period}
              <PeriodBooks {period}>
                {@render rebateList(allRebates.filter((each) => each.period === period))}
              </PeriodBooks>
            {/key}
          {:else}<Periods {accounts} {self} />{/if}
          {#if next}<div><a class="button" href="#/finance/{next}">{$t('step.next')}</a></div>{/if}
        </div>
      {/if}
    </li>
  {/each}
</ol>

<style>
  ol {
    margin: 0;
    padding: 0;
    list-style: none;
  }

  ol > li {
    gap: 0;
    border-bottom: 1px solid var(--line);
  }

  li > h2 {
    margin: 0;
  }

  h2 a {
    display: flex;
    align-items: center;
    gap: 0.6rem;
    min-height: 44px;
    color: inherit;
  }

  h2 a:hover {
    color: var(--accent);
    text-decoration: none;
  }

  .mark {
    display: grid;
    flex: none;
    place-items: center;
    width: 1.7rem;
    height: 1.7rem;
    border-radius: 50%;
    background: var(--faint);
    font-size: 0.9rem;
  }

  [aria-current] .mark {
    background: var(--accent);
    color: var(--on-accent);
  }

  .content {
    padding-bottom: 1.2rem;
  }
</style>

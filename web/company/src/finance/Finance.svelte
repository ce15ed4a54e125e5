<script lang="ts">
  import { address } from '../../../shared/router';
  import Navigation from '../../../shared/ui/Navigation.svelte';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import type { Facts } from '../answers';
  import SessionList from '../sessions/SessionList.svelte';
  import CompanyDetails from './accounts/CompanyDetails.svelte';
  import Agreements from './agreements/Agreements.svelte';
  import Balances from './Balances.svelte';
  import PeriodBooks from './books/PeriodBooks.svelte';
  import Bank from './bank/Bank.svelte';
  import Disputes from './Disputes.svelte';
  import { t } from './finance.texts';
  import Invoices from './Invoices.svelte';
  import Limits from './Limits.svelte';
  import Payments from './Payments.svelte';
  import Periods from './Periods.svelte';
  import { disputeNeeds, paymentNeeds } from './tasks';

  const { facts }: { facts: Facts } = $props();

  const tabs = [
    'balances', 'payments', 'bank', 'disputes', 'penalties', 'limits', 'periods', 'invoices',
    'agreements', 'accounts',
  ] as const;
  const tab = $derived(tabs.find((each) => each === $address.parts[1]) ?? 'balances');
  const period = $derived(Number($address.parts[2]));
  const accounts = $derived(facts.accounts);
  const self = $derived(facts.signIn.company);
  const counts = $derived<Record<string, number | undefined>>({
    payments: accounts?.open.filter((each) => paymentNeeds(each, self)).length,
    disputes: accounts?.disputes.filter((each) => disputeNeeds(each.dispute, self)).length,
  });
  const items = $derived(tabs.map((each) => ({
    href: `#/finance/${each}`, label: $t(`tab.${each}`), isCurrent: each === tab,
    count: counts[each] ?? 0,
  })));
</script>

<PageHeader title={$t('title')} subtitle={$t('subtitle')} />
{#if accounts === null}
  <p class="card">{$t('noNetwork')}</p>
{:else}
  <Navigation {items} label={$t('title')} />
  {#if tab === 'payments'}<Payments {accounts} {self} />
  {:else if tab === 'accounts'}<CompanyDetails {facts} />
  {:else if tab === 'agreements'}<Agreements {facts} />
  {:else if tab === 'bank'}<Bank />
  {:else if tab === 'disputes'}<Disputes {accounts} {self} />
  {:else if tab === 'penalties'}<SessionList fees />
  {:else if tab === 'invoices'}<Invoices {accounts} />
  {:else if tab === 'limits'}<Limits {accounts} {facts} />
  {:else if tab === 'periods' && period > 0}{#key period}<PeriodBooks {period} />{/key}
  {:else if tab === 'periods'}<Periods {accounts} {self} />
  {:else}<Balances {accounts} {self} />{/if}
{/if}

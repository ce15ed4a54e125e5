<script lang="ts">
  import { address } from '../../../shared/router';
  import Navigation from '../../../shared/ui/Navigation.svelte';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import type { Facts } from '../answers';
  import SessionList from '../sessions/SessionList.svelte';
  import CompanyDetails from './accounts/CompanyDetails.svelte';
  import Agreements from './agreements/Agreements.svelte';
  import Disputes from './Disputes.svelte';
  import { t } from './finance.texts';
  import Limits from './Limits.svelte';
  import MonthEnd from './MonthEnd.svelte';
  import { disputeNeeds, paymentNeeds } from './tasks';

  const { facts }: { facts: Facts } = $props();

  const tabs = ['month', 'disputes', 'penalties', 'limits', 'agreements', 'accounts'] as const;
  const tab = $derived(tabs.find((each) => each === $address.parts[1]) ?? 'month');
  const accounts = $derived(facts.accounts);
  const self = $derived(facts.signIn.company);
  const counts = $derived<Record<string, number | undefined>>({
    month: accounts?.open.filter((each) => paymentNeeds(each, self)).length,
    disputes: accounts?.disputes.filter((each) => disputeNeeds(each.dispute, self)).length,
  });
  const items = $derived(tabs.map((each) => ({
    href: `#/finance/${each}`, label: $t(`tab.${each}`), isCurrent: each === tab,
    count: counts[each] ?? 0,
  })));
</script>

<PageHeader title={$t('title')} />
{#if accounts === null}
  <p class="card">{$t('noNetwork')}</p>
{:else}
  <Navigation {items} label={$t('title')} />
  {#if tab === 'accounts'}<CompanyDetails {facts} />
  {:else if tab === 'agreements'}<Agreements {facts} />
  {:else if tab === 'disputes'}<Disputes {accounts} {self} />
  {:else if tab === 'penalties'}<SessionList fees />
  {:else if tab === 'limits'}<Limits {accounts} {facts} />
  {:else}<MonthEnd {accounts} {self} />{/if}
{/if}

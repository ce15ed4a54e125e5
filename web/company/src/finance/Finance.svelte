<script lang="ts">
  import { resource } from '../../../shared/resource.svelte';
  import { address } from '../../../shared/router';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import Navigation from '../../../shared/ui/Navigation.svelte';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import type { Facts } from '../answers';
  import Partners from '../partners/Partners.svelte';
  import SessionList from '../sessions/SessionList.svelte';
  import { control } from '../world';
  import CompanyDetails from './accounts/CompanyDetails.svelte';
  import Agreements from './agreements/Agreements.svelte';
  import Disputes from './Disputes.svelte';
  import { t } from './finance.texts';
  import Limits from './Limits.svelte';
  import MonthEnd from './MonthEnd.svelte';
  import { disputeNeeds, paymentNeeds } from './tasks';

  const { facts }: { facts: Facts } = $props();

  const tabs = ['month', 'disputes', 'penalties', 'limits', 'agreements', 'partners', 'accounts'] as const;
  const tab = $derived(tabs.find((each) => each === $address.parts[1]) ?? 'month');
  const accounts = $derived(facts.accounts);
  const self = $derived(facts.signIn.company);
  const hasNetwork = $derived(accounts !== null);
  const outside = resource(async (signal) => (hasNetwork ? control.get('/outside', signal) : null), 15_000);
  const payments = $derived(outside.data?.payments ?? []);
  const partners = $derived([...outside.data?.parties ?? [], ...payments].map((each) => each.party));
  const hasPartners = $derived(partners.length > 0 || (outside.data?.months.length ?? 0) > 0);
  const unpaid = $derived(payments.filter((each) => each.state !== 'PAID'));
  const counts = $derived<Record<string, number | undefined>>({
    month: accounts?.open.filter((each) => paymentNeeds(each, self)).length,
    disputes: accounts?.disputes.filter((each) => disputeNeeds(each.dispute, self)).length,
    partners: unpaid.filter((each) => each.state === 'OVERDUE' || each.total.amount < 0).length,
  });
  const items = $derived(tabs.filter((each) => each !== 'partners' || hasPartners).map((each) => ({
    href: `#/finance/${each}`, label: $t(`tab.${each}`), isCurrent: each === tab,
    count: counts[each] ?? 0,
  })));
</script>

<PageHeader title={$t('title')} />
{#if accounts === null}
  <p class="card">{$t('noNetwork')}</p>
{:else}
  <Navigation {items} label={$t('title')} />
  {#if tab === 'accounts'}<CompanyDetails {facts} {partners} />
  {:else if tab === 'partners'}
    <Loaded from={outside}>
      {#snippet children(all)}
        {#if all}<Partners outside={all} changed={outside.refresh} />{/if}
      {/snippet}
    </Loaded>
  {:else if tab === 'agreements'}<Agreements {facts} />
  {:else if tab === 'disputes'}<Disputes {accounts} {self} />
  {:else if tab === 'penalties'}<SessionList fees />
  {:else if tab === 'limits'}<Limits {accounts} {facts} />
  {:else}<MonthEnd {accounts} {self} months={outside.data?.months ?? []} />{/if}
{/if}

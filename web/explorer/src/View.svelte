<script lang="ts">
  // Renders the view of the current address.
  import type { Component } from 'svelte';
  import { visible } from '../../shared/format';
  import Lazy from '../../shared/ui/Lazy.svelte';
  import PageHeader from '../../shared/ui/PageHeader.svelte';
  import { needsToken } from './access';
  import type { Key } from './i18n/translate';
  import Block from './views/Block.svelte';
  import Blocks from './views/Blocks.svelte';
  import Cdrs from './views/Cdrs.svelte';
  import Companies from './views/Companies.svelte';
  import Ledger from './views/Ledger.svelte';
  import Overview from './views/Overview.svelte';
  import Site from './views/Site.svelte';
  import Stations from './views/Stations.svelte';
  import Transaction from './views/Transaction.svelte';
  import Transactions from './views/Transactions.svelte';
  import Trip from './views/Trip.svelte';
  import Trips from './views/Trips.svelte';
  import { locked, route, t } from './world';

  type OnDemand = [title: Key, script: () => Promise<{ default: Component }>, subtitle?: Key];
  const onDemand = {
    consensus: ['consensus.title', () => import('./views/Consensus.svelte')],
    evidences: ['nav.evidence', () => import('./views/Evidences.svelte'), 'evidence.intro'],
    genesis: ['block.genesis', () => import('./views/Genesis.svelte')],
    governance: ['nav.governance', () => import('./views/Governance.svelte')],
    numbers: ['nav.numbers', () => import('./views/Numbers.svelte')],
    prices: ['nav.prices', () => import('./views/Prices.svelte')],
    settlements: ['nav.settlements', () => import('./views/Settlements.svelte'), 'settlements.lead'],
    waiting: ['nav.waiting', () => import('./views/Waiting.svelte')],
  } satisfies Record<string, OnDemand>;
  const bill = () => import('./views/Bill.svelte');
  const evidence = () => import('./views/Evidence.svelte');
  const settlement = () => import('./views/Settlement.svelte');
  const search = () => import('./views/Search.svelte');
  const signIn = () => import('./views/SignIn.svelte');
</script>

{#if $route.view === 'sign-in' || ($locked && needsToken($route.view))}
  <Lazy script={signIn}>{#snippet children(Page)}<Page />{/snippet}</Lazy>
{:else if $route.view === 'overview'}<Overview />
{:else if $route.view === 'ledger'}<Ledger />
{:else if $route.view === 'blocks'}<Blocks />
{:else if $route.view === 'block'}<Block height={$route.height} />
{:else if $route.view === 'transactions'}
  <Transactions kind={$route.kind} outcome={$route.outcome} company={$route.company} />
{:else if $route.view === 'transaction'}<Transaction id={$route.id} />
{:else if $route.view === 'companies'}<Companies only={$route.id} />
{:else if $route.view === 'search'}
  {const text = $derived($route.text)}
  <PageHeader
    title={text === '' ? $t('search.label') : $t('search.title', { text: visible(text) })}
  />
  <Lazy script={search}>{#snippet children(Page)}<Page {text} />{/snippet}</Lazy>
{:else if $route.view === 'bills'}<Cdrs />
{:else if $route.view === 'disputes'}<Cdrs disputed />
{:else if $route.view === 'bill'}
  {const id = $derived($route.id)}
  <PageHeader title={$t('bill.title')} />
  <Lazy script={bill}>{#snippet children(Page)}<Page {id} />{/snippet}</Lazy>
{:else if $route.view === 'stations'}<Stations wish={$route.wish} />
{:else if $route.view === 'site'}<Site id={$route.id} />
{:else if $route.view === 'trips'}<Trips />
{:else if $route.view === 'trip'}<Trip id={$route.id} />
{:else if $route.view === 'settlement'}
  {const period = $derived($route.period)}
  <PageHeader title={$t('settlement.title', { period: visible(period) })} />
  <Lazy script={settlement}>{#snippet children(Page)}<Page {period} />{/snippet}</Lazy>
{:else if $route.view === 'evidence'}
  {const id = $derived($route.id)}
  <PageHeader title={$t('evidence.title')} />
  <Lazy script={evidence}>{#snippet children(Page)}<Page {id} />{/snippet}</Lazy>
{:else if $route.view === 'unknown'}
  <PageHeader
    title={$t('unknown.title')}
    subtitle={$t('unknown.text', { hash: visible($route.hash) })}
  >
    <a class="button primary" href="#/">{$t('unknown.home')}</a>
  </PageHeader>
{:else}
  {#key $route.view}
    {const [title, script, subtitle] = $derived(onDemand[$route.view] as OnDemand)}
    <PageHeader title={$t(title)} subtitle={subtitle && $t(subtitle)} />
    <Lazy {script}>{#snippet children(Page)}<Page />{/snippet}</Lazy>
  {/key}
{/if}

<script lang="ts">
  // The section for OCPI backends: #/ocpi, #/ocpi/problems, #/ocpi/new and #/ocpi/connections/NAME.
  import Plus from '@lucide/svelte/icons/plus';
  import Server from '@lucide/svelte/icons/server';
  import { untrack } from 'svelte';
  import { visible } from '../../../shared/format';
  import { resource } from '../../../shared/resource.svelte';
  import { address, go } from '../../../shared/router';
  import Empty from '../../../shared/ui/Empty.svelte';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import Navigation from '../../../shared/ui/Navigation.svelte';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import type { Facts } from '../answers';
  import { forgetSecret, keepSecret } from '../parts/secrets';
  import { control, may } from '../world';
  import { connectionLink, refreshMs, type Handshake } from './api';
  import ConnectionList from './ConnectionList.svelte';
  import ConnectionPage from './ConnectionPage.svelte';
  import Listener from './Listener.svelte';
  import NewConnection from './NewConnection.svelte';
  import { t } from './ocpi.texts';
  import Problems from './Problems.svelte';
  import TokenA from './TokenA.svelte';

  const { facts }: { facts: Facts } = $props();

  const page = $derived($address.parts[1] ?? '');
  const name = $derived(page === 'connections' ? $address.parts[2] : undefined);

  /** The response that contains token A. It is dropped once the backend has registered. */
  let issued = $state.raw<Handshake | null>(null);

  const ocpi = resource(async (signal) => {
    const [loadedFor, shown] = [name, untrack(() => issued)];
    const all = await control.get('/ocpi', signal);
    const { state } = all.connections.find((each) => each.name === shown?.connection.name) ?? {};
    if (issued === shown && state !== 'WAITING') {
      forgetSecret(shown?.token);
      issued = null;
    }
    return { ...all, loadedFor };
  }, refreshMs);

  const count = $derived(ocpi.data?.connections.reduce((sum, each) => sum + each.problems, 0) ?? 0);

  function show(handshake: Handshake) {
    keepSecret('tokenA', handshake.connection.name, handshake.token);
    issued = handshake.token === null ? null : handshake;
    go(connectionLink(handshake.connection.name));
    ocpi.refresh();
  }
</script>

{#snippet add()}
  {#if $may('operate')}
    <a class="button primary" href="#/ocpi/new"><Plus aria-hidden="true" />{$t('add')}</a>
  {/if}
{/snippet}

{#if page === 'new'}
  <PageHeader title={$t('add')} back={{ href: '#/ocpi', label: $t('title') }} />
{:else if name === undefined}
  <PageHeader title={$t('title')}>
    {#if ocpi.data?.connections.length}{@render add()}{/if}
  </PageHeader>
{/if}
<Loaded from={ocpi}>
  {#snippet children(all)}
    {const connection = $derived(all.connections.find((each) => each.name === name))}
    {#if page === 'new'}
      <NewConnection ocpi={all} company={facts.status.company} added={show} changed={ocpi.refresh} />
    {:else if connection}
      {#key connection.name}
        <ConnectionPage {connection} renewed={show} changed={ocpi.refresh}>
          {#if issued && issued.connection.name === name}
            <TokenA handshake={issued} close={() => (issued = null)} />
          {:else if connection.state === 'WAITING'}
            <p class="note">{$t('advice.WAITING')}</p>
          {/if}
        </ConnectionPage>
      {/key}
    {:else if name !== undefined}
      {#if all.loadedFor === name}
        <PageHeader title={visible(name)} back={{ href: '#/ocpi', label: $t('title') }} />
        <Empty title={$t('missing')} />
      {/if}
    {:else if all.connections.length === 0}
      <Empty icon={Server} title={$t('none')} text={$t('none.how')}>{@render add()}</Empty>
      <section class="card" aria-labelledby="terms">
        <h2 id="terms">{$t('terms')}</h2>
        <ul class="rows">
          {#each ['test', 'prices', 'sessions', 'owed', 'invoices'] as const as term (term)}
            <li>{$t(`terms.${term}`)}</li>
          {/each}
        </ul>
      </section>
    {:else}
      <Navigation
        label={$t('title')}
        items={[
          { href: '#/ocpi', label: $t('connections'), isCurrent: page !== 'problems' },
          { href: '#/ocpi/problems', label: $t('tab.problems'), isCurrent: page === 'problems', count },
        ]}
      />
      {#if page === 'problems'}
        <Problems {count} changed={ocpi.refresh} />
      {:else}
        <ConnectionList connections={all.connections} />
        <Listener ocpi={all} changed={ocpi.refresh} />
      {/if}
    {/if}
  {/snippet}
</Loaded>

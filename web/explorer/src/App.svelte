<script lang="ts">
  import { onMount } from 'svelte';
  import { ownZone, visible } from '../../shared/format';
  import Navigation from '../../shared/ui/Navigation.svelte';
  import Shell from '../../shared/ui/Shell.svelte';
  import { isVisitor, keepToken } from './access';
  import { tolerance } from './i18n/translate';
  import { Limits } from './limits';
  import { keys } from './lists';
  import { load, readAhead, readNames } from './load.svelte';
  import Alarm from './parts/Alarm.svelte';
  import Breaks from './parts/Breaks.svelte';
  import ConnectionState from './parts/ConnectionState.svelte';
  import SearchField from './parts/SearchField.svelte';
  import Verified from './parts/Verified.svelte';
  import { sections } from './sections';
  import { standingOf } from './standing';
  import View from './View.svelte';
  import { api, language, live, locked, nameOf, nodes, route, t, utc, when } from './world';

  const network = $derived($live.network);
  const connection = $derived($live.connection);
  const tab = $derived(
    sections.flatMap(({ tabs }) => tabs).find(({ views }) => views.includes($route.view)),
  );
  const titleWithoutTab = $derived($route.view === 'search' ? 'search.do'
    : $route.view === 'sign-in' ? 'access.signIn' : 'unknown.title');
  const section = $derived(sections.find(({ tabs }) => tab && tabs.includes(tab)));
  const nav = $derived(sections.map((each) => ({
    href: each.tabs[0].href, label: $t(each.name), icon: each.icon, isCurrent: each === section,
  })));

  // A follower sees no votes, and a restricted audit shows them only to its readers.
  const seesVotes = $derived(connection.state === 'live' && !network?.follower && !$locked);
  const consensus = load(
    () => (seesVotes ? keys.consensus : keys.nothing),
    async (signal) => (seesVotes ? api.consensus(signal) : null),
    { follow: true, everyMs: Limits.beatMs, restMs: Limits.networkEveryMs },
  );
  const standing = $derived(
    network && consensus.data && standingOf(consensus.data.members, network.q));
  const isStopped = $derived(standing?.text === 'standing.stopped');

  // Over HTTP/1.1 a browser has six connections per host, so hidden tabs must close their stream.
  const followWhileVisible = () => (document.hidden ? live.stop() : live.start());
  onMount(() => {
    followWhileVisible();
    return () => live.stop();
  });

  function signOut() {
    keepToken(null);
    location.reload();
  }

  const connections = $derived($live.connections);
  $effect(() => {
    if (connections > 0) {
      void ($locked ? readNames() : readAhead());
    }
  });
</script>

<svelte:document onvisibilitychange={followWhileVisible} />
<svelte:window
  onpagehide={() => live.stop()}
  onpageshow={followWhileVisible}
  ononline={() => live.retryNow()}
/>

<Shell
  name={network?.name ?? 'Tomada'}
  subtitle={$t('app.subtitle')}
  title={$t(tab?.name ?? titleWithoutTab)}
  layout="top"
  {nav}
>
  {#snippet tools()}<SearchField inHeader /><ConnectionState {connection} {isStopped} />{/snippet}

  <Alarm />
  <Breaks recoveries={network?.recoveries ?? []} />
  {#if $nodes.from}
    <p class="note" role="status">
      {$t('nodes.elsewhere', { own: $nameOf($nodes.own), other: $nameOf($nodes.from.company) })}
    </p>
  {/if}
  {#if 'sinceMs' in connection}
    <p class="note row spread" role="status">
      <span>{$t('connection.stale', { time: $when(connection.sinceMs, 'hour') })}</span>
      <button type="button" class="button" onclick={() => live.retryNow()}>
        {$t('connection.retry')}
      </button>
    </p>
  {/if}
  {#if standing && isStopped && $route.view !== 'consensus'}
    <p class="note bad" role="status">{$t(standing.text, standing.values)}</p>
  {/if}
  {#if section && section.tabs.length > 1}
    <Navigation
      label={$t(section.name)}
      items={section.tabs.map((each) =>
        ({ href: each.href, label: $t(each.name), isCurrent: each === tab }))}
    />
  {/if}
  <View />

  {#snippet footer()}
    <div class="foot">
      <div>
        <Verified />
        <p>{$t('footer.text')} {network ? tolerance($language, network) : ''}</p>
      </div>
      <div class="row">
        {#if network?.reader}
          <span>{$t('access.reader', { name: visible(network.reader) })}</span>
          <button type="button" class="link" onclick={signOut}>{$t('access.signOut')}</button>
        {:else if isVisitor(network)}
          <a href="#/sign-in">{$t('access.signIn')}</a>
        {/if}
        <a href="/openapi/v1.json">{$t('footer.api')}</a>
        {#if ownZone() !== 'UTC'}
          <button type="button" class="link" onclick={() => utc.update((isOn) => !isOn)}>
            {$t($utc ? 'time.own' : 'time.utc')}
          </button>
        {/if}
      </div>
    </div>
  {/snippet}
</Shell>

<style>
  .foot {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0.6rem 2rem;
    padding-top: 1rem;
    border-top: 1px solid var(--line);
  }

  .foot > :first-child {
    flex: 1 1 24rem;
    max-width: 52rem;
  }
</style>

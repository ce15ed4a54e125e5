<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { tolerance, type Key } from './i18n/translate';
  import { readAhead } from './load.svelte';
  import { ownZone, visible } from '../../shared/format';
  import Languages from '../../shared/ui/Languages.svelte';
  import Alarm from './parts/Alarm.svelte';
  import Breaks from './parts/Breaks.svelte';
  import ConnectionState from './parts/ConnectionState.svelte';
  import Elsewhere from './parts/Elsewhere.svelte';
  import Lazy from './parts/Lazy.svelte';
  import Mark from '../../shared/ui/Mark.svelte';
  import SearchField from './parts/SearchField.svelte';
  import { isNarrowed, link, type Route } from './route';
  import Bill from './views/Bill.svelte';
  import Block from './views/Block.svelte';
  import Blocks from './views/Blocks.svelte';
  import Companies from './views/Companies.svelte';
  import Consensus from './views/Consensus.svelte';
  import Evidence from './views/Evidence.svelte';
  import Evidences from './views/Evidences.svelte';
  import Overview from './views/Overview.svelte';
  import Search from './views/Search.svelte';
  import Site from './views/Site.svelte';
  import Settlement from './views/Settlement.svelte';
  import Settlements from './views/Settlements.svelte';
  import Stations from './views/Stations.svelte';
  import Transaction from './views/Transaction.svelte';
  import Transactions from './views/Transactions.svelte';
  import Trip from './views/Trip.svelte';
  import Trips from './views/Trips.svelte';
  import { language, live, route, t, utc } from './world';

  const sections: { name: Key; href: string; views: Route['view'][] }[] = [
    { name: 'nav.overview', href: '#/', views: ['overview'] },
    { name: 'nav.stations', href: link(['stations']), views: ['stations', 'site'] },
    { name: 'nav.blocks', href: link(['blocks']), views: ['blocks', 'block'] },
    {
      name: 'nav.transactions',
      href: link(['transactions']),
      views: ['transactions', 'transaction'],
    },
    { name: 'nav.trips', href: link(['trips']), views: ['trips', 'trip', 'bill'] },
    { name: 'nav.waiting', href: link(['waiting']), views: ['waiting'] },
    { name: 'nav.companies', href: link(['companies']), views: ['companies'] },
    { name: 'nav.consensus', href: link(['consensus']), views: ['consensus'] },
    { name: 'nav.governance', href: link(['governance']), views: ['governance'] },
    { name: 'nav.settlements', href: link(['settlements']), views: ['settlements', 'settlement'] },
    { name: 'nav.numbers', href: link(['numbers']), views: ['numbers'] },
    { name: 'nav.evidence', href: link(['evidence']), views: ['evidences', 'evidence'] },
  ];
  const section = $derived(sections.find((each) => each.views.includes($route.view)));
  const network = $derived($live.network);
  const away = $derived(
    $live.connection.state === 'offline' || $live.connection.state === 'reconnecting',
  );

  let main: HTMLElement;

  onMount(() => {
    live.start();
    // Closing by hand spares the node an error when the reader leaves.
    const leave = () => live.stop();
    // A page brought back from the browser's memory goes on.
    const back = () => live.start();
    const retry = () => live.retryNow();
    addEventListener('pagehide', leave);
    addEventListener('pageshow', back);
    addEventListener('online', retry);
    return () => {
      live.stop();
      removeEventListener('pagehide', leave);
      removeEventListener('pageshow', back);
      removeEventListener('online', retry);
    };
  });

  const connections = $derived($live.connections);
  $effect(() => {
    if (connections > 0) {
      void readAhead();
    }
  });

  $effect(() => {
    document.documentElement.lang = $language;
  });

  $effect(() => {
    const name = $t(section?.name ?? ($route.view === 'search' ? 'search.do' : 'unknown.title'));
    const parts = network ? [name, visible(network.name), 'Tomada'] : [name, 'Tomada'];
    document.title = parts.join(' · ');
  });

  // After a change of view, readers by keyboard and by ear start at its heading.
  let shown: Route | undefined;
  $effect(() => {
    const before = shown;
    shown = $route;
    if (before === undefined || isNarrowed(before, $route)) {
      return;
    }
    void tick().then(() => {
      main.querySelector('h1')?.focus({ preventScroll: true });
      scrollTo(0, 0);
    });
  });

  // '#' holds the route, so the skip link moves the focus itself.
  function skip(event: MouseEvent) {
    event.preventDefault();
    main.focus();
  }
</script>

<header>
  <a class="skip" href="#/" onclick={skip}>{$t('nav.skip')}</a>
  <div class="bar">
    <a class="brand" href="#/"
      ><Mark /><span
        ><strong>Tomada</strong>{#if network}<span class="name">{visible(network.name)}</span
          >{/if}</span
      ></a
    >
    <SearchField />
    <div class="tools">
      <ConnectionState />
      <Languages />
    </div>
  </div>
  <nav aria-label={$t('nav.label')}>
    {#each sections as each (each.name)}
      <a href={each.href} aria-current={each === section ? 'page' : undefined}>{$t(each.name)}</a>
    {/each}
  </nav>
  <div class="promise">
    {#if network}<p class:fragile={network.f === 0}>{tolerance($language, network)}</p>{/if}
    <p>
      {$t('time.zone', { zone: $utc ? 'UTC' : ownZone() })}
      {#if ownZone() !== 'UTC'}<button
          type="button"
          class="link"
          onclick={() => utc.update((now) => !now)}>{$t($utc ? 'time.own' : 'time.utc')}</button
        >{/if}
    </p>
  </div>
  <Alarm />
  <Breaks recoveries={network?.recoveries ?? []} />
  <Elsewhere />
  {#if away && network}
    <div class="away">
      <span>{$t('connection.stale')}</span>
      <button type="button" class="button" onclick={() => live.retryNow()}
        >{$t('connection.retry')}</button
      >
    </div>
  {/if}
</header>

<main bind:this={main} tabindex="-1">
  {#if $route.view === 'overview'}<Overview />
  {:else if $route.view === 'blocks'}<Blocks />
  {:else if $route.view === 'block'}<Block height={$route.height} />
  {:else if $route.view === 'transactions'}
    <Transactions kind={$route.kind} outcome={$route.outcome} company={$route.company} />
  {:else if $route.view === 'transaction'}<Transaction id={$route.id} />
  {:else if $route.view === 'companies'}<Companies only={$route.id} />
  {:else if $route.view === 'search'}<Search text={$route.text} />
  {:else if $route.view === 'bill'}<Bill id={$route.id} />
  {:else if $route.view === 'stations'}<Stations wish={$route.wish} />
  {:else if $route.view === 'consensus'}<Consensus />
  {:else if $route.view === 'site'}<Site id={$route.id} />
  {:else if $route.view === 'trips'}<Trips />
  {:else if $route.view === 'trip'}<Trip id={$route.id} />
  {:else if $route.view === 'settlements'}<Settlements />
  {:else if $route.view === 'settlement'}<Settlement period={$route.period} />
  {:else if $route.view === 'numbers'}
    <Lazy title={$t('nav.numbers')} script={() => import('./views/Numbers.svelte')} />
  {:else if $route.view === 'governance'}
    <Lazy title={$t('nav.governance')} script={() => import('./views/Governance.svelte')} />
  {:else if $route.view === 'waiting'}
    <Lazy title={$t('nav.waiting')} script={() => import('./views/Waiting.svelte')} />
  {:else if $route.view === 'evidences'}<Evidences />
  {:else if $route.view === 'evidence'}<Evidence id={$route.id} />
  {:else}
    <h1 tabindex="-1">{$t('unknown.title')}</h1>
    <p>{$t('unknown.text', { hash: visible($route.hash) })}</p>
  {/if}
</main>

<footer>
  <p>{$t('footer.text')} <a href="/v1/network">{$t('footer.api')}</a></p>
</footer>

<style>
  header,
  main,
  footer {
    max-width: 1180px;
    margin: 0 auto;
    padding: 0 1.4rem;
  }

  .skip {
    position: absolute;
    left: -999px;
  }

  .skip:focus {
    left: 1rem;
    top: 0.5rem;
    padding: 0.4rem 0.8rem;
    background: var(--accent);
    color: var(--on-accent);
    z-index: 2;
  }

  .bar {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 0.8rem;
    padding: 0.9rem 0 0.5rem;
  }

  .brand {
    display: flex;
    align-items: center;
    gap: 0.65rem;
    min-width: 0;
    color: inherit;
    font-size: 1.06rem;
    letter-spacing: -0.01em;
  }

  .brand:hover {
    text-decoration: none;
  }

  .name {
    color: var(--soft);
    overflow-wrap: anywhere;
  }

  .name::before {
    content: '/';
    margin: 0 0.45em;
    color: var(--line);
  }

  .tools {
    display: flex;
    align-items: center;
    gap: 0.8rem;
  }

  nav {
    display: flex;
    flex-wrap: wrap;
    gap: 0 1.3rem;
    border-bottom: 1px solid var(--line);
  }

  nav a {
    padding: 0.42rem 0 0.5rem;
    border-bottom: 2px solid transparent;
    margin-bottom: -1px;
    color: var(--soft);
    white-space: nowrap;
  }

  nav a:hover {
    color: var(--ink);
    text-decoration: none;
  }

  nav a:focus-visible {
    outline-offset: -2px;
  }

  nav a[aria-current] {
    color: var(--ink);
    border-color: var(--accent);
    font-weight: 600;
  }

  .promise {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0.1rem 1.5rem;
    padding-top: 0.6rem;
    font-size: 0.86rem;
    color: var(--soft);
  }

  .fragile {
    color: var(--wait);
  }

  .away {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 0.4rem 1rem;
    margin-top: 0.6rem;
    padding: 0.5rem 0.9rem;
    background: var(--wait-wash);
    border-radius: 6px;
  }

  main {
    padding-top: 1rem;
    padding-bottom: 2rem;
    outline: none;
  }

  footer {
    padding-bottom: 2rem;
    color: var(--soft);
    font-size: 0.86rem;
  }

  @media (max-width: 560px) {
    header,
    main,
    footer {
      padding-left: 0.9rem;
      padding-right: 0.9rem;
    }

    nav {
      gap: 0 1rem;
    }

    nav a {
      padding: 0.3rem 0;
    }

    .tools {
      gap: 0.4rem;
    }

    .brand {
      gap: 0.5rem;
    }

    .name {
      display: block;
      font-size: 0.86rem;
      line-height: 1.2;
    }

    .name::before {
      content: none;
    }

    .brand strong {
      display: block;
      line-height: 1.2;
    }
  }
</style>

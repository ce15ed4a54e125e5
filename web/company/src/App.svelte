<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { ownZone, visible } from '../../shared/format';
  import Languages from '../../shared/ui/Languages.svelte';
  import Mark from '../../shared/ui/Mark.svelte';
  import type { Key } from './i18n/en';
  import { invitation, open } from './signIn';
  import Access from './views/Access.svelte';
  import Charges from './views/Charges.svelte';
  import Devices from './views/Devices.svelte';
  import Money from './views/Money.svelte';
  import Network from './views/Network.svelte';
  import Now from './views/Now.svelte';
  import Prices from './views/Prices.svelte';
  import SignIn from './views/SignIn.svelte';
  import Stations from './views/Stations.svelte';
  import { facts, language, link, may, refresh, route, signOut, t, when } from './world';

  const all: [string, Key][] = [
    ['', 'nav.now'],
    ['stations', 'nav.stations'],
    ['prices', 'nav.prices'],
    ['charges', 'nav.charges'],
    ['money', 'nav.money'],
    ['network', 'nav.network'],
    ['devices', 'nav.devices'],
    ['access', 'nav.access'],
  ];
  const sections = $derived(all.filter(([path]) => path !== 'access' || $may('admin')));
  const section = $derived(sections.find(([path]) => path === ($route[0] ?? '')) ?? sections[0]);
  const company = $derived(
    $facts === null ? '' : ($facts.network.names[$facts.signIn.company] ?? $facts.signIn.company),
  );

  let main: HTMLElement;

  onMount(() => {
    void open();
    const look = () => {
      if (document.visibilityState === 'visible' && $facts !== null) {
        void refresh();
      }
    };
    // A link that is pasted into a page which is open already.
    const opened = () => {
      if (/^#(code|invitation)=/.test(location.hash) || $invitation !== null) {
        void open();
      }
    };
    document.addEventListener('visibilitychange', look);
    addEventListener('hashchange', opened);
    return () => {
      document.removeEventListener('visibilitychange', look);
      removeEventListener('hashchange', opened);
    };
  });

  $effect(() => {
    document.documentElement.lang = $language;
    document.title = [$t(section?.[1] ?? 'nav.now'), visible(company), 'Tomada']
      .filter((each) => each !== '').join(' · ');
  });

  // After a change of view, readers by keyboard and by ear start at its heading.
  let shown: string[] | undefined;
  $effect(() => {
    const before = shown;
    shown = $route;
    if (before !== undefined) {
      void tick().then(() => {
        main.querySelector('h1')?.focus({ preventScroll: true });
        scrollTo(0, 0);
      });
    }
  });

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
        ><strong>{company === '' ? 'Tomada' : visible(company)}</strong><span class="what"
          >{$t('title')}</span
        ></span
      ></a
    >
    <div class="tools">
      <Languages />
      {#if $facts?.signIn.until}
        <button type="button" class="button" onclick={signOut}>{$t('signIn.out')}</button>
      {/if}
    </div>
  </div>
  {#if $facts}
    <nav aria-label={$t('nav.label')}>
      {#each sections as [path, name] (path)}
        <a href="#/{path}" aria-current={section?.[0] === path ? 'page' : undefined}>{$t(name)}</a>
      {/each}
    </nav>
    <div class="known small soft">
      <span
        >{#if $facts.signIn.account}<strong>{$facts.signIn.account}</strong>{' · '}{/if}{$t('signIn.may')}
        {$facts.signIn.roles.map((role) => $t(`role.${role}`)).join(', ')}{#if $facts.signIn.until}{' '}{$t(
            'signIn.until', { time: $when($facts.signIn.until, 'minute') })}{/if}</span
      >
      <span
        >{$t('zone', { zone: ownZone() })}{#if $facts.signIn.explorer}{' · '}<a
            href={$facts.signIn.explorer}>{$t('explorer')}</a
          >{/if}</span
      >
    </div>
  {/if}
  {#if $link === 'away' && $facts}
    <p class="note away" role="status">
      {$t('away.since', { time: $when($facts.atMs, 'clock') })}
      <button type="button" class="link" onclick={refresh}>{$t('again')}</button>
    </p>
  {/if}
</header>

<main bind:this={main} tabindex="-1" class="stack">
  {#if $link === 'signed-out' || ($invitation !== null && $link === 'live')}
    <SignIn />
  {:else if $facts}
    {#if section?.[0] === 'stations'}<Stations facts={$facts} chosen={$route[1]} />
    {:else if section?.[0] === 'prices'}<Prices facts={$facts} />
    {:else if section?.[0] === 'charges'}<Charges facts={$facts} />
    {:else if section?.[0] === 'money'}<Money facts={$facts} />
    {:else if section?.[0] === 'network'}<Network facts={$facts} />
    {:else if section?.[0] === 'devices'}<Devices facts={$facts} />
    {:else if section?.[0] === 'access'}<Access facts={$facts} />
    {:else}<Now facts={$facts} />{/if}
  {:else if $link === 'away'}
    <h1 tabindex="-1">{$t('away.title')}</h1>
    <div class="card stack" role="status">
      <p>{$t('away.next')}</p>
      <p><code>tomada node --data DIR</code></p>
      <p class="soft">{$t('away.meanwhile')}</p>
      <p><button type="button" class="button" onclick={refresh}>{$t('again')}</button></p>
    </div>
  {:else if $link === 'reading'}
    <p role="status">{$t('reading')}</p>
  {/if}
</main>

<style>
  header,
  main {
    max-width: 1080px;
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

  .bar,
  .tools,
  .brand {
    display: flex;
    align-items: center;
    gap: 0.7rem;
  }

  .bar {
    justify-content: space-between;
    padding: 0.9rem 0 0.5rem;
  }

  .tools {
    flex: none;
    white-space: nowrap;
  }

  .brand {
    min-width: 0;
    color: inherit;
    font-size: 1.06rem;
  }

  .brand > :global(svg) {
    flex: none;
  }

  .brand:hover {
    text-decoration: none;
  }

  .brand strong,
  .what {
    display: block;
    line-height: 1.25;
    overflow-wrap: anywhere;
  }

  .what {
    font-size: 0.86rem;
    color: var(--soft);
  }

  nav {
    display: flex;
    flex-wrap: wrap;
    gap: 0 1.3rem;
    border-bottom: 1px solid var(--line);
  }

  nav a {
    padding: 0.42rem 0 0.5rem;
    margin-bottom: -1px;
    border-bottom: 2px solid transparent;
    color: var(--soft);
    white-space: nowrap;
  }

  nav a:hover {
    color: var(--ink);
    text-decoration: none;
  }

  nav a[aria-current] {
    color: var(--ink);
    border-color: var(--accent);
    font-weight: 600;
  }

  .known {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0.1rem 1.5rem;
    padding-top: 0.6rem;
  }

  .known a {
    text-decoration: underline;
    text-underline-offset: 2px;
  }

  .away {
    margin-top: 0.6rem;
  }

  main {
    padding-top: 1rem;
    padding-bottom: 3rem;
    outline: none;
  }

  @media (max-width: 560px) {
    header,
    main {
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
      gap: 0.3rem;
    }
  }
</style>

<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { ownZone } from '../shared/format';
  import Languages from '../shared/ui/Languages.svelte';
  import { language, wallMs, when } from '../shared/reader';
  import { driver } from './driver.svelte';
  import { readLink } from './enrol';
  import { t, type Key } from './i18n/translate';
  import { network } from './network.svelte';
  import Open from './parts/Open.svelte';
  import { map } from './scene.svelte';
  import Car from './views/Car.svelte';
  import Charge from './views/Charge.svelte';
  import Plan from './views/Plan.svelte';
  import SignIn from './views/SignIn.svelte';
  import Trip from './views/Trip.svelte';
  import Trips from './views/Trips.svelte';

  const tabs: { view: string; name: Key; icon: string }[] = [
    { view: '', name: 'nav.plan', icon: 'M5 19 12 4l7 15-7-4z' },
    { view: 'charge', name: 'nav.charge', icon: 'M13 3 5 14h6l-1 7 8-11h-6z' },
    { view: 'trips', name: 'nav.trips', icon: 'M5 6h14M5 12h14M5 18h9' },
    { view: 'car', name: 'nav.car', icon: 'M4 16v-4l2-5h12l2 5v4zM7 16v2M17 16v2M4 12h16' },
  ];

  /** An address that somebody typed may be none. */
  function decoded(part: string): string {
    try {
      return decodeURIComponent(part);
    } catch {
      return part;
    }
  }

  let hash = $state(location.hash);
  const parts = $derived(
    hash
      .replace(/^#\/?/, '')
      .split('/')
      .map(decoded),
  );
  const view = $derived(parts[0] ?? '');
  const link = $derived(readLink(hash));
  /** A link for another car, or a new one for a car whose company lets it in no more. */
  const isToSignIn = $derived(
    link !== null && (driver.credential?.car !== link.car || driver.state === 'refused'),
  );
  const title = $derived(tabs.find((each) => each.view === view)?.name ?? 'signIn.title');
  /** Until it is decided there is nothing else to plan. */
  const reserving = $derived(driver.open.some((each) => each.progress?.state !== 'WAITING'));
  let main: HTMLElement;

  const go = (trip: string) => (location.hash = `#/trips/${trip}`);

  onMount(() => {
    const moved = () => {
      hash = location.hash;
      void tick().then(() => {
        main.querySelector('h1')?.focus({ preventScroll: true });
        scrollTo(0, 0);
      });
    };
    const seen = () => {
      if (document.visibilityState === 'visible') {
        driver.wake();
      }
    };
    void network.read();
    addEventListener('hashchange', moved);
    addEventListener('online', driver.wake);
    document.addEventListener('visibilitychange', seen);
    return () => {
      removeEventListener('hashchange', moved);
      removeEventListener('online', driver.wake);
      document.removeEventListener('visibilitychange', seen);
    };
  });

  // A link that has done its work is opened again: it leads to the page.
  $effect(() => {
    if (link && !isToSignIn && driver.state === 'online') {
      history.replaceState(null, '', '#/');
      hash = location.hash;
    }
  });

  // What could not be read without a connection is read with it.
  $effect(() => {
    if (driver.state === 'online') {
      void network.read();
    }
  });

  $effect(() => {
    document.documentElement.lang = $language;
    document.title = `${$t(title)} · Tomada`;
  });
</script>

<header>
  <strong>Tomada</strong>
  <div class="row">
    {#if driver.credential && driver.state === 'connecting'}
      <span class="soft" role="status">{$t('link.connecting')}</span>
    {/if}
    <Languages />
  </div>
</header>

<div class="page" class:mapped={map.scene}>
  <main bind:this={main}>
    {#if driver.credential && !isToSignIn}
      {#if driver.state === 'away'}
        <p class="notice" role="status">
          {$t('link.away')}
          <button type="button" class="link" onclick={driver.wake}>{$t('link.retry')}</button>
        </p>
      {:else if driver.state === 'elsewhere'}
        <p class="notice" role="status">
          {$t('link.elsewhere')}
          <button type="button" class="link" onclick={driver.wake}>{$t('link.here')}</button>
        </p>
      {:else if driver.state === 'refused'}
        <p class="notice" role="alert">{$t('link.refused')}</p>
      {/if}
      <Open reserved={go} />
      {#if view === 'charge'}<Charge evse={parts.slice(1).join('/') || undefined} reserved={go} />
      {:else if view === 'trips' && parts[1]}<Trip id={parts[1]} />
      {:else if view === 'trips'}<Trips />
      {:else if view === 'car'}<Car />
      {:else if !reserving}<Plan reserved={go} />{/if}
    {:else}
      <!-- A link that is opened where this page is open already does not load it anew. -->
      {#key hash}<SignIn {link} />{/key}
    {/if}
    <footer>
      <p>{$t('time.zone', { zone: ownZone() })}</p>
      {#if driver.clock && driver.clock.factor > 1}
        <p>
          {$t('time.fast', {
            time: $when(driver.now($wallMs), 'hour'),
            factor: driver.clock.factor,
          })}
        </p>
      {/if}
    </footer>
  </main>
  {#if map.scene}
    <aside>
      {#await import('../shared/map/Map.svelte') then { default: Map }}
        <Map {...map.scene} />
      {/await}
    </aside>
  {/if}
</div>

{#if driver.credential}
  <nav aria-label={$t('nav.label')}>
    {#each tabs as tab (tab.view)}
      <a href="#/{tab.view}" aria-current={tab.view === view ? 'page' : undefined}>
        <svg viewBox="0 0 24 24" width="24" height="24" aria-hidden="true"
          ><path d={tab.icon} /></svg
        >
        {$t(tab.name)}
      </a>
    {/each}
  </nav>
{/if}

<style>
  :global(body) {
    font-size: 16px;
  }

  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    height: 48px;
    padding: 0 1rem;
    border-bottom: 1px solid var(--line);
    background: var(--card);
  }

  header .row {
    align-items: center;
  }

  .page {
    display: flex;
    flex-direction: column-reverse;
    justify-content: flex-end;
  }

  aside {
    height: 34vh;
    min-height: 200px;
  }

  main {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: 1rem;
    width: 100%;
    max-width: 34rem;
    margin: 0 auto;
    padding: 1rem 1rem calc(84px + env(safe-area-inset-bottom));
  }

  main :global(:is(label, legend)) {
    display: block;
    margin-bottom: 0.25rem;
    font-weight: 600;
  }

  main :global(label.row) {
    display: flex;
  }

  main :global(:is(input:not([type='range'], [type='radio']), select)) {
    width: 100%;
    min-height: 46px;
    padding: 0.5rem 0.7rem;
    border: 1px solid var(--soft);
    border-radius: 7px;
    background: var(--card);
  }

  main :global(input[type='range']) {
    width: 100%;
    height: 32px;
    margin: 0;
    accent-color: var(--accent);
  }

  main :global(.button) {
    min-height: 40px;
  }

  main :global(.button.main) {
    min-height: 48px;
    border-color: var(--accent);
    border-radius: 7px;
    background: var(--accent);
    color: var(--on-accent);
    font-weight: 650;
  }

  main :global(:is(.problem, .notice)) {
    padding: 0.7rem 0.9rem;
    border-left: 4px solid var(--bad);
    background: var(--bad-wash);
  }

  main .notice {
    border-color: var(--wait);
    background: var(--wait-wash);
  }

  .notice button {
    text-decoration: underline;
  }

  footer {
    margin-top: 1rem;
    color: var(--soft);
    font-size: 0.86rem;
  }

  nav {
    position: fixed;
    z-index: 2;
    left: 0;
    right: 0;
    bottom: 0;
    display: grid;
    grid-template-columns: repeat(4, 1fr);
    padding-bottom: env(safe-area-inset-bottom);
    border-top: 1px solid var(--line);
    background: var(--card);
  }

  nav a {
    display: grid;
    justify-items: center;
    gap: 2px;
    padding: 8px 4px;
    color: var(--soft);
    font-size: 12.5px;
  }

  nav a:hover {
    text-decoration: none;
  }

  nav a:focus-visible {
    outline-offset: -3px;
  }

  nav svg {
    fill: none;
    stroke: currentcolor;
    stroke-width: 1.8;
    stroke-linejoin: round;
    stroke-linecap: round;
  }

  nav [aria-current] {
    color: var(--accent);
    font-weight: 650;
  }

  @media (min-width: 900px) {
    .page.mapped {
      flex-direction: row;
    }

    .mapped main {
      flex: 0 0 27rem;
      height: calc(100vh - 48px - 64px);
      margin: 0;
      padding-bottom: 1rem;
      overflow-y: auto;
    }

    aside {
      flex: 1;
      height: calc(100vh - 48px - 64px);
    }
  }
</style>

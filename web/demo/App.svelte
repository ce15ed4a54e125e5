<script lang="ts">
  import Smartphone from '@lucide/svelte/icons/smartphone';
  import { onMount, untrack } from 'svelte';
  import { live, names } from '../explorer/src/world';
  import { integer } from '../shared/format';
  import { HttpError } from '../shared/http';
  import { language, when } from '../shared/reader';
  import { resource } from '../shared/resource.svelte';
  import { track } from '../shared/track';
  import Badge from '../shared/ui/Badge.svelte';
  import Shell from '../shared/ui/Shell.svelte';
  import Actions from './Actions.svelte';
  import Chain from './Chain.svelte';
  import Checks from './Checks.svelte';
  import Companies from './Companies.svelte';
  import Debts from './Debts.svelte';
  import { t } from './demo.texts';
  import LiveMap from './LiveMap.svelte';
  import {
    appAddress, explorerAddress, pollMs, readState, startAction, type Activity, type State,
  } from './state';
  import Trips from './Trips.svelte';

  const founders = 3;

  // A hidden tab reads nothing, which lets the demo rest.
  const loaded = resource(readState, pollMs);
  const followWhileVisible = () => (document.hidden ? live.stop() : live.start());
  onMount(() => {
    followWhileVisible();
    return () => live.stop();
  });

  const demo = $derived(loaded.data);
  const isStale = $derived(loaded.error !== null);

  // The names come with the state, so that no company is ever shown by its ID.
  const members = $derived(demo?.companies.length);
  $effect.pre(() => {
    track(members);
    untrack(() => names.renew(demo?.companies ?? []));
  });

  /** The action that was just requested, and the last state from before it. */
  let requested = $state.raw<{ name: string; before?: State | undefined }>();
  /** The last request, if the demo did not accept it. */
  let rejected = $state.raw<Activity>();
  const busy = $derived(
    requested && (requested.before ?? demo) === demo ? requested.name : demo?.busy ?? null);
  const isLocked = $derived(busy !== null || demo?.mode === 'Story' || isStale);
  const activity = $derived.by((): Activity | null => {
    if (isStale) {
      return rejected ?? null;
    }
    if (busy !== null) {
      return { action: busy };
    }
    return rejected ?? (demo?.result ? { action: demo.result.action, result: demo.result } : null);
  });

  // An action is running after all: its response was lost, or another tab has started it.
  $effect(() => {
    if (demo?.busy) {
      rejected = undefined;
    }
  });

  async function act(name: string) {
    if (isLocked) {
      return;
    }
    [requested, rejected] = [{ name }, undefined];
    try {
      await startAction(name);
      requested = { name, before: demo };
    } catch (error) {
      const code = error instanceof HttpError && error.status === 409 ? 'notNow' : 'notSent';
      [requested, rejected] = [undefined, { action: name, result: { code } }];
    }
    loaded.refresh();
  }
</script>

<svelte:document onvisibilitychange={followWhileVisible} />

<div class="demo">
  <Shell name="Tomada" subtitle={$t('subtitle')} title={$t('subtitle')} layout="top" nav={[]}>
    {#snippet tools()}
      <a href={explorerAddress([], $language)} target="_blank">{$t('open.explorer')}</a>
    {/snippet}

    <div class="intro">
      <div>
        <div class="row">
          <h1>{$t('title', { n: demo?.quorum.members ?? founders })}</h1>
          {#if demo}
            {const { votes, mayFail, mayLie } = $derived(demo.quorum)}
            <Badge text={$t('quorum', { votes, mayFail, mayLie })} />
          {/if}
        </div>
        {#if isStale}
          {const isRejected = $derived(
            loaded.error instanceof HttpError && loaded.error.status === 403,
          )}
          <p class="bad" role="alert">{$t(isRejected ? 'error.key' : 'error.ended')}</p>
        {:else if demo && demo.companies.filter(({ node }) => node === 'up').length < demo.quorum.votes}
          <p class="bad" role="status">{$t('result.noQuorum')}</p>
        {:else if demo?.mode !== 'Story' && demo?.companies[0]?.node === 'down'}
          <p class="soft" role="status">{$t('homeDown', { company: demo.companies[0].name })}</p>
        {:else}
          <p class="soft" role="status">{$t(demo ? `mode.${demo.mode}` : 'loading')}</p>
        {/if}
      </div>
      {#if !isStale && demo?.mode !== 'Story' && demo?.companies[0]?.node === 'up'}
        <a class="button primary" href={appAddress('driver', $language)} target="_blank">
          <Smartphone aria-hidden="true" />{$t('open.driver')}
        </a>
      {:else}
        <button type="button" class="button primary" disabled>
          <Smartphone aria-hidden="true" />{$t('open.driver')}
        </button>
      {/if}
    </div>

    {#if demo}
      <Companies companies={demo.companies} {activity} {isStale} {isLocked} {act} />
      <Chain />
      <div class="columns">
        <LiveMap
          towns={isStale ? [] : demo.towns}
          cars={isStale ? [] : demo.cars}
          visitorTown={demo.visitorTown}
          clock={isStale ? $t('node.unknown') : $t('clock', {
            time: $when(demo.nowMs, 'minute'), factor: integer(demo.factor, $language),
          })}
        />
        <div class="stack">
          <Actions {activity} isFull={demo.quorum.isFull} {isLocked} {act} />
          <Debts money={demo.money} />
        </div>
        <div class="checks">
          <Checks checks={demo.checks} decisions={demo.decisions} isRunning={demo.mode === 'Story'} />
        </div>
        {#if !isStale}<div class="trips"><Trips cars={demo.cars} /></div>{/if}
      </div>
    {/if}
  </Shell>
</div>

<style>
  .demo :global(.shell.top) {
    --width: 1480px;
  }

  .intro {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.6rem 1rem;
  }

  .intro > div {
    flex: 1 1 20rem;
  }

  .intro :global(.badge) {
    white-space: normal;
  }

  .columns {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 1rem;
  }

  .stack {
    grid-template-rows: 1fr auto;
  }

  @media (min-width: 720px) {
    .columns {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
  }

  @media (min-width: 1100px) {
    .columns {
      grid-template-columns: minmax(0, 1.2fr) minmax(0, 1.1fr) minmax(0, 1fr);
      grid-template-rows: auto 1fr;
    }

    .checks {
      grid-row: span 2;
    }

    .trips {
      grid-column: span 2;
    }
  }
</style>

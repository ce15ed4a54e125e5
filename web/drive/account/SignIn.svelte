<script lang="ts">
  // Signs in with a link, a pairing code or the cookie. Render it anew for each address.
  import Zap from '@lucide/svelte/icons/zap';
  import { onMount } from 'svelte';
  import { visible } from '../../shared/format';
  import { address, go } from '../../shared/router';
  import { errorText, isUnreachable } from '../../shared/ui/errors';
  import Lazy from '../../shared/ui/Lazy.svelte';
  import { t as ui } from '../../shared/ui/texts';
  import { t as app } from '../app.texts';
  import { driver } from '../driver.svelte';
  import { connect } from '../wire';
  import { call } from './api';
  import { company } from './company.svelte';
  import { enroll, readCode, readLink, type Credential } from './enroll';
  import { restore } from './session';
  import { t } from './signIn.texts';
  import Support from './Support.svelte';

  const opened = location.hash;
  const link = readLink(opened);
  const isOffer = /^#\/(link|pair)\b/.test(opened);
  const scanned = $derived($address.parts[0] === 'charge' ? $address.parts.slice(1).join('/') : '');
  const loadScanned = () => import('./ScannedCharger.svelte');
  const names = $derived({ company: visible(company.name) });

  let entered = $state('');
  let isWorking = $state(false);
  let problem = $state<'invalid' | 'rejected' | 'offline' | null>(null);
  let failure = $state.raw<unknown>(null);
  let hasTried = $state(false);

  const current = $derived(driver.state === 'refused' ? undefined : driver.credential?.car);

  async function redeem(text: string): Promise<Credential | null> {
    const [token, code] = [readLink(text), readCode(text)];
    if (token) {
      const result = await enroll(token, connect);
      problem = result.state === 'done' ? null : result.state;
      return result.state === 'done' ? result.credential : null;
    }
    problem = code === null ? 'invalid' : null;
    return code === null ? null : call('POST pairings/redeemed', { body: { code } }, null);
  }

  async function signIn(text: string) {
    [isWorking, hasTried, problem, failure] = [true, true, null, null];
    try {
      const credential = await redeem(text);
      if (credential) {
        // A scanned charger stays in the address. A used link does not.
        if (isOffer) {
          go('#/', { replace: true });
        }
        driver.adopt(credential);
      }
    } catch (cause) {
      failure = cause;
    } finally {
      isWorking = false;
    }
  }

  function submit(event: SubmitEvent) {
    event.preventDefault();
    void signIn(entered.trim() === '' ? opened : entered);
  }

  $effect(() => {
    if (!isOffer || hasTried) {
      return;
    }
    if (current === undefined) {
      void signIn(opened);
    } else if (current === link?.car && driver.state !== 'connecting') {
      // Drivers open their first link again to get to the app.
      go('#/', { replace: true });
    }
  });

  onMount(async () => {
    const credential = isOffer || driver.credential ? null : await restore();
    if (credential && !hasTried) {
      driver.adopt(credential);
    }
  });
</script>

<div class="stack page">
  <div class="hero">
    <span class="mark"><Zap aria-hidden="true" /></span>
    <h1 tabindex="-1">{$app(scanned === '' ? 'signIn' : 'scanned')}</h1>
    {#if scanned === ''}<p class="soft">{$t('pitch', names)}</p>{/if}
  </div>
  {#if isWorking || (!hasTried && current !== undefined && current === link?.car)}
    <p class="card center" role="status">{$t('working')}</p>
  {:else if isOffer && current !== undefined && !hasTried}
    <div class="card stack">
      <p>{$t('switch', { car: visible(current) })}</p>
      <button type="button" class="button primary large" onclick={() => void signIn(opened)}>
        {$t('switch.yes')}
      </button>
      <button type="button" class="button large" onclick={() => go('#/', { replace: true })}>
        {$t('switch.no', { car: visible(current) })}
      </button>
    </div>
  {:else}
    {#if scanned !== ''}
      <Lazy script={loadScanned}>
        {#snippet children(Charger)}<Charger id={scanned} />{/snippet}
      </Lazy>
    {/if}
    <form class="card stack" onsubmit={submit}>
      {#if failure !== null}<p class="note bad" role="alert">{$errorText(failure)}</p>
      {:else if problem}<p class="note bad" role="alert">{$t(problem)}</p>
      {:else if driver.credential}<p class="note" role="alert">{$t('revoked')}</p>{/if}
      {#if isOffer && (problem === 'offline' || isUnreachable(failure)) && entered.trim() === ''}
        <button class="button primary large">{$ui('retry')}</button>
      {/if}
      <label class="field">
        <span>{$t('field')}</span>
        <input autocomplete="one-time-code" autocapitalize="off" spellcheck="false"
          bind:value={entered} />
      </label>
      <button class="button primary large">{$app('signIn')}</button>
    </form>
    <ul class="card rows">
      <li><strong>{$t('link')}</strong><p class="soft">{$t('link.how', names)}</p></li>
      <li><strong>{$t('code')}</strong><p class="soft">{$t('code.how')}</p></li>
      <li>
        <strong>{$t('help')}</strong>
        <p class="soft">{$t('help.how', names)}</p>
        <Support />
      </li>
    </ul>
  {/if}
</div>

<style>
  .page {
    width: 100%;
    max-width: 28rem;
    margin: 0 auto;
  }

  .hero {
    display: grid;
    justify-items: center;
    gap: 0.4rem;
    padding-top: 0.6rem;
  }

  .hero,
  .center {
    text-align: center;
  }

  .mark {
    display: grid;
    place-items: center;
    width: 3.5rem;
    height: 3.5rem;
    border-radius: 1rem;
    background: var(--accent);
    color: var(--on-accent);
    font-size: 1.5rem;
  }

  ul.card {
    padding: 1rem 1.15rem 0.5rem;
  }
</style>

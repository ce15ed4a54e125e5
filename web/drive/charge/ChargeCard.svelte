<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Plug from '@lucide/svelte/icons/plug';
  import Square from '@lucide/svelte/icons/square';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import Zap from '@lucide/svelte/icons/zap';
  import { energy, exactEnergy, money, power, share } from '../../shared/format';
  import { duration } from '../../shared/prices';
  import { language, wallMs, when } from '../../shared/reader';
  import { go, link } from '../../shared/router';
  import Dialog from '../../shared/ui/Dialog.svelte';
  import type { Reply } from '../contract';
  import { driver } from '../driver.svelte';
  import { network } from '../network.svelte';
  import { rejectionText } from '../rejections';
  import { t } from './charge.texts';
  import { idOf, type Progress, type Waiting } from './contract';
  import { plugInMs, sessions } from './sessions.svelte';

  const { session, heading }: { session: Progress | Waiting; heading: 'h1' | 'h2' } = $props();

  const id = $props.id();
  let isAsking = $state(false);
  let stopped = $state.raw<Reply>();

  const charge = $derived('at' in session ? session : undefined);
  const isPending = $derived(sessions.isStopPending(session));
  const isStopping = $derived(charge !== undefined && sessions.isStopping(charge));
  const isLate = $derived('requestedAt' in session
    && driver.now($wallMs) > Date.parse(session.requestedAt) + plugInMs());
  const phase = $derived.by(() => {
    if (!charge) {
      return 'requestedAt' in session && session.isUnconfirmed ? 'unconfirmed' : 'plugIn';
    }
    if (charge.ended) {
      return 'ended';
    }
    return charge.powerW === 0 && charge.energyWh > 0 ? 'idle' : 'charging';
  });
  const Icon = $derived(
    { unconfirmed: TriangleAlert, plugIn: Plug, idle: Plug, charging: Zap, ended: Check }[phase]);
  const hasParkingFee = $derived(network.tariffOf(session.evse)?.ocpi?.elements.some((element) =>
    element.components.some((each) => each.type === 'PARKING_TIME' && each.priceMicros > 0)));

  const minutes = (ms: number) => duration(Math.max(0, Math.round(ms / 60_000)) * 60);

  function figuresOf({ ended, cost, powerW, socPermille, quote, ...rest }: Progress): string[][] {
    const leftWh = (quote?.energyWh ?? 0) - rest.energyWh;
    const figures = [
      [$t(ended ? 'cost' : 'costSoFar'), money(cost, $language)],
      !ended && [$t('power'), powerW === undefined ? '–' : power(powerW, $language)],
      [$t('time'), minutes(Date.parse(rest.at) - Date.parse(rest.startedAt))],
      socPermille !== undefined && [$t('battery'), share(socPermille, 1000, $language)],
      !!powerW && leftWh > 0 && [$t('timeLeft'), `≈ ${minutes((leftWh / powerW) * 3_600_000)}`],
      !!quote && [$t('maximum'), money(quote.maximum, $language)],
    ];
    return figures.filter((each) => each !== false);
  }

  async function stop() {
    stopped = undefined;
    stopped = await sessions.stop(session);
  }

  function confirmed(isDone: boolean) {
    isAsking = false;
    if (isDone) {
      void stop();
    }
  }
</script>

<section class="card stack charge" aria-labelledby={id}>
  <div class="top">
    <span class="icon {phase}"><Icon aria-hidden="true" /></span>
    <div aria-live="polite">
      <svelte:element this={heading} {id} tabindex="-1">{$t(phase)}</svelte:element>
    </div>
    <p class="soft">
      {network.nameOf(session.evse)}<br />{$t('charger', { label: network.labelOf(session.evse) })}
    </p>
  </div>

  {#if charge}
    <div class="top">
      <p class="energy">{energy(charge.energyWh, $language)}</p>
      {#if charge.quote}
        <progress aria-label={$t('delivered')} value={charge.energyWh} max={charge.quote.energyWh}
        ></progress>
        <p class="soft small">{$t('of', { energy: exactEnergy(charge.quote.energyWh, $language) })}</p>
      {/if}
    </div>
    <dl>
      {#each figuresOf(charge) as [name, value] (name)}
        <div><dt class="soft small">{name}</dt><dd>{value}</dd></div>
      {/each}
    </dl>
  {:else if phase === 'unconfirmed'}
    <p class="note bad" role="alert">{$rejectionText({ code: 'UNAVAILABLE', reason: 'UNCONFIRMED' })}</p>
  {:else if isLate}
    <p class="note" role="status">{$t('plugInLate')}</p>
  {:else}
    <p class="centered">{$t('plugInHint')}</p>
  {/if}

  {#if phase === 'ended'}
    <div class="grid" style:--column="8rem">
      <a class="button large" href={link(['receipts', ...idOf(session).split('/')])}>{$t('receipt')}</a>
      {#if heading === 'h1'}
        <button type="button" class="button primary large" onclick={() => go('#/')}>{$t('done')}</button>
      {/if}
    </div>
  {:else}
    {#if isPending && driver.state !== 'online'}
      <p class="note" role="status">{$t('stopQueued')}</p>
    {:else if stopped?.ok === false}
      <p class="note bad" role="alert">{$t(stopped.code === 'UNAVAILABLE' ? 'stopUnconfirmed' : 'stopFailed')}</p>
    {:else if isStopping}
      <p class="note good" role="status">{$t('stopSent')}</p>
    {:else if phase === 'idle' && hasParkingFee}
      <p class="note" role="status">{$t('parkingFee')}</p>
    {/if}
    {#if charge}
      <button
        type="button"
        class="button primary danger large"
        disabled={isPending}
        onclick={() => (isAsking = true)}
      >
        <Square aria-hidden="true" />{$t(isPending ? 'stopping' : 'stop')}
      </button>
      <p class="soft small centered">{$t('updated', { time: $when(charge.at, 'hour') })}</p>
    {:else if session.authorization}
      <button type="button" class="button large" disabled={isPending} onclick={stop}>
        {$t('cancel')}
      </button>
    {/if}
  {/if}
</section>

{#if isAsking && charge && !charge.ended}
  <Dialog title={$t('stopAsk')} confirm={$t('stopNow')} danger close={confirmed}>
    <p>{$t('stopHint', { cost: money(charge.cost, $language) })}</p>
  </Dialog>
{/if}

<style>
  .top {
    display: grid;
    justify-items: center;
    gap: 0.3rem;
    overflow-wrap: anywhere;
  }

  .top,
  .centered {
    text-align: center;
  }

  .icon.unconfirmed {
    background: var(--faint);
    color: var(--bad);
  }

  .icon {
    display: grid;
    place-items: center;
    width: 4rem;
    height: 4rem;
    margin: 0.5rem 0;
    border-radius: 50%;
    background: var(--accent-wash);
    color: var(--accent);
    font-size: 1.7rem;
  }

  .charging {
    background: var(--accent);
    color: var(--on-accent);
  }

  .charging,
  .plugIn {
    animation: pulse 2s ease-out infinite;
  }

  @keyframes pulse {
    from {
      box-shadow: 0 0 0 0 var(--accent-wash);
    }

    to {
      box-shadow: 0 0 0 1.1rem transparent;
    }
  }

  .energy {
    font-size: 2.6rem;
    font-weight: 680;
    font-variant-numeric: tabular-nums;
    letter-spacing: -0.03em;
    line-height: 1.1;
  }

  progress {
    width: 100%;
    height: 10px;
    margin-top: 0.4rem;
    overflow: hidden;
    border: 0;
    border-radius: 5px;
    background: var(--faint);
    appearance: none;
  }

  progress::-webkit-progress-bar {
    background: var(--faint);
  }

  progress::-webkit-progress-value {
    background: var(--accent);
  }

  progress::-moz-progress-bar {
    background: var(--accent);
  }

  dl {
    display: flex;
    flex-wrap: wrap;
    gap: 0.5rem;
    margin: 0;
  }

  dl > div {
    flex: 1 1 40%;
    padding: 0.55rem 0.75rem;
    border-radius: 8px;
    background: var(--faint);
  }

  dd {
    margin: 0;
    font-size: 1.2rem;
    font-weight: 640;
    font-variant-numeric: tabular-nums;
  }
</style>

<script lang="ts">
  // Shows the node's quote with every fee, and starts the charger on exactly those terms.
  import { money } from '../../shared/format';
  import { duration } from '../../shared/prices';
  import { language } from '../../shared/reader';
  import { resource } from '../../shared/resource.svelte';
  import { go, link } from '../../shared/router';
  import { errorText } from '../../shared/ui/errors';
  import Prices from '../../shared/ui/Prices.svelte';
  import { moment } from '../../shared/zones';
  import type { Reply } from '../contract';
  import { driver } from '../driver.svelte';
  import { network } from '../network.svelte';
  import type { Evse } from '../node';
  import { noPlan } from '../ownPrices';
  import { rejectionText } from '../rejections';
  import { isReserved, nextStop } from '../trips/model';
  import { siteOf, zoneOf } from '../trips/places';
  import { trips } from '../trips/store.svelte';
  import { t as tripText } from '../trips/trips.texts';
  import { t } from './charge.texts';
  import type { QuoteReply } from './contract';
  import { describeConnector } from './describe';
  import { ChargeLimits } from './limits';
  import { sessions } from './sessions.svelte';
  import StartButton from './StartButton.svelte';
  import { load, save } from './storage';

  const { evse, status }: { evse: Evse; status: string } = $props();

  const id = $props.id();
  const batteryKwh = Math.ceil((driver.batteryWh ?? 0) / 1000);
  const { standard } = load('filters', { standard: '' });
  const usual = load('energy', { kwh: Math.max(ChargeLimits.energyMinKwh, batteryKwh || 40) });
  let kwh = $state(usual.kwh);
  let chosen = $state<number>();
  let hasFailed = $state(false);
  let prefersCode = $state(false);

  const connector = $derived(chosen
    ?? (evse.connectors.find((each) => each.standard === standard) ?? evse.connectors[0])?.number ?? 1);
  const evseId = $derived(evse.id);

  const loaded = resource(async (signal) => {
    const request = { evse: evseId, connector, energyWh: kwh * 1000 };
    if (driver.state !== 'online') {
      return undefined;
    }
    await new Promise((resume) => setTimeout(resume, ChargeLimits.settleMs));
    signal.throwIfAborted();
    const reply = await driver.ask('quote', request);
    if (reply.body && !tariffOf(reply.body)) {
      await network.readTariffs([reply.body.quote.tariff]);
    }
    return { request, reply };
  });
  const reply = $derived(loaded.data?.reply);
  const offer = $derived(reply?.body);
  const isCurrent = $derived(loaded.data?.request.connector === connector
    && loaded.data.request.energyWh === kwh * 1000 && loaded.error === null);
  /** Without a quote, the stored tariff is shown for information. */
  const tariff = $derived(offer ? tariffOf(offer) : network.tariffOf(evseId, connector));
  const usesCode = $derived(!offer?.leg && prefersCode);
  const isReserving = $derived(driver.orders.some((each) => each.operation === 'charge'));
  const isReady = $derived(offer !== undefined && isCurrent
    && (tariff !== undefined || offer.leg !== undefined));

  const isBesideReservation = $derived.by(() => {
    const now = driver.now(Date.now());
    return trips.journeys(now).map(({ stops }) => nextStop(stops, now))
      .some((stop) => stop && isReserved(stop, now) && siteOf(stop.evse) === siteOf(evseId));
  });

  function tariffOf({ quote }: QuoteReply) {
    return network.pricesOf(evseId, quote);
  }

  function replied({ ok, code }: Reply) {
    hasFailed = code === 'UNAVAILABLE';
    if (ok && sessions.shown(Date.now()).length > 0 && location.hash.startsWith('#/charge/')) {
      go('#/');
    } else {
      loaded.refresh();
    }
  }

  async function reserve({ quote }: QuoteReply) {
    const { energyWh, plan = noPlan } = quote;
    const body = { evse: evseId, connector, energyWh, tariff: quote.tariff, plan };
    // It reserves from the time of its arrival, so it must not be sent after the driver has left.
    const reserved = await driver.order('charge', body, ChargeLimits.startTimeoutMs);
    if (reserved.ok && reserved.body?.trip) {
      go(link(['trips', reserved.body.trip]));
    } else {
      loaded.refresh();
    }
  }
</script>

<div class="card stack">
  {#if evse.connectors.length > 1}
    <div class="actions" role="group" aria-label={$t('connector')}>
      {#each evse.connectors as each (each.number)}
        <button
          type="button"
          class="button"
          aria-pressed={each.number === connector}
          onclick={() => (chosen = each.number)}>{describeConnector(each, $language)}</button
        >
      {/each}
    </div>
  {:else if evse.connectors[0]}
    <p class="row spread">{$t('connector')} <strong>{describeConnector(evse.connectors[0], $language)}</strong></p>
  {/if}
  {#if offer?.leg}
    <p class="note good">
      {$t('ownReservation')}
      <a href={link(['trips', offer.leg.split('/')[0] ?? ''])}>{$t('viewReservation')}</a>
    </p>
  {:else}
    <div>
      <p class="row spread"><label for={id}>{$t('energy')}</label> <strong>{kwh} kWh</strong></p>
      <input
        {id}
        type="range"
        min={ChargeLimits.energyMinKwh}
        max={Math.max(ChargeLimits.energyMaxKwh, batteryKwh, usual.kwh)}
        aria-valuetext="{kwh} kWh"
        bind:value={kwh}
        onchange={() => save('energy', { kwh })}
      />
    </div>
  {/if}
  {#if offer}
    <dl class="quote" aria-busy={!isCurrent}>
      <div>
        <dt>{$t('estimate')}</dt>
        <dd class="amount">{isCurrent ? money(offer.estimate, $language) : '…'}</dd>
        <dd>{$t('estimateTime', { time: duration(Math.ceil(offer.durationMs / 60_000) * 60) })}</dd>
      </div>
      <div>
        <dt>{$t('maximum')}</dt>
        <dd class="amount">{isCurrent ? money(offer.quote.maximum, $language) : '…'}</dd>
        <dd>{$t('maximumHint')}</dd>
      </div>
    </dl>
  {/if}
  {#if tariff && !tariff.isExcluded && reply?.reason !== 'NOT_IN_PLAN'}
    <Prices {tariff} reservation={usesCode || offer?.leg !== undefined} />
  {/if}
</div>

{#if driver.state !== 'online'}
  <p class="soft" role="status">{$t('needsConnection')}</p>
{:else if loaded.error !== null || reply?.ok === false || (offer && isCurrent && !isReady)}
  <p class="note row spread" role="alert">
    {loaded.error === null
      ? $rejectionText(reply?.ok === false ? reply : { code: 'CONFLICT', reason: 'PRICE_CHANGED' })
      : $errorText(loaded.error)}
    <button type="button" class="button" onclick={loaded.refresh}>{$t('retry')}</button>
  </p>
{:else if !offer}
  <p class="soft" role="status">{$t('loadingPrice')}</p>
{:else if !offer.leg}
  {#if isBesideReservation}<p class="note">{$tripText('early.terms')}</p>{/if}
  {#if offer.leaveBy}
    {const isPast = $derived(Date.parse(offer.leaveBy) <= driver.now(Date.now()))}
    <p class="note">
      {$t(isPast ? 'reservedNow' : 'leaveBy', { time: $moment(offer.leaveBy, zoneOf({ evse: evseId })) })}
    </p>
  {/if}
  {#if status === 'CHARGING' || status === 'BLOCKED'}<p class="note">{$t('inUse')}</p>{/if}
{/if}

{#if usesCode}
  <p class="note">{$t('codeHint')}</p>
  <button type="button" class="button primary large" disabled={!isReady || isReserving} onclick={() => offer && reserve(offer)}>
    {$t('reserveNow')}
  </button>
{:else}
  <StartButton
    evse={evseId}
    {connector}
    leg={offer?.leg}
    quote={offer?.leg ? undefined : offer?.quote}
    disabled={!isReady || status === 'INOPERATIVE'}
    {replied}
  />
  {#if hasFailed && !offer?.leg}
    <button type="button" class="button" onclick={() => (prefersCode = true)}>{$t('useCode')}</button>
  {/if}
{/if}

<style>
  .card {
    gap: 0.7rem;
  }

  input {
    display: block;
    width: 100%;
    height: 32px;
    margin: 0;
  }

  .quote {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 0.5rem;
    margin: 0;
  }

  .quote > div {
    padding: 0.55rem 0.7rem;
    border-radius: 8px;
    background: var(--faint);
  }

  dt,
  dd {
    margin: 0;
    color: var(--soft);
    font-size: 0.84rem;
  }

  .amount {
    color: var(--ink);
    font-size: 1.4rem;
    font-weight: 660;
    letter-spacing: -0.02em;
    overflow-wrap: anywhere;
  }
</style>

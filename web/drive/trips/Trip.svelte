<script lang="ts">
  import { visible } from '../../shared/format';
  import { wallMs } from '../../shared/reader';
  import { resource } from '../../shared/resource.svelte';
  import { link } from '../../shared/router';
  import Badge from '../../shared/ui/Badge.svelte';
  import Lazy from '../../shared/ui/Lazy.svelte';
  import PageHeader from '../../shared/ui/PageHeader.svelte';
  import { hour, moment } from '../../shared/zones';
  import ActiveCharge from '../charge/ActiveCharge.svelte';
  import { idOf } from '../charge/contract';
  import { sessions } from '../charge/sessions.svelte';
  import StartButton from '../charge/StartButton.svelte';
  import { driver } from '../driver.svelte';
  import { Limits } from '../limits';
  import { network } from '../network.svelte';
  import { planner } from '../plan/planner.svelte';
  import { alertText } from './alerts';
  import CancelDialog from './CancelDialog.svelte';
  import { isChanged, reportedArrival } from './changes';
  import Charger from './Charger.svelte';
  import { watchCheck } from './check.svelte';
  import { percent, period } from './format';
  import { isAtRisk, lateStops } from './late';
  import {
    alertsOf, isActive, isOnLastDrive, isOpen, lastUsed, nextStop, receiptIdsOf, replacementsOf, sessionsOf,
    statusOf, tones, tripOf, type Journey, type ShownStop,
  } from './model';
  import Navigate from './Navigate.svelte';
  import Outlook from './Outlook.svelte';
  import { journeyName, sceneOf, siteOf, spotOf, zoneOf } from './places';
  import StopDetails from './StopDetails.svelte';
  import StopFacts from './StopFacts.svelte';
  import StopRow from './StopRow.svelte';
  import { targetOf, trips } from './store.svelte';
  import { t } from './trips.texts';
  import Waiting from './Waiting.svelte';
  import WithMap from './WithMap.svelte';

  const { journey }: { journey: Journey } = $props();
  const { trip, stops, status } = $derived(journey);

  type Change = 'cancel' | 'extend' | 'replace';
  let dialog = $state.raw<{ kind: Change; leg: string } | 'cancelAll' | 'follow' | 'late' | null>(null);

  const now = $derived(driver.now($wallMs));
  const route = $derived(trip.itinerary?.route);
  const next = $derived(trip.state === 'WAITING' ? undefined : nextStop(stops, now));
  // An early start, or one at the next charger, is an ad hoc session in place of the reservation.
  const started = $derived([...sessions.waiting, ...sessions.running].find((each) =>
    next !== undefined && (each.leg ? each.leg === next.leg : siteOf(each.evse) === siteOf(next.evse))));
  const isStarted = $derived(started !== undefined);
  const isCharging = $derived(next !== undefined && statusOf(next, now) === 'charging');
  const open = $derived(trip.state === 'WAITING' ? [] : stops.filter((each) => isOpen(each, now)));
  /** Only these come before the next stop, so that a result cannot push Start off the screen. */
  const current = $derived([...sessions.waiting, ...sessions.running].map(idOf));
  const own = $derived(sessionsOf(stops));
  const movable = $derived(trip.state === 'WAITING' ? [] : lateStops(stops, now));
  const ahead = $derived(movable[0]);
  const mayBeLate = $derived(ahead !== undefined && !(isStarted && ahead.leg === next?.leg));
  const atRisk = $derived(
    mayBeLate && ahead && !ahead.isUnreserved && isAtRisk(ahead, now) ? ahead : undefined);
  const problems = $derived(stops.filter((each) => statusOf(each, now) === 'problem'));
  const isBusy = $derived(trips.orders.some((order) =>
    stops.some((stop) => tripOf(stop) === targetOf(order))));
  const changed = $derived(
    stops.find((each) => typeof dialog === 'object' && each.leg === dialog?.leg));
  const wasChanged = $derived(isChanged(journey, now));
  // A driver who has canceled the last stop may still be going to the destination.
  const isArriving = $derived(isOnLastDrive(journey, now));
  // A replaced stop is listed only if a new plan has taken over the rest of the trip.
  const isAhead = $derived(stops.every((each) => each.state !== 'REPLACED')
    && (isActive(status) || isArriving));
  const needsCheck = $derived(
    route !== undefined && wasChanged && isAhead && problems.length === 0 && !isBusy);
  const checked = watchCheck(() => (needsCheck ? journey : undefined), { preview: false });
  const changes = $derived(checked()?.changes?.length ?? 0);
  // The checked arrival counts on the changes, so it is not true until they are made.
  const end = $derived(wasChanged ? (changes > 0 ? undefined : checked()) : route);
  const scene = $derived(sceneOf(
    route ? [route.from, ...route.vias, route.to] : [],
    stops.map(spotOf),
    (route?.path ?? []).map(([latitude, longitude]) => ({ latitude, longitude })),
  ));

  // No event announces a fee or a credit.
  const id = $derived(trip.id);
  const receiptIds = $derived(stops.flatMap(receiptIdsOf).join());
  resource(async (signal) => {
    if (receiptIds !== '' && driver.state === 'online') {
      await trips.readReceipts(id, receiptIds, signal);
    }
  }, Limits.receiptsPeriodMs);

  async function change(kind: Change, stop: ShownStop) {
    // Offers come from the node. A cancellation also works offline.
    if (kind !== 'cancel') {
      await trips.refresh(tripOf(stop));
    }
    dialog = { kind, leg: stop.leg };
  }
  const close = () => (dialog = null);

  /** The checked arrival depends on these targets, which a change can have raised. */
  function targetAt(stop: ShownStop): number | undefined {
    const at = checked()?.asked.findIndex(({ leg }) => leg === stop.leg) ?? -1;
    const found = changes > 0 ? undefined : checked()?.stops[at];
    const planned = stop.planned?.departureSocPermille;
    return planned && Math.max(planned, found?.departureSocPermille ?? 0);
  }
</script>

{#snippet adHocStart({ evse }: ShownStop)}
  <a class="button primary large" href={link(['charge', evse])}>{$t('unreserved.start')}</a>
{/snippet}

{#snippet target()}
  {const permille = $derived(next && targetAt(next))}
  {#if permille}<strong>{$t('target.now', { battery: percent(permille) })}</strong>{/if}
{/snippet}

{#snippet lateButton()}
  <button
    type="button"
    class="button"
    disabled={isBusy || driver.state !== 'online'}
    onclick={() => (dialog = 'late')}>{$t('late')}</button
  >
{/snippet}

{#snippet notices()}
  {#if changes > 0}
    <div class="note stack" role="status">
      <strong>{$t('change.needed', { n: changes })}</strong>
      <button type="button" class="button primary" onclick={() => (dialog = 'follow')}>
        {$t('change.review')}
      </button>
    </div>
  {:else if checked() === null || checked()?.problem}
    <Outlook {journey} checked={checked()} />
  {/if}

  {#each alertsOf(journey, now).filter((each) => !problems.includes(each)) as stop (stop.leg)}
    <p class="note" role="status">{$alertText(stop)}</p>
  {/each}

  {const reported = $derived(next && !isStarted ? reportedArrival(next, lastUsed(stops), true) : undefined)}
  {#if reported && Date.parse(reported) > now}
    <p role="status">{$t('late.reported', { time: $hour(reported, zoneOf(next)) })}</p>
  {/if}

  {#if atRisk}
    <div class="note stack">
      <p>{$t('late.ask', { place: spotOf(atRisk).name, time: $period(atRisk.window, zoneOf(atRisk)) })}</p>
      {@render lateButton()}
    </div>
  {/if}
{/snippet}

<WithMap {scene}>
  {#snippet first()}
    <PageHeader
      title={journeyName(journey)}
      subtitle={end?.arrival
        ? $t('arrival', {
          time: $moment(end.arrival, zoneOf(stops.at(-1))), battery: percent(end.arrivalSocPermille ?? 0),
        })
        : undefined}
    >
      <Badge text={$t(`status.${status}`)} tone={tones[status]} />
    </PageHeader>

    {#each problems as stop (stop.leg)}
      <div class="note bad stack" role="alert">
        <strong>{$alertText(stop)}</strong>
        {#if replacementsOf(stop, now).length === 0}
          <p>{$t('problem.none')}</p>
          {#if route}
            <button type="button" class="button" onclick={() => planner.resume(journey)}>
              {$t('rest.plan')}
            </button>
          {:else}
            <a class="button" href="#/map">{$t('problem.find')}</a>
          {/if}
        {:else}
          <button
            type="button"
            class="button primary"
            disabled={isBusy || driver.state !== 'online'}
            onclick={() => void change('replace', stop)}>{$t('problem.choose')}</button
          >
        {/if}
        {#if !open.includes(stop)}
          <button type="button" class="button" disabled={isBusy} onclick={() => void change('cancel', stop)}>
            {$t('cancel')}
          </button>
        {/if}
      </div>
    {/each}

    {#if trip.state === 'WAITING'}<Waiting {journey} {isBusy} />{/if}

    {#if isCharging}{@render target()}{/if}
    <ActiveCharge ids={own.filter((each) => current.includes(each))} />

    {#if next}
      {const spot = $derived(spotOf(next))}
      {const isDue = $derived(Date.parse(next.window.from) <= now)}
      <section class="card next" aria-label={$t(isCharging ? 'current' : 'next')}>
        <div>
          <p class="label">{$t(isCharging ? 'current' : 'next')}</p>
          <h2>{spot.name}</h2>
          <p class="soft">{spot.address}</p>
          <Charger evse={next.evse} />
        </div>
        {#if !isCharging && !isStarted}
          {#if next.isUnreserved}
            {@render adHocStart(next)}
          {:else if isDue}
            {#key next.leg}<StartButton evse={next.evse} leg={next.leg} />{/key}
          {/if}
        {/if}
        {#if !isCharging}{@render target()}{/if}
        {@render notices()}
        {#if !isCharging && !isStarted}
          <Navigate place={spot} isPrimary={!isDue && !next.isUnreserved} />
          {#if !isDue && !next.isUnreserved}
            <p class="soft small">
              {$t('notDue', { time: $moment(next.window.from, zoneOf(next)) })}
              <a href={link(['charge', next.evse])}>{$t('early')}</a>
            </p>
          {/if}
        {/if}
        {#if started && !started.leg && !next.isUnreserved}
          <p class="note">{$t('early.terms')}</p>
        {:else}
          <StopFacts stop={next} />
          <StopDetails stop={next} {isBusy} change={(kind) => void change(kind, next)} />
        {/if}
      </section>
    {:else}
      {@render notices()}
      {#if route && isArriving}
        {const label = $derived($t('navigate.end', { place: visible(route.to.name) }))}
        <Navigate place={route.to} {label} isPrimary />
      {/if}
    {/if}

    <ActiveCharge ids={own.filter((each) => !current.includes(each))} />
  {/snippet}

  <section class="card">
    <h2>{$t('stops')}</h2>
    <ol aria-label={$t('stops')}>
      {#each stops as stop, i (stop.leg)}
        <StopRow
          {stop}
          number={i + 1}
          status={statusOf(stop, now)}
          targetPermille={targetAt(stop)}
          receipts={trip.receipts ?? []}
        >
          {#if stop.leg !== next?.leg && open.includes(stop)}
            <details>
              <summary>{$t('details')}</summary>
              <div class="next">
                <div><p class="soft">{spotOf(stop).address}</p><Charger evse={stop.evse} /></div>
                <StopFacts {stop} />
                {#if stop.isUnreserved}{@render adHocStart(stop)}{/if}
                <Navigate place={spotOf(stop)} />
                <StopDetails {stop} {isBusy} change={(kind) => void change(kind, stop)} />
              </div>
            </details>
          {/if}
        </StopRow>
      {/each}
    </ol>
  </section>
  <div class="actions spread">
    {#if mayBeLate && !atRisk}{@render lateButton()}{/if}
    {#if open.length > 0}
      <button
        type="button"
        class="button danger"
        disabled={isBusy}
        onclick={() => (dialog = 'cancelAll')}>{$t('cancel.trip')}</button
      >
    {/if}
    {#if !network.isRestricted && trip.legs.length > 0}
      <a href="/#/trips/{trip.id}" target="_blank">{$t('record')}</a>
    {/if}
  </div>
</WithMap>

{#if dialog === 'cancelAll'}
  <CancelDialog {journey} stops={[...new Set([...open, ...problems])]} isWhole {close} />
{:else if dialog === 'late'}
  <Lazy script={() => import('./LateDialog.svelte')}>
    {#snippet children(LateDialog)}<LateDialog {journey} {movable} {close} />{/snippet}
  </Lazy>
{:else if dialog === 'follow'}
  <Lazy script={() => import('./ChangeDialog.svelte')}>
    {#snippet children(ChangeDialog)}
      <ChangeDialog {journey} title={$t('change.review')} wish={{}} {close} />
    {/snippet}
  </Lazy>
{:else if changed && dialog?.kind === 'cancel'}
  <CancelDialog {journey} stops={[changed]} isWhole={false} {close} />
{:else if changed && dialog?.kind === 'extend'}
  <Lazy script={() => import('./ExtendDialog.svelte')}>
    {#snippet children(ExtendDialog)}<ExtendDialog {journey} stop={changed} {close} />{/snippet}
  </Lazy>
{:else if changed && replacementsOf(changed, now).length > 0}
  {const swaps = $derived(replacementsOf(changed, now).map((by) => ({ stop: changed, by })))}
  <Lazy script={() => import('./ReplaceDialog.svelte')}>
    {#snippet children(ReplaceDialog)}<ReplaceDialog {journey} {swaps} {close} />{/snippet}
  </Lazy>
{/if}

<style>
  .next {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.7rem;
  }

  .next h2 {
    font-size: 1.25rem;
    overflow-wrap: anywhere;
  }

  .label {
    color: var(--accent);
    font-size: 0.85rem;
    font-weight: 620;
  }

  ol {
    margin: 0;
    padding: 0;
    list-style: none;
  }

  summary {
    padding: 0.4rem 0;
    color: var(--accent);
    cursor: pointer;
  }
</style>

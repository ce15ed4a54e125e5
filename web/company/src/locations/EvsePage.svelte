<script lang="ts">
  // The page of one charge point.
  import Activity from '@lucide/svelte/icons/activity';
  import CalendarClock from '@lucide/svelte/icons/calendar-clock';
  import Gauge from '@lucide/svelte/icons/gauge';
  import PlugZap from '@lucide/svelte/icons/plug-zap';
  import Plus from '@lucide/svelte/icons/plus';
  import { power, visible } from '../../../shared/format';
  import { HttpError } from '../../../shared/http';
  import { resource } from '../../../shared/resource.svelte';
  import { link } from '../../../shared/router';
  import { plugName } from '../../../shared/station';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import Navigation from '../../../shared/ui/Navigation.svelte';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import Stat from '../../../shared/ui/Stat.svelte';
  import ManagedNote from '../ocpi/ManagedNote.svelte';
  import FaultReports from '../reports/FaultReports.svelte';
  import SessionList from '../sessions/SessionList.svelte';
  import { control, language, may, when } from '../world';
  import { readEvse, refreshMs } from './api';
  import { t } from './charger.texts';
  import EvseDetails from './EvseDetails.svelte';
  import History from './History.svelte';
  import Log from './Log.svelte';
  import NotFound from './NotFound.svelte';
  import OcppSettings from './OcppSettings.svelte';
  import RemoteActions from './RemoteActions.svelte';
  import Reservations from './Reservations.svelte';
  import RoamingDetails from './RoamingDetails.svelte';
  import ServiceActions from './ServiceActions.svelte';
  import {
    addressOf, backendOf, evseLink, locationLink, nameOf, offerOf, percent, toneOf,
  } from './status';
  import { statusText } from './status.texts';
  import { t as common } from './texts';

  const { id, view }: { id: string; view: string } = $props();

  const page = resource((signal) => readEvse(id, signal), refreshMs);
  const reports = resource((signal) => control.get(
    '/fault-reports', signal, { open: true, evse: id }), 3 * refreshMs);
  const backend = $derived(page.data ? backendOf(page.data) : null);
  const views = $derived([
    'overview', 'sessions', 'reports',
    ...($may('operate') && !backend ? ['log'] as const : []),
    ...($may('operate') && page.data?.charger ? ['settings'] as const : []),
  ] as const);
  const current = $derived(views.find((each) => each === view) ?? 'overview');
  const tabs = $derived(views.map((each) => ({
    href: each === 'overview' ? evseLink(id) : evseLink(id, each),
    label: $t(each),
    isCurrent: each === current,
  })));
</script>

{#if page.error instanceof HttpError && page.error.status === 404}
  <NotFound {id} />
{:else}
  <Loaded from={page}>
    {#snippet children(detail)}
      {const { evse, location, charger, history } = $derived(detail)}
      {const advice = $derived(backend && evse.status !== 'OUT_OF_SERVICE'
        ? `advice.backend.${evse.status}`
        : `advice.${evse.hasStation ? evse.status : 'NO_STATION'}`)}
      <PageHeader
        title={nameOf(evse)}
        subtitle={addressOf(location)}
        back={{ href: locationLink(location.id), label: visible(location.name) }}
      >
        {#if !evse.hasStation && $may('operate')}
          <a class="button primary" href={link(['chargers', 'new'], { location: location.id, evse: id })}>
            <Plus aria-hidden="true" />{$common('addCharger')}
          </a>
        {/if}
        <ServiceActions evses={[evse]} scope={{ evse: id }} isAtBackend={backend !== null} changed={page.refresh} />
      </PageHeader>
      {#if backend}<ManagedNote what="evse" {backend} />{/if}
      {#if t.has(advice)}
        <p class={['note', { bad: toneOf(evse.status) === 'bad' }]}>
          {$t(advice)}
          {#if evse.reservations > 0}<strong>{$t('atRisk', { n: evse.reservations })}</strong>{/if}
        </p>
      {/if}
      {#if current === 'overview' && reports.data?.items.length}
        <p class="note"><a href={evseLink(id, 'reports')}>{$t('reported', { n: reports.data.items.length })}</a></p>
      {/if}
      <Navigation label={$t('views')} items={tabs} />
      {#if current === 'sessions'}<SessionList evse={id} />
      {:else if current === 'reports'}<FaultReports evse={id} />
      {:else if current === 'log'}<Log {id} />
      {:else if current === 'settings' && charger}<OcppSettings charger={charger.charger} />
      {:else}
        <div class="grid figures" style:--column="9.5rem">
          <Stat
            label={$common('status')}
            icon={Activity}
            value={$statusText(evse.status)}
            detail={evse.since ? $t('since', { time: $when(evse.since, 'minute') }) : undefined}
          />
          <Stat
            label={$common('reservations')}
            icon={CalendarClock}
            value={$statusText(offerOf(evse))}
            detail={!backend && (evse.offer === 'OPEN' || evse.offer === 'PAUSED')
              ? $t('offerUntil', { time: $when(evse.offerUntil, 'date') })
              : undefined}
          />
          <Stat
            label={$common('uptime')}
            icon={Gauge}
            value={percent(evse.uptimePermille, $language)}
            detail={evse.uptimeSince
              ? $common('uptime.incomplete', { time: $when(evse.uptimeSince, 'minute') })
              : undefined}
          />
          <Stat
            label={$common('connectors')}
            icon={PlugZap}
            value={visible(evse.connectors.map((each) => plugName(each, $language)).join(', '))}
            detail={$t('upTo', { power: power(evse.maxPowerW, $language) })}
          />
        </div>
        <div class="grid columns" style:--column="24rem">
          <div class="stack">
            <History changes={history} />
            <Reservations {id} />
          </div>
          <div class="stack">
            {#if $may('operate') && !backend}
              <section class="card" aria-label={$t('remote')}>
                <h2>{$t('remote')}</h2>
                {#if charger}<RemoteActions {charger} {evse} changed={page.refresh} />
                {:else}<p class="soft">{$t('remote.none')}</p>{/if}
              </section>
            {/if}
            <EvseDetails {detail} changed={page.refresh} />
            {#if !backend}<RoamingDetails location={location.id} evse={id} />{/if}
          </div>
        </div>
      {/if}
    {/snippet}
  </Loaded>
{/if}

<style>
  .columns {
    align-items: start;
  }

  /* These values are words, which need less room than a headline figure. */
  .figures :global(.stat strong) {
    font-size: 1.15rem;
    white-space: normal;
  }
</style>

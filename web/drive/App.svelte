<script lang="ts">
  import Car from '@lucide/svelte/icons/car';
  import History from '@lucide/svelte/icons/receipt-text';
  import MapIcon from '@lucide/svelte/icons/map';
  import Route from '@lucide/svelte/icons/route';
  import User from '@lucide/svelte/icons/user';
  import Zap from '@lucide/svelte/icons/zap';
  import { wallMs, when } from '../shared/reader';
  import { address, go } from '../shared/router';
  import Lazy from '../shared/ui/Lazy.svelte';
  import Shell from '../shared/ui/Shell.svelte';
  import { company } from './account/company.svelte';
  import { t } from './app.texts';
  import ActiveCharge from './charge/ActiveCharge.svelte';
  import { idOf } from './charge/contract';
  import Nearby from './charge/Nearby.svelte';
  import { sessions } from './charge/sessions.svelte';
  import { driver } from './driver.svelte';
  import { network } from './network.svelte';
  import Connection from './parts/Connection.svelte';
  import Activity from './trips/Activity.svelte';
  import ActivityTabs from './trips/ActivityTabs.svelte';
  import Alerts from './trips/Alerts.svelte';
  import { hasUsedReservation } from './trips/changes';
  import { watchCheck } from './trips/check.svelte';
  import { activeOf, rootOf, sessionsOf } from './trips/model';
  import Requests from './trips/Requests.svelte';
  import { trips } from './trips/store.svelte';
  import Trip from './trips/Trip.svelte';
  import TripPage from './trips/TripPage.svelte';

  const view = $derived($address.parts[0] ?? '');
  /** The rest of the address. The id of a location or EVSE contains a slash. */
  const id = $derived($address.parts.slice(1).join('/'));
  const isSignedIn = $derived(
    driver.credential !== null && driver.state !== 'refused' && view !== 'link' && view !== 'pair');

  const journeys = $derived(trips.journeys(driver.now($wallMs)));
  const active = $derived(activeOf(journeys, driver.now($wallMs)));
  /** The trip's page shows its own charges. Any other charge has a tab of its own. */
  const charges = $derived(
    sessions.shown($wallMs).filter((each) => !sessionsOf(active?.stops ?? []).includes(idOf(each))));
  const isCharging = $derived(charges.some((each) => !('ended' in each && each.ended)));
  const home = $derived(isCharging ? 'charging' : active ? 'trip' : 'map');
  /** The tabs that exist only for a time. */
  const current = $derived([
    ...(active ? ['trip'] as const : []), ...(charges.length > 0 ? ['charging'] as const : []),
  ]);

  // The charge gets its own address, so that its result stays on the screen when it ends.
  $effect(() => {
    if (isSignedIn && view === '' && isCharging) {
      go('#/charging', { replace: true });
    }
  });

  // The check cancels a reservation that an ad hoc session has used, whichever page is open.
  watchCheck(
    () => journeys.find((each) => hasUsedReservation(each, driver.now($wallMs))), { preview: false });

  const pages = [
    'map', 'location', 'charge', 'scan', 'plan', 'activity', 'receipts', 'account',
  ] as const;
  const page = $derived.by(() => {
    if (view === 'trips') {
      return id === '' ? 'activity' : 'trips';
    }
    return view === 'car' ? 'account' : [...pages, ...current].find((each) => each === view) ?? home;
  });
  const shown = $derived(page === 'trip' ? active?.trip.id : page === 'trips' ? rootOf(id, trips.all)?.id : undefined);
  const tab = $derived.by(() => {
    switch (page) {
      case 'location': case 'charge': case 'scan':
        return 'map';
      case 'trips':
        return active && shown === active.trip.id ? 'trip' : 'activity';
      case 'receipts':
        return 'activity';
      default:
        return page;
    }
  });
  const fill = $derived(isSignedIn && ['map', 'plan', 'trip', 'trips'].includes(page));

  const icons = {
    trip: Car, charging: Zap, map: MapIcon, plan: Route, activity: History, account: User,
  };
  const nav = $derived(isSignedIn
    ? ([...current, 'map', 'plan', 'activity', 'account'] as const).map((name) => ({
      href: `#/${name}`,
      label: $t(`tab.${name}`),
      icon: icons[name],
      isCurrent: name === tab,
    }))
    : []);
  const subtitle = $derived(driver.clock && driver.clock.factor > 1
    ? $t('demo', { time: $when(driver.now($wallMs), 'hour'), factor: driver.clock.factor })
    : '');

  const signIn = () => import('./account/SignIn.svelte');
  const plan = () => import('./plan/Plan.svelte');
  const location = () => import('./charge/Location.svelte');
  const charger = () => import('./charge/ChargePoint.svelte');
  const scan = () => import('./charge/Scan.svelte');
  const account = () => import('./account/Account.svelte');
  const receipts = () => import('./account/Receipts.svelte');

  network.start();
  sessions.start();
</script>

<Shell
  name={company.name}
  {subtitle}
  title={isSignedIn ? $t(`tab.${tab}`) : $t(view === 'charge' && id ? 'scanned' : 'signIn')}
  {nav}
  layout="bottom"
  {fill}
  languages={!isSignedIn || page === 'account'}
>
  {#if !isSignedIn}
    <Lazy script={signIn}>{#snippet children(Page)}{#key $address}<Page />{/key}{/snippet}</Lazy>
  {:else}
    <div class={['notices', { fill }]}><Connection /><Alerts {journeys} {shown} /><Requests /></div>
    {#if page === 'map'}<Nearby />
    {:else if page === 'charging'}<ActiveCharge />
    {:else if page === 'trip' && active}{#key active.trip.id}<Trip journey={active} />{/key}
    {:else if page === 'trips'}<TripPage {id} />
    {:else if page === 'location'}
      <Lazy script={location}>{#snippet children(Page)}<Page {id} />{/snippet}</Lazy>
    {:else if page === 'charge' && id}
      <Lazy script={charger}>{#snippet children(Page)}<Page evse={id} />{/snippet}</Lazy>
    {:else if page === 'charge' || page === 'scan'}
      <Lazy script={scan}>{#snippet children(Page)}<Page />{/snippet}</Lazy>
    {:else if page === 'activity'}<Activity {journeys} />
    {:else if page === 'plan'}
      <Lazy script={plan}>{#snippet children(Page)}<Page />{/snippet}</Lazy>
    {:else if page === 'receipts'}
      {#if id === ''}<ActivityTabs current="receipts" />{/if}
      <Lazy script={receipts}>{#snippet children(Page)}<Page />{/snippet}</Lazy>
    {:else}
      <Lazy script={account}>{#snippet children(Page)}<Page />{/snippet}</Lazy>
    {/if}
  {/if}
</Shell>

<style>
  .notices {
    display: contents;
  }

  .fill > :global(*) {
    margin: 0.6rem 1rem 0;
  }
</style>

<script lang="ts">
  import History from '@lucide/svelte/icons/receipt-text';
  import MapIcon from '@lucide/svelte/icons/map';
  import Route from '@lucide/svelte/icons/route';
  import User from '@lucide/svelte/icons/user';
  import { wallMs, when } from '../shared/reader';
  import { address, go, link } from '../shared/router';
  import Lazy from '../shared/ui/Lazy.svelte';
  import Shell from '../shared/ui/Shell.svelte';
  import { company } from './account/company.svelte';
  import SignIn from './account/SignIn.svelte';
  import { t } from './app.texts';
  import ActiveCharge from './charge/ActiveCharge.svelte';
  import ChargePoint from './charge/ChargePoint.svelte';
  import Location from './charge/Location.svelte';
  import Nearby from './charge/Nearby.svelte';
  import Scan from './charge/Scan.svelte';
  import { sessions } from './charge/sessions.svelte';
  import { driver } from './driver.svelte';
  import { network } from './network.svelte';
  import Connection from './parts/Connection.svelte';
  import Open from './parts/Open.svelte';
  import Plan from './views/Plan.svelte';
  import Trip from './views/Trip.svelte';
  import Trips from './views/Trips.svelte';

  /** `views` are the first parts of the addresses that belong to a tab. */
  const tabs = [
    { name: 'map', href: '#/', icon: MapIcon, views: ['', 'map', 'location', 'charge', 'scan'] },
    { name: 'plan', href: '#/plan', icon: Route, views: ['plan'] },
    { name: 'activity', href: '#/activity', icon: History, views: ['activity', 'trips', 'receipts'] },
    { name: 'account', href: '#/account', icon: User, views: ['account', 'car'] },
  ] as const;

  const view = $derived($address.parts[0] ?? '');
  /** The rest of the address. The id of a location or EVSE contains a slash. */
  const id = $derived($address.parts.slice(1).join('/'));
  const tab = $derived(tabs.find((each) => each.views.some((name) => name === view)) ?? tabs[0]);
  const isSignedIn = $derived(
    driver.credential !== null && driver.state !== 'refused' && view !== 'link' && view !== 'pair');
  const isMap = $derived(view === 'map' || (view === '' && !sessions.isShown));
  const nav = $derived(isSignedIn
    ? tabs.map((each) => ({ ...each, label: $t(`tab.${each.name}`), isCurrent: each === tab }))
    : []);
  const subtitle = $derived(driver.clock && driver.clock.factor > 1
    ? $t('demo', { time: $when(driver.now($wallMs), 'hour'), factor: driver.clock.factor })
    : '');

  const account = () => import('./account/Account.svelte');
  const receipts = () => import('./account/Receipts.svelte');
  const reserved = (trip: string) => go(link(['trips', trip]));

  network.start();
  sessions.start();
</script>

<svelte:window ononline={driver.wake} />
<svelte:document onvisibilitychange={() => document.hidden || driver.wake()} />

<Shell
  name={company.name}
  {subtitle}
  title={$t(isSignedIn ? `tab.${tab.name}` : 'signIn')}
  {nav}
  layout="bottom"
  fill={isSignedIn && isMap}
>
  {#if !isSignedIn}
    {#key $address}<SignIn />{/key}
  {:else}
    <Connection />
    <Open {reserved} />
    {#if view === 'plan'}<Plan {reserved} />
    {:else if view === 'trips' && id}<Trip {id} />
    {:else if view === 'receipts'}
      <Lazy script={receipts}>{#snippet children(Page)}<Page />{/snippet}</Lazy>
    {:else if tab.name === 'activity'}<Trips />
    {:else if tab.name === 'account'}
      <Lazy script={account}>{#snippet children(Page)}<Page />{/snippet}</Lazy>
    {:else if isMap}<Nearby />
    {:else if view === 'location'}<Location {id} />
    {:else if view === 'charge' && id}<ChargePoint evse={id} />
    {:else if view === 'scan' || view === 'charge'}<Scan />
    {:else}<ActiveCharge />{/if}
  {/if}
</Shell>

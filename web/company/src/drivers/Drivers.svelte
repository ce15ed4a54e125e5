<script lang="ts">
  // The section for drivers: #/drivers, #/drivers/new, #/drivers/ID, #/cards, #/plans and #/devices.
  import Plus from '@lucide/svelte/icons/plus';
  import Upload from '@lucide/svelte/icons/upload';
  import { resource } from '../../../shared/resource.svelte';
  import { address } from '../../../shared/router';
  import Navigation from '../../../shared/ui/Navigation.svelte';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import type { Facts } from '../answers';
  import Import from '../setup/Import.svelte';
  import { may } from '../world';
  import { readMqttStations } from './api';
  import Cards from './Cards.svelte';
  import Devices from './Devices.svelte';
  import Driver from './Driver.svelte';
  import DriverList from './DriverList.svelte';
  import { t } from './drivers.texts';
  import NewDriver from './NewDriver.svelte';
  import Plans from './Plans.svelte';

  const { facts }: { facts: Facts } = $props();

  const [tab, id] = $derived($address.parts);
  // Most companies have no MQTT station. They add their first one under Settings.
  const stations = resource(readMqttStations);
  const hasDevices = $derived(tab === 'devices' || Boolean(stations.data?.length));
  const tabs = $derived((['drivers', 'cards', 'plans', 'devices'] as const)
    .filter((name) => name !== 'devices' || hasDevices)
    .map((name) => ({ href: `#/${name}`, label: $t(`tab.${name}`), isCurrent: name === tab })));
</script>

{#if tab === 'import-drivers'}
  <Import from="drivers" />
{:else if tab === 'drivers' && id === 'new'}
  <NewDriver />
{:else if tab === 'drivers' && id !== undefined}
  {#key id}<Driver {id} />{/key}
{:else}
  <PageHeader title={$t('tab.drivers')}>
    {#if $may('operate') && tab !== 'plans'}
      <a class="button" href="#/import-drivers"><Upload aria-hidden="true" />{$t('import')}</a>
      <a class="button primary" href="#/drivers/new"><Plus aria-hidden="true" />{$t('add')}</a>
    {/if}
  </PageHeader>
  <Navigation items={tabs} label={$t('tab.drivers')} />
  {#if tab === 'cards'}
    {#key id}<Cards only={Number(id) || undefined} />{/key}
  {:else if tab === 'plans'}
    <Plans operators={facts.network.members} />
  {:else if tab === 'devices'}
    <Devices company={facts.status.company} />
  {:else}
    <DriverList />
  {/if}
{/if}

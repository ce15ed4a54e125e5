<script lang="ts">
  import { resource } from '../../../shared/resource.svelte';
  import { address } from '../../../shared/router';
  import Navigation from '../../../shared/ui/Navigation.svelte';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import type { Facts } from '../answers';
  import SupportContact from '../reports/SupportContact.svelte';
  import { control, may } from '../world';
  import AuditLog from './AuditLog.svelte';
  import Health from './Health.svelte';
  import MapSetup from './MapSetup.svelte';
  import Notifications from './Notifications.svelte';
  import Restore from './Restore.svelte';
  import { t } from './settings.texts';
  import Tokens from './Tokens.svelte';
  import Users from './Users.svelte';

  const { facts }: { facts: Facts } = $props();

  const adminTabs = ['users', 'tokens', 'notifications', 'audit'] as const;
  const restore = resource((signal) => control.get('/restore', signal));
  const hasReport = $derived($address.parts[1] === 'restore' || Boolean(restore.data?.gaps?.length));
  const tabs = $derived([
    ...($may('admin') ? adminTabs : []), 'health', ...(hasReport ? ['restore'] as const : []),
    'map', 'driver-app', 'integrations',
  ] as const);
  const tab = $derived(tabs.find((each) => each === $address.parts[1]) ?? tabs[0]);
  const items = $derived(tabs.map((each) => ({
    href: `#/settings/${each}`, label: $t(`tab.${each}`), isCurrent: each === tab,
    count: each === 'health' ? facts.status.health.length : 0,
  })));
</script>

<PageHeader title={$t('title')} subtitle={$may('admin') ? undefined : $t('adminOnly')} />
<Navigation {items} label={$t('title')} />
{#if tab === 'users'}<Users />
{:else if tab === 'tokens'}<Tokens />
{:else if tab === 'notifications'}<Notifications />
{:else if tab === 'audit'}<AuditLog />
{:else if tab === 'driver-app'}<SupportContact />
{:else if tab === 'restore'}<Restore report={restore} />
{:else if tab === 'map'}<MapSetup />
{:else if tab === 'integrations'}
  <div class="grid">
    {#each ['ocpi', 'devices'] as const as each (each)}
      <section class="card stack">
        <h2>{$t(`integration.${each}.title`)}</h2>
        <p class="soft">{$t(`integration.${each}.how`)}</p>
        <div><a class="button" href="#/{each}">{$t(`integration.${each}`)}</a></div>
      </section>
    {/each}
  </div>
{:else}<Health {facts} />{/if}

<style>
  /* The buttons line up, however long the texts are. */
  section {
    grid-template-rows: auto 1fr auto;
  }
</style>

<script lang="ts">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import LogOut from '@lucide/svelte/icons/log-out';
  import ReceiptText from '@lucide/svelte/icons/receipt-text';
  import User from '@lucide/svelte/icons/user';
  import { visible } from '../../shared/format';
  import { when } from '../../shared/reader';
  import { resource } from '../../shared/resource.svelte';
  import Badge from '../../shared/ui/Badge.svelte';
  import Dialog from '../../shared/ui/Dialog.svelte';
  import Loaded from '../../shared/ui/Loaded.svelte';
  import PageHeader from '../../shared/ui/PageHeader.svelte';
  import { driver } from '../driver.svelte';
  import VehicleField from '../parts/VehicleField.svelte';
  import { t } from './account.texts';
  import { call } from './api';
  import Cards from './Cards.svelte';
  import { company } from './company.svelte';
  import Devices from './Devices.svelte';
  import Notifications from './Notifications.svelte';
  import { t as faults } from './reportFault.texts';
  import { signOut } from './session';
  import Support from './Support.svelte';

  const account = resource((signal) =>
    call('GET account', { signal }));
  const names = $derived({ company: visible(company.name) });
  let isSigningOut = $state(false);

  void company.read();
</script>

<PageHeader title={$t('title')} />

<div class="card line">
  <span class="avatar"><User aria-hidden="true" /></span>
  <div>
    <strong>{visible(account.data?.name ?? driver.credential?.car ?? '')}</strong>
    <p class="soft">{$t('customer', names)}</p>
  </div>
</div>

<a class="card line quiet" href="#/receipts">
  <span class="avatar"><ReceiptText aria-hidden="true" /></span>
  <strong>{$t('receipts')}</strong>
  <ChevronRight aria-hidden="true" />
</a>

<div class="card stack"><VehicleField /></div>

<section class="card" aria-labelledby="cards">
  <h2 id="cards">{$t('cards')}</h2>
  <Loaded from={account}>
    {#snippet children({ cards })}<Cards {cards} changed={account.refresh} />{/snippet}
  </Loaded>
</section>

{#if company.pushKey !== undefined}<Notifications key={company.pushKey} />{/if}

<Devices />

<section class="card" aria-labelledby="support">
  <h2 id="support">{$t('support')}</h2>
  <p class="soft">{$t('support.how', names)}</p>
  <Support />
</section>

{#if account.data?.reports.length}
  <section class="card" aria-labelledby="reports">
    <h2 id="reports">{$t('reports')}</h2>
    <ul class="rows">
      {#each account.data.reports as { id, place, problem, at, isResolved } (id)}
        <li class="line">
          <div>
            {visible(place.location ?? place.operator)}
            <p class="soft small">{$faults(problem)} · {$when(at, 'day')}</p>
          </div>
          <Badge
            text={$t(isResolved ? 'report.resolved' : 'report.open')}
            tone={isResolved ? 'good' : 'wait'}
          />
        </li>
      {/each}
    </ul>
  </section>
{/if}

<button type="button" class="button large" onclick={() => (isSigningOut = true)}>
  <LogOut aria-hidden="true" />{$t('signOut')}
</button>
<p class="about"><a href="/">{$t('network')}</a></p>

{#if isSigningOut}
  <Dialog
    title={$t('signOut')}
    confirm={$t('signOut')}
    danger
    act={signOut}
    close={() => (isSigningOut = false)}
  >
    <p>{$t('signOut.how', names)}</p>
  </Dialog>
{/if}

<style>
  .line {
    display: flex;
    align-items: center;
    gap: 0.8rem;
  }

  .line > :is(div, strong) {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }

  a.line:hover {
    border-color: var(--accent);
    text-decoration: none;
  }

  .avatar {
    display: grid;
    flex: none;
    place-items: center;
    width: 2.6rem;
    height: 2.6rem;
    border-radius: 50%;
    background: var(--accent-wash);
    color: var(--accent);
    font-size: 1.1rem;
  }

  .about {
    text-align: center;
  }
</style>

<script lang="ts">
  // A charger's QR code opens the operator's app, also for drivers of other providers.
  import { visible } from '../../shared/format';
  import { originOf, request } from '../../shared/http';
  import { language } from '../../shared/reader';
  import { resource } from '../../shared/resource.svelte';
  import { link } from '../../shared/router';
  import { evseLabel } from '../../shared/station';
  import { describeConnectors, describePrices } from '../charge/describe';
  import { network } from '../network.svelte';
  import { call } from './api';
  import { company } from './company.svelte';
  import { t } from './signIn.texts';

  interface Member {
    id: string;
    name: string;
    member: boolean;
    page?: string;
  }

  const { id }: { id: string } = $props();

  const found = $derived(network.evse(id));
  const guest = resource((signal) => call('GET guest', { query: { evse: id }, signal }, null));
  const members = resource((signal) => request<{ items: Member[] }>('/v1/companies', { signal }));
  const providers = $derived((members.data?.items ?? []).filter(({ member, name, page }) =>
    member && name !== company.name && page !== location.origin && originOf(page ?? null)));
</script>

{#if found}
  <section class="card">
    <h2>{$t('charger', { label: evseLabel(found.evse) })}</h2>
    <p>{visible(found.location.name)} · {network.ownerOf(id)}</p>
    <p class="soft">{describeConnectors([found.evse], $language)}</p>
    <p class="soft">
      {#if guest.data?.url}{$t('contractPrice')}{/if}
      {describePrices([found.evse], $language)}
    </p>
  </section>
{/if}
{#if guest.data?.url}
  <section class="card stack">
    <a class="button primary large" href={guest.data.url} rel="noreferrer">{$t('guest')}</a>
    <p class="soft">{$t('guest.how', { host: new URL(guest.data.url).host })}</p>
  </section>
{/if}
<section class="card stack">
  <div>
    <h2>{$t('roaming')}</h2>
    <p class="soft">{$t('roaming.how', { company: visible(company.name) })}</p>
  </div>
  {#each providers as provider (provider.id)}
    <a class="button" href="{provider.page}/drive{link(['charge', id])}" rel="noreferrer">
      {$t('roaming.open', { company: visible(provider.name) })}
    </a>
  {/each}
</section>

<style>
  section {
    overflow-wrap: anywhere;
  }

  a {
    white-space: normal;
  }
</style>

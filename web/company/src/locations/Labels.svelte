<script lang="ts">
  // Printable labels whose QR code opens a charge point in the driver app.
  import Printer from '@lucide/svelte/icons/printer';
  import { visible } from '../../../shared/format';
  import { resource } from '../../../shared/resource.svelte';
  import { address } from '../../../shared/router';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import QrCode from '../../../shared/ui/QrCode.svelte';
  import { language, named } from '../world';
  import { readList } from './api';
  import { connectorsOf, locationLink, nameOf } from './status';
  import { t } from './texts';

  const { id }: { id: string } = $props();

  const list = resource((signal) => readList(signal, id));
  const only = $derived($address.query.get('evse'));
  const place = $derived(visible(list.data?.locations[0]?.name ?? ''));
  const page = $derived(new URL(list.data?.page ?? 'http://localhost'));
  const isLocal = $derived(/^(localhost|127\..*|0\.0\.0\.0|\[::1?\])$/.test(page.hostname));
</script>

<PageHeader title={$t('labels')} back={{ href: locationLink(id), label: place || $t('location') }}>
  <button type="button" class="button primary" onclick={() => print()}>
    <Printer aria-hidden="true" />{$t('print')}
  </button>
</PageHeader>
<Loaded from={list}>
  {#snippet children({ evses })}
    {#if isLocal}<p class="note">{$t('label.local', { page: page.origin })}</p>{/if}
    <div class="labels printed">
      {#each evses.filter((each) => only === null || each.id === only) as evse (evse.id)}
        <article>
          <strong>{$named(evse.id.split('/')[0] ?? '')}</strong>
          <QrCode
            value="{page.origin}/drive#/charge/{evse.id}"
            label={$t('label.code', { name: nameOf(evse) })}
          />
          <span>{$t('label.scan')}</span>
          <h2>{nameOf(evse)}</h2>
          <small>{place}<br />{connectorsOf(evse, $language)}</small>
        </article>
      {/each}
    </div>
  {/snippet}
</Loaded>

<style>
  .labels {
    display: flex;
    flex-wrap: wrap;
    gap: 6mm;
  }

  article {
    display: grid;
    align-content: start;
    justify-items: center;
    gap: 1.5mm;
    width: 70mm;
    padding: 5mm;
    border: 1px solid #000;
    border-radius: 4mm;
    background: #fff;
    color: #000;
    text-align: center;
    overflow-wrap: anywhere;
    break-inside: avoid;
  }

  article :global(svg) {
    width: 50mm;
    height: 50mm;
  }

  h2 {
    font-size: 1.4rem;
  }

  @media print {
    :global(body:has(.printed) :is(header, nav, footer, main > :not(.printed))) {
      display: none;
    }

    :global(body:has(.printed)),
    :global(body:has(.printed) .shell) {
      display: block;
      background: #fff;
    }
  }
</style>

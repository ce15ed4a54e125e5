<script lang="ts">
  import Copy from '../../../shared/ui/Copy.svelte';
  import QrCode from '../../../shared/ui/QrCode.svelte';
  import Once from '../parts/Once.svelte';
  import { t } from './drivers.texts';

  const { url }: { url: string } = $props();

  const isLocal = $derived(/^(127\.|localhost$|\[::1\]$)/.test(new URL(url).hostname));
</script>

<div class="both">
  <QrCode value={url} label={$t('link.qr')} />
  <div class="stack">
    <p>{$t('link.how')}</p>
    <Once value={url}>
      <code class="soft small">{url}</code>
      <div class="actions"><Copy value={url} what={$t('link')} labeled /></div>
    </Once>
  </div>
</div>
{#if isLocal}<p class="note">{$t('link.local')}</p>{/if}

<style>
  .both {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: center;
    gap: 1rem 1.5rem;
  }

  .stack {
    flex: 1 1 16rem;
    overflow-wrap: anywhere;
  }
</style>

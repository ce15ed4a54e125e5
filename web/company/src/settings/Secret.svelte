<script lang="ts">
  // A link, token or invitation that the user copies.
  import Copy from '../../../shared/ui/Copy.svelte';
  import { t } from './settings.texts';

  const { note, value, close }: { note: string; value: string; close?: () => void } = $props();
</script>

<div class="note good stack" role="status">
  <p>{note}</p>
  <p><code>{value}</code></p>
  <div class="actions">
    <Copy {value} what={$t('thisText')} labeled />
    {#if close}<button type="button" class="button" onclick={close}>{$t('close')}</button>{/if}
  </div>
</div>

<style>
  code {
    user-select: all;
  }
</style>

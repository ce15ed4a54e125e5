<script lang="ts">
  // A link, token or invitation that the user copies.
  import Copy from '../../../shared/ui/Copy.svelte';
  import { t as frame } from '../frame.texts';
  import Once from '../parts/Once.svelte';
  import { t } from './settings.texts';

  const { note, value, close }: { note: string; value: string; close?: () => void } = $props();
</script>

<div class="note good stack" role="status">
  <p>{note}</p>
  <Once {value}>
    <p><code>{value}</code></p>
    <div class="actions">
      <Copy {value} what={$t('thisText')} labeled />
      {#if close}<button type="button" class="button" onclick={close}>{$frame('secret.saved')}</button>{/if}
    </div>
  </Once>
</div>

<style>
  code {
    user-select: all;
  }
</style>

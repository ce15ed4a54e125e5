<script lang="ts">
  // The button that deletes a location or a charge point.
  import Trash from '@lucide/svelte/icons/trash-2';
  import { may } from '../world';
  import type { Evse, Scope } from './api';
  import DeleteDialog from './DeleteDialog.svelte';
  import { t } from './service.texts';

  const { name, evses, scope }: { name: string; evses: Evse[]; scope: Scope } = $props();

  let isOpen = $state(false);
  const title = $derived($t('location' in scope ? 'delete.location' : 'delete.evse'));
</script>

{#if $may('operate')}
  <button type="button" class="button danger" onclick={() => (isOpen = true)}>
    <Trash aria-hidden="true" />{title}
  </button>
{/if}
{#if isOpen}<DeleteDialog {title} {name} {evses} {scope} close={() => (isOpen = false)} />{/if}

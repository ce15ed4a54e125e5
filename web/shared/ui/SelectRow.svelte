<script lang="ts">
  import { visible } from '../format';
  import type { Chosen } from './chosen.svelte';
  import { t } from './selection.texts';

  const { id, name, chosen }: { id: string; name: string; chosen: Chosen } = $props();
</script>

<input
  type="checkbox"
  aria-label={$t('one', { name: visible(name) })}
  checked={chosen.has(id)}
  onchange={() => chosen.toggle(id)}
/>

<style>
  input {
    margin-right: 0.6rem;
    vertical-align: middle;
  }
</style>

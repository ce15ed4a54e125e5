<script lang="ts">
  import type { SvelteSet } from 'svelte/reactivity';
  import { visible } from '../format';
  import { t } from './selection.texts';

  const { id, name, chosen }: { id: string; name: string; chosen: SvelteSet<string> } = $props();
</script>

<input
  type="checkbox"
  aria-label={$t('one', { name: visible(name) })}
  checked={chosen.has(id)}
  onchange={() => chosen.delete(id) || chosen.add(id)}
/>

<style>
  input {
    margin-right: 0.6rem;
    vertical-align: middle;
  }
</style>

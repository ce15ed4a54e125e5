<script lang="ts">
  // The bar above a list that selects all of its rows, and holds the actions for the selected ones.
  import type { Snippet } from 'svelte';
  import type { Chosen } from './chosen.svelte';
  import { t } from './selection.texts';

  interface Props {
    /** The rows that match the search, on all pages. */
    ids: string[];
    chosen: Chosen;
    children: Snippet;
  }
  const { ids, chosen, children }: Props = $props();

  const n = $derived(ids.filter((id) => chosen.has(id)).length);

  const toggleAll = () => chosen.set(n === ids.length ? [] : ids);
</script>

<div class="actions" role="group" aria-label={$t('selection')}>
  <label>
    <input type="checkbox" checked={n > 0 && n === ids.length} indeterminate={n > 0 && n < ids.length} onchange={toggleAll} />
    {$t('all', { n: ids.length })}
  </label>
  {#if n > 0}<strong>{$t('count', { n })}</strong>{/if}
  <!-- An open dialog must stay when its action takes the rows out of a filtered list. -->
  {#if chosen.ids.length > 0}{@render children()}{/if}
</div>

<style>
  div {
    align-items: center;
    min-height: 2.75rem;
  }
</style>

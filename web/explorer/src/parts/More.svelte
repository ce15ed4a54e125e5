<script lang="ts">
  import { Limits } from '../limits';
  import type { LoadedList } from '../load.svelte';
  import { t } from '../world';

  const { list }: { list: LoadedList<unknown> } = $props();
</script>

<!-- A page of a filtered list can be empty and still have a next one. -->
{#if list.hasMore || !list.atTop}
  <div class="actions">
    {#if list.hasMore}
      <button
        type="button"
        class="button"
        disabled={list.loading && !list.atTop}
        onclick={list.more}
      >
        {$t('list.more')}
      </button>
    {:else if list.full}
      <span class="soft small">{$t('list.full', { n: Limits.listRowsMax })}</span>
    {/if}
    {#if !list.atTop}
      <button type="button" class="button" onclick={list.top}>{$t('list.first')}</button>
    {/if}
  </div>
{/if}

<style>
  .actions {
    justify-content: center;
    margin-top: 0.8rem;
  }
</style>

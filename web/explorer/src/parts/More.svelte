<script lang="ts">
  import type { LoadedList } from '../load.svelte';
  import { Limits } from '../limits';
  import { t } from '../world';

  interface Props {
    list: LoadedList<unknown>;
    /** Of a list that is not by age. */
    onward?: boolean;
  }
  const { list, onward = false }: Props = $props();
</script>

<!-- A page of a narrowed list may be empty and still have a next one. -->
{#if (list.data?.length ?? 0) > 0 || list.hasMore || !list.atTop}
  <div class="row more">
    {#if list.hasMore}
      <button
        type="button"
        class="button"
        disabled={list.loading && !list.atTop}
        onclick={list.more}>{$t(onward ? 'list.onward' : 'list.more')}</button
      >
    {:else}
      <span class="soft small"
        >{list.full ? $t('list.full', { n: Limits.listRowsMax }) : $t('list.end')}</span
      >
    {/if}
    {#if !list.atTop}
      <button type="button" class="button" onclick={list.top}>{$t(onward ? 'list.first' : 'list.newer')}</button>
    {/if}
  </div>
{/if}

<style>
  .more {
    margin-top: 0.8rem;
  }
</style>

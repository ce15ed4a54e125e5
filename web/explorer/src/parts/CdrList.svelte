<script lang="ts">
  import { cdrList, type CdrFilter } from '../lists';
  import { loadList } from '../load.svelte';
  import { t } from '../world';
  import CdrTable from './CdrTable.svelte';
  import More from './More.svelte';
  import Result from './Result.svelte';

  const { filter, label, empty }: { filter: CdrFilter; label: string; empty: string } = $props();

  const list = loadList(() => cdrList(filter));
</script>

<Result from={list}>
  {#snippet children(cdrs)}
    {#if cdrs.length > 0}<CdrTable {cdrs} {label} />
    {:else}<p class="soft">{list.hasMore ? $t('list.empty.soFar') : empty}</p>{/if}
    <More {list} />
  {/snippet}
</Result>

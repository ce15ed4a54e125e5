<script lang="ts">
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import { blockList } from '../lists';
  import { loadList } from '../load.svelte';
  import BlockTable from '../parts/BlockTable.svelte';
  import More from '../parts/More.svelte';
  import Result from '../parts/Result.svelte';
  import { t } from '../world';

  const list = loadList(() => blockList);
</script>

<div class="stack">
  <PageHeader title={$t('nav.blocks')} />
  <Result from={list}>
    {#snippet children(blocks)}
      <section class="card">
        {#if blocks.length > 0}<BlockTable {blocks} caption={$t('nav.blocks')} />
        {:else}<p class="soft">{$t('list.empty.blocks')}</p>{/if}
        <More {list} />
      </section>
    {/snippet}
  </Result>
</div>

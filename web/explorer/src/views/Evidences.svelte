<script lang="ts">
  import { link } from '../../../shared/router';
  import { evidenceList } from '../lists';
  import { loadList } from '../load.svelte';
  import EvidenceFacts from '../parts/EvidenceFacts.svelte';
  import More from '../parts/More.svelte';
  import Result from '../parts/Result.svelte';
  import { t } from '../world';

  const list = loadList(() => evidenceList);
</script>

<div class="stack">
  <Result from={list}>
    {#snippet children(items)}
      {#each items as item (item.id)}
        <article class="card" aria-label={`${$t('evidence.title')} ${item.id}`}>
          <EvidenceFacts {item} />
          <p class="small more"><a href={link(['evidence', item.id])}>{$t('evidence.open')}</a></p>
        </article>
      {:else}
        <section class="card">
          <p>{$t('list.empty.evidence')}</p>
          <p class="soft small">{$t('evidence.emptyNote')}</p>
        </section>
      {/each}
      <More {list} />
    {/snippet}
  </Result>
</div>

<style>
  .card {
    border-left: 3px solid var(--bad);
  }

  section.card {
    border-left: 1px solid var(--line);
  }

  .more {
    margin-top: 0.5rem;
  }
</style>

<script lang="ts">
  import { keys } from '../lists';
  import { load } from '../load.svelte';
  import Command from '../parts/Command.svelte';
  import EvidenceFacts from '../parts/EvidenceFacts.svelte';
  import JsonTree from '../parts/JsonTree.svelte';
  import Result from '../parts/Result.svelte';
  import { fileName } from '../evidence';
  import { api, t } from '../world';

  interface Props {
    id: string;
  }
  const { id }: Props = $props();

  const loaded = load(
    () => keys.evidence(id),
    (signal) => api.evidence(id, signal),
  );
</script>

<div class="stack">
  <Result from={loaded}>
    {#snippet children(item)}
      <section class="card">
        <EvidenceFacts {item} />
        <p class="soft small hint">{$t('evidence.keyNote')}</p>
        <Command text={`tomada audit mirror ${location.origin} --out mirror`} />
        <p class="gap"></p>
        <Command text={`tomada audit evidence ${fileName(item.id)} --mirror mirror`} />
        <p class="soft small hint">{$t('evidence.votersNote')}</p>
      </section>
      <section class="card" aria-labelledby="words">
        <h2 id="words">{$t('evidence.words')}</h2>
        <JsonTree value={item.evidence} />
      </section>
    {/snippet}
  </Result>
</div>

<style>
  .hint {
    margin: 0.7rem 0 0.3rem;
  }

  .gap {
    margin-top: 0.4rem;
  }
</style>

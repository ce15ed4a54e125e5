<script lang="ts">
  // The receipt of one transaction: whether it is proven, the file, and how to check it.
  import { paths } from '../api';
  import { keys } from '../lists';
  import { load } from '../load.svelte';
  import { api, t } from '../world';
  import ReceiptFacts from './ReceiptFacts.svelte';
  import Result from './Result.svelte';

  interface Props {
    id: string;
  }
  const { id }: Props = $props();

  const loaded = load(
    () => keys.receipt(id),
    (signal) => api.receipt(id, signal),
  );

  $effect(() => {
    if (loaded.data?.state === 'waiting' && loaded.error === null) {
      const again = loaded.again;
      const timer = setTimeout(again, loaded.data.retryMs);
      return () => clearTimeout(timer);
    }
    return undefined;
  });
</script>

<section class="card" aria-labelledby="receipt">
  <h2 id="receipt">{$t('receipt.title')}</h2>
  <Result from={loaded}>
    {#snippet children(answer)}
      <ReceiptFacts {answer} path={paths.receipt(id)} />
    {/snippet}
  </Result>
</section>

<script lang="ts">
  // An entry's own bytes, out of the log that this browser checked.
  import { integer } from '../../../shared/format';
  import { entryAt } from '../trust';
  import { language, t } from '../world';
  import Copy from '../../../shared/ui/Copy.svelte';

  interface Props {
    index: number;
  }
  const { index }: Props = $props();

  let open = $state(false);
</script>

<details bind:open>
  <summary>{$t('bytes.title')}</summary>
  {#if open}
    {#await entryAt(index)}
      <p class="soft" role="status">{$t('loading')}</p>
    {:then digits}
      {#if digits === null}
        <p class="soft" role="status">{$t('bytes.missing')}</p>
      {:else}
        <p class="soft small">
          {$t('bytes.note', { n: integer(digits.length / 2, $language) })}
          <Copy value={digits} what={$t('bytes.what')} />
        </p>
        <p><code>{digits.replace(/.{8}(?!$)/g, '$& ')}</code></p>
      {/if}
    {/await}
  {/if}
</details>

<style>
  summary {
    margin-top: 0.6rem;
    color: var(--accent);
    cursor: pointer;
  }

  p {
    margin-top: 0.4rem;
  }
</style>

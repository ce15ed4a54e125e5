<script lang="ts">
  // Follows the log's checkpoints, and warns when the node's data does not match them.
  import { integer } from '../../../shared/format';
  import { Limits } from '../limits';
  import { follow, trust, trustNewKeys, type Difference } from '../trust';
  import { language, live, nameOf, t } from '../world';
  import type { Key } from '../i18n/translate';

  const sentences: Record<Difference, Key> = {
    record: 'trust.record',
    log: 'trust.log',
    signatures: 'trust.signatures',
    keys: 'trust.keys',
    fork: 'trust.fork',
  };

  const height = $derived($live.network?.height ?? 0);
  const hasHead = $derived($trust.size > 0);
  // The page has begun with a look at the head (main.ts).
  let lastMs = performance.now();
  $effect(() => {
    if (height > 0) {
      const restMs = hasHead ? Limits.headEveryMs : Limits.proofRetryMs;
      const delayMs = Math.max(0, lastMs + restMs - performance.now());
      const timer = setTimeout(() => {
        lastMs = performance.now();
        void follow();
      }, delayMs);
      return () => clearTimeout(timer);
    }
    return undefined;
  });

  const files = $derived(
    ($trust.split?.heads ?? []).map((head) => ({
      size: head.size,
      name: `checkpoint-${head.size}.txt`,
      href: URL.createObjectURL(new Blob([head.note], { type: 'text/plain' })),
    })),
  );
</script>

{#if $trust.difference}
  <div class="alarm" role="alert">
    <p>
      <strong>{$t('trust.alarm')}</strong>
      {$t(sentences[$trust.difference])}
      {#if $trust.between}{$t('nodes.fork', {
          one: $nameOf($trust.between[0]),
          other: $nameOf($trust.between[1]),
        })}{/if}
    </p>
    {#if $trust.difference === 'keys'}
      <button type="button" class="button" onclick={() => void trustNewKeys()}
        >{$t('trust.newKeys')}</button
      >
    {/if}
    {#each files as file, i (i)}
      <a href={file.href} download={`${i + 1}-${file.name}`}
        >{$t('trust.head', { size: integer(file.size, $language) })}</a
      >
    {/each}
  </div>
{/if}

<style>
  .alarm {
    display: flex;
    flex-wrap: wrap;
    gap: 0.2rem 1.2rem;
    padding: 0.7rem 0.9rem;
    border: 2px solid var(--bad);
    border-radius: 6px;
    background: var(--bad-wash);
    color: var(--bad);
  }

  .alarm p {
    flex-basis: 100%;
  }
</style>

<script lang="ts">
  // One party's statement. The node checks it against the hash on the ledger.
  import { visible } from '../../../shared/format';
  import { resource } from '../../../shared/resource.svelte';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import { control, named } from '../world';
  import { t } from './disputes.texts';

  const { company, hash }: { company: string; hash: string } = $props();

  const statement =
    resource((signal) => control.get('/dispute-statements/{hash}', signal, { hash, company }));
</script>

<Loaded from={statement}>
  {#snippet children({ status, text, fileHash })}
    {#if text !== null}
      <blockquote>{text.split(/\r?\n/).map(visible).join('\n')}</blockquote>
      {#if fileHash}<p class="soft small">{$t('file.hash')} <code>{fileHash}</code></p>{/if}
    {:else if status === 'UNREACHABLE'}
      <p class="note">
        {$t('statement.unreachable', { company: $named(company) })}
        <button type="button" class="button" onclick={statement.refresh}>{$t('retry')}</button>
      </p>
    {:else}
      <p class="soft">{$t('statement.none', { company: $named(company) })}</p>
      <p class="soft small"><code>{hash}</code></p>
    {/if}
  {/snippet}
</Loaded>

<style>
  blockquote {
    margin: 0;
    padding: 0.6rem 0.9rem;
    border-radius: 8px;
    background: var(--faint);
    white-space: pre-wrap;
  }

  blockquote,
  code {
    overflow-wrap: anywhere;
  }
</style>

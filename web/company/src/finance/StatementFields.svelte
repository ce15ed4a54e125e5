<script lang="ts">
  import { t } from './disputes.texts';
  import type { Draft } from './statements';

  let { draft = $bindable() }: { draft: Draft } = $props();

  // Browsers offer it only over HTTPS and on localhost.
  const canHash = 'subtle' in crypto;

  // A dialog that is opened again has an empty file field.
  $effect(() => () => (draft.fileHash = null));

  async function hashFile({ currentTarget }: Event & { currentTarget: HTMLInputElement }) {
    const bytes = await currentTarget.files?.[0]?.arrayBuffer();
    const hash = bytes && new Uint8Array(await crypto.subtle.digest('SHA-256', bytes));
    draft.fileHash =
      hash ? Array.from(hash, (each) => each.toString(16).padStart(2, '0')).join('') : null;
  }
</script>

<label class="field">
  <span>{$t('statement.yours')}</span>
  <textarea rows="4" maxlength="4000" required bind:value={draft.text}></textarea>
  <small>{$t('statement.hint')}</small>
</label>
{#if canHash}
  <label class="field">
    <span>{$t('file')}</span>
    <input type="file" onchange={hashFile} />
    <small>{$t('file.hint')}</small>
  </label>
{/if}

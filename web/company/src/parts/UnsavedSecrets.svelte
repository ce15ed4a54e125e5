<script lang="ts">
  // Shows, on every page, the secrets that the user has left without saving them.
  import { visible } from '../../../shared/format';
  import Copy from '../../../shared/ui/Copy.svelte';
  import { t } from '../frame.texts';
  import { setupSecret } from '../settings/signIn';
  import CsvLink from '../setup/CsvLink.svelte';
  import { facts } from '../world';
  import { displayed, forgetSecret, unsaved } from './secrets';

  // After a reload, they wait until the node has confirmed the sign-in. The set-up has none yet.
  const isShown = $derived($setupSecret !== null || $facts !== null);
  const left = $derived($unsaved.filter(({ value }) => isShown && !$displayed.includes(value)));
</script>

<svelte:window onbeforeunload={(event) => $unsaved.length > 0 && event.preventDefault()} />

{#each left as { kind, name, value } (value)}
  {const title = $derived($t(`secret.${kind}`, { name: visible(name) }))}
  <section class="note stack" aria-label={title}>
    <p><strong>{title}.</strong> {$t('secret.unsaved')}</p>
    {#if kind !== 'passwords'}<p><code>{value}</code></p>{/if}
    <div class="actions">
      {#if kind === 'passwords'}
        <CsvLink label={$t('secret.download')} name={$t('secret.file')} text={value} />
      {:else}<Copy {value} what={title} labeled />{/if}
      <button type="button" class="button" onclick={() => forgetSecret(value)}>{$t('secret.saved')}</button>
    </div>
  </section>
{/each}

<style>
  code {
    overflow-wrap: anywhere;
    user-select: all;
  }
</style>

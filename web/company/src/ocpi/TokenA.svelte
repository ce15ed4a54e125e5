<script lang="ts">
  // What staff enter in a backend that starts the handshake.
  import { visible } from '../../../shared/format';
  import Copy from '../../../shared/ui/Copy.svelte';
  import Once from '../parts/Once.svelte';
  import { forgetSecret } from '../parts/secrets';
  import type { Handshake } from './api';
  import { t } from './forms.texts';

  const { handshake, close }: { handshake: Handshake; close: () => void } = $props();

  const values = $derived([
    ['versionsUrl', handshake.versionsUrl],
    ['token', handshake.token ?? ''],
    ['networkParty', handshake.connection.networkParty],
  ] as const);

  function hide() {
    forgetSecret(handshake.token);
    close();
  }
</script>

<section class="card stack" aria-labelledby="token-a">
  <div><h2 id="token-a">{$t('issued')}</h2></div>
  <p class="note" role="status">{$t('issued.once')}</p>
  <dl class="facts">
    {#each values as [name, value] (name)}
      <dt>{$t(name)}</dt>
      <dd><Once {value}><code>{visible(value)}</code> <Copy {value} what={$t(name)} /></Once></dd>
    {/each}
  </dl>
  <div><button type="button" class="button" onclick={hide}>{$t('issued.hide')}</button></div>
</section>

<style>
  code {
    user-select: all;
  }
</style>

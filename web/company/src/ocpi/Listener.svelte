<script lang="ts">
  // The URL at which backends reach the node.
  import Pencil from '@lucide/svelte/icons/pencil';
  import { visible } from '../../../shared/format';
  import Copy from '../../../shared/ui/Copy.svelte';
  import Dialog from '../../../shared/ui/Dialog.svelte';
  import { control, may } from '../world';
  import type { Ocpi } from './api';
  import { t } from './forms.texts';

  const { ocpi, changed }: { ocpi: Ocpi; changed: () => void } = $props();

  const publicUrl = $derived(
    ocpi.versionsUrl === `http://${ocpi.listen ?? ''}/ocpi/versions`
      ? ''
      : ocpi.versionsUrl?.replace(/\/versions$/, '') ?? '');

  let form = $state<{ listen: string; publicUrl: string } | null>(null);

  function save() {
    const listen = form?.listen.trim() ?? '';
    // The shown URL can be a default, which must go on following the node's public URL.
    return control.post('/ocpi/listener', {
      listen: listen || undefined, publicUrl: form?.publicUrl === publicUrl ? undefined : form?.publicUrl,
    });
  }

  function close() {
    form = null;
    changed();
  }
</script>

<section class="card stack" aria-labelledby="listener">
  <div class="actions spread">
    <h2 id="listener">{$t('listener')}</h2>
    {#if $may('operate')}
      <button type="button" class="button" onclick={() => (form = { listen: ocpi.listen ?? '', publicUrl })}>
        <Pencil aria-hidden="true" />{$t('listener.change')}
      </button>
    {/if}
  </div>
  {#if ocpi.listenFailure}<p class="note bad" lang="en">{visible(ocpi.listenFailure)}</p>{/if}
  {#if ocpi.versionsUrl}
    <dl class="facts">
      <dt>{$t('versionsUrl')}</dt>
      <dd>
        <code>{visible(ocpi.versionsUrl)}</code>
        <Copy value={ocpi.versionsUrl} what={$t('versionsUrl')} />
      </dd>
      <dt>{$t('listen')}</dt>
      <dd>{ocpi.listen}</dd>
    </dl>
  {/if}
  {#if publicUrl === ''}<p class="soft small">{$t('listener.local')}</p>{/if}
</section>
{#if form}
  <Dialog title={$t('listener.change')} confirm={$t('save')} act={save} {close}>
    {#if ocpi.connections.length > 0}<p>{$t('listener.renew')}</p>{/if}
    <label class="field">
      <span>{$t('publicUrl')}</span>
      <input type="url" maxlength="128" bind:value={form.publicUrl} />
      <small>{$t('publicUrl.hint')}</small>
    </label>
    <label class="field">
      <span>{$t('listen')}</span>
      <input placeholder="127.0.0.1:8480" spellcheck="false" bind:value={form.listen} />
      <small>{$t('listen.hint')}</small>
    </label>
  </Dialog>
{/if}

<script lang="ts">
  import Smartphone from '@lucide/svelte/icons/smartphone';
  import Copy from '../../shared/ui/Copy.svelte';
  import Dialog from '../../shared/ui/Dialog.svelte';
  import { errorText } from '../../shared/ui/errors';
  import QrCode from '../../shared/ui/QrCode.svelte';
  import { t as shared } from '../../shared/ui/texts';
  import { driver } from '../driver.svelte';
  import { t } from './account.texts';
  import { call } from './api';
  import { isInstalled, isIos } from './device';

  let pairing = $state.raw<Promise<{ code: string; validMinutes: number }> | null>(null);
  let others = $state<'closed' | 'open' | 'done'>('closed');

  async function signOutOthers() {
    driver.adopt(await call('POST secret', { body: {} }));
  }
</script>

<section class="card" aria-labelledby="devices">
  <h2 id="devices">{$t('devices')}</h2>
  <div class="stack">
    <p class="soft">{$t('devices.how')}</p>
    {#if isIos() && !isInstalled()}<p class="note good">{$t('devices.ios')}</p>{/if}
    {#if others === 'done'}<p class="note good" role="status">{$t('others.done')}</p>{/if}
    <div class="actions">
      <button type="button" class="button" onclick={() => (pairing = call('POST pairings', { body: {} }))}>
        <Smartphone aria-hidden="true" />{$t('pair')}
      </button>
      <button type="button" class="button" onclick={() => (others = 'open')}>{$t('others')}</button>
    </div>
  </div>
</section>

{#if pairing}
  <Dialog title={$t('pair')} close={() => (pairing = null)}>
    {#await pairing}
      <p class="soft" role="status">{$shared('loading')}</p>
    {:then { code, validMinutes }}
      <p>{$t('pair.how')}</p>
      <div class="offer">
        <QrCode value="{location.origin}/drive#/pair/{code}" label={$t('pair.qr')} />
        <strong class="mono">{code.slice(0, 5)}-{code.slice(5)}</strong>
        <Copy value={code} what={$t('pair.code')} labeled />
      </div>
      <p class="note">{$t('pair.warning', { n: validMinutes })}</p>
    {:catch cause}
      <p class="note bad" role="alert">{$errorText(cause)}</p>
    {/await}
  </Dialog>
{/if}

{#if others === 'open'}
  <Dialog
    title={$t('others')}
    confirm={$t('others')}
    danger
    act={signOutOthers}
    close={(isDone) => (others = isDone ? 'done' : 'closed')}
  >
    <p>{$t('others.how')}</p>
  </Dialog>
{/if}

<style>
  .offer {
    display: grid;
    justify-items: center;
    gap: 0.6rem;
  }

  strong {
    font-size: 1.7rem;
    letter-spacing: 0.06em;
  }
</style>

<script lang="ts">
  // The end of the set-up: the first backup, and the administrator's passkey.
  import { onMount } from 'svelte';
  import Copy from '../../../shared/ui/Copy.svelte';
  import { signInWithLink } from '../settings/signIn';
  import { untilStarted, type Created } from './api';
  import { t } from './start.texts';

  const { created, company, isJoining }: { created: Created; company: string; isJoining: boolean } = $props();

  let file = $state<string>();
  let isSaved = $state(false);
  let hasStarted = $state(false);

  // Passkeys need a host name, and plain HTTP allows only this one.
  const isLocal = ['localhost', '127.0.0.1', '[::1]'].includes(location.hostname);
  const invitation = $derived(`http://localhost:${location.port}${location.pathname}#invitation=${created.invitationCode}`);

  async function signIn() {
    await untilStarted(isJoining);
    // The code expires in minutes, and storing the backup can take longer.
    await signInWithLink(created.signInCode);
    history.replaceState(null, '', location.pathname);
    hasStarted = true;
  }

  function warn(event: BeforeUnloadEvent) {
    if (!isSaved) {
      event.preventDefault();
    }
  }

  onMount(() => {
    const bytes = Uint8Array.from(atob(created.backup), (each) => each.charCodeAt(0));
    const url = URL.createObjectURL(new Blob([bytes], { type: 'application/octet-stream' }));
    file = url;
    void signIn();
    return () => URL.revokeObjectURL(url);
  });
</script>

<svelte:window onbeforeunload={warn} />

<section class="card stack" aria-labelledby="backup">
  <h2 id="backup">{$t('backup.title')}</h2>
  <p>{$t('backup.why')}</p>
  <p>{$t('backup.passphrase')}: <code>{created.passphrase}</code></p>
  <div class="actions">
    <a class="button primary" href={file} download="{company}.backup" onclick={() => (isSaved = true)}>
      {$t('backup.download')}
    </a>
    <Copy value={created.passphrase} what={$t('backup.passphrase')} labeled />
  </div>
</section>
<section class="card stack" aria-labelledby="account">
  <h2 id="account">{$t('account.title')}</h2>
  {#if !isSaved || !hasStarted}
    <p role="status">{$t(isSaved ? 'starting' : 'account.backupFirst')}</p>
  {:else}
    <p>{$t(isLocal ? 'account.how' : 'account.tunnel', { port: location.port })}</p>
    <div class="actions">
      <a class="button primary" href={invitation}>{$t('account.activate')}</a>
      <a class="button" href="#/">{$t('account.later')}</a>
    </div>
    <p class="soft">{$t('account.laterHint')}</p>
  {/if}
</section>

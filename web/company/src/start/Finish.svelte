<script lang="ts">
  // The end of the set-up: the passphrase of the backups, and the administrator's passkey.
  import { onMount } from 'svelte';
  import { visible } from '../../../shared/format';
  import Copy from '../../../shared/ui/Copy.svelte';
  import Once from '../parts/Once.svelte';
  import { forgetSecret, keepSecret } from '../parts/secrets';
  import { signInWithLink } from '../settings/signIn';
  import { untilStarted, type Created } from './api';
  import { t } from './start.texts';

  const { created, isJoining }: { created: Created; isJoining: boolean } = $props();

  let isSaved = $state(false);
  let hasStarted = $state(false);

  // Passkeys need a host name, and plain HTTP allows only this one.
  const isLocal = ['localhost', '127.0.0.1', '[::1]'].includes(location.hostname);
  const invitation = $derived(`http://localhost:${location.port}${location.pathname}#invitation=${created.invitationCode}`);

  async function signIn() {
    await untilStarted(isJoining ? '/livez' : '/readyz');
    // The code expires in minutes, and storing the passphrase can take longer.
    await signInWithLink(created.signInCode);
    history.replaceState(null, '', location.pathname);
    hasStarted = true;
  }

  $effect(() => {
    if (isSaved) {
      forgetSecret(created.passphrase);
    } else {
      keepSecret('passphrase', '', created.passphrase);
    }
  });

  onMount(() => void signIn());
</script>

<section class="card stack" aria-labelledby="backup">
  <h2 id="backup">{$t('backup.title')}</h2>
  <p>{$t('backup.why')}</p>
  <dl class="facts">
    <dt>{$t('field.backupDirectory')}</dt>
    <dd><code>{visible(created.backupDirectory)}</code></dd>
    <dt>{$t('field.passphrase')}</dt>
    <dd>
      <Once value={created.passphrase} isConfirmedElsewhere>
        <code>{created.passphrase}</code> <Copy value={created.passphrase} what={$t('field.passphrase')} />
      </Once>
    </dd>
  </dl>
  <label><input type="checkbox" bind:checked={isSaved} /> {$t('backup.saved')}</label>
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

<script lang="ts">
  import { onMount } from 'svelte';
  import { visible } from '../../../shared/format';
  import type { SignInMethods } from '../answers';
  import { invitation, refusal, signInAtProvider, signInWithPasskey } from '../signIn';
  import { control, t } from '../world';

  let methods = $state<SignInMethods | null>(null);
  let working = $state(false);

  onMount(() => {
    void control.signInMethods().catch(() => ({ passkey: false, provider: null }))
      .then((found) => (methods = found));
  });

  async function run(signIn: () => Promise<void>) {
    working = true;
    await signIn();
    working = false;
  }
</script>

<h1 tabindex="-1">{$t($invitation === null ? 'signIn.title' : 'signIn.invited')}</h1>
<div class="card stack">
  {#if $refusal !== null}
    <p class="note bad" role="alert">
      {$t($refusal.key, { why: visible($refusal.why) })}
    </p>
  {/if}
  {#if methods && (methods.passkey || methods.provider !== null)}
    <p>{$t($invitation === null ? 'signIn.account' : 'signIn.invitedHow')}</p>
    <div class="deeds">
      {#if methods.passkey}
        <button
          type="button"
          class="button primary"
          disabled={working}
          onclick={() => run(signInWithPasskey)}
          >{$t($invitation === null ? 'signIn.passkey' : 'signIn.createPasskey')}</button
        >
      {/if}
      {#if methods.provider}
        <button type="button" class="button" disabled={working} onclick={() => run(signInAtProvider)}
          >{$t('signIn.provider', { provider: methods.provider })}</button
        >
      {/if}
    </div>
    {#if $invitation === null}<p class="soft">{$t('signIn.noAccount')}</p>{/if}
  {:else if methods}
    <p>{$t('signIn.how')}</p>
    <p><code>tomada company open --data DIR</code></p>
    <p class="soft">{$t('signIn.why')}</p>
  {/if}
</div>

<style>
  .card {
    max-width: 38rem;
  }
</style>

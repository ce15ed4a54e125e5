<script lang="ts">
  import LogOut from '@lucide/svelte/icons/log-out';
  import { onMount } from 'svelte';
  import { ownZone, visible } from '../../shared/format';
  import { address } from '../../shared/router';
  import Lazy from '../../shared/ui/Lazy.svelte';
  import PageHeader from '../../shared/ui/PageHeader.svelte';
  import Shell from '../../shared/ui/Shell.svelte';
  import { t } from './frame.texts';
  import { isCandidate, mattersOf } from './matters';
  import { ignoreSecondTap } from './parts/doubleTap';
  import ExplorerLink from './parts/ExplorerLink.svelte';
  import { unsaved } from './parts/secrets';
  import UnsavedSecrets from './parts/UnsavedSecrets.svelte';
  import { sections } from './sections';
  import { invitation, open, setupSecret } from './settings/signIn';
  import SignIn from './settings/SignIn.svelte';
  import { facts, link, refresh, signOut, when } from './world';

  // A sign-in link opens the dashboard. Its code leaves the address without an event.
  const path = $derived($address.parts[0]?.replace(/^(code|invitation|setup)=.*/, '') ?? '');
  const section = $derived(sections.find(({ paths }) => paths.includes(path)));
  const needsSignIn = $derived($link === 'signed-out' || ($invitation !== null && $link === 'live'));
  const company = $derived(
    $facts === null ? 'Tomada' : $facts.network.names[$facts.signIn.company] ?? $facts.signIn.company,
  );
  // A company that waits for admission has nothing to act on.
  const matters = $derived($facts === null || isCandidate($facts.network)
    ? []
    : mattersOf($facts));
  // Most companies have no OCPI backend. They add their first one under Settings.
  const shown = $derived(sections.filter((each) =>
    each.name !== 'backends' || each === section || Boolean($facts?.ocpi?.connections.length)));
  const nav = $derived($facts === null || needsSignIn ? [] : shown.map((each) => ({
    href: `#/${each.paths[0]}`, label: $t(each.name), icon: each.icon, isCurrent: each === section,
    count: matters.filter(({ at }) => each.paths.includes(at.split(/[/?]/)[1] ?? '')).length,
  })));
  const title = $derived(needsSignIn ? $t('signIn') : section ? $t(section.name) : '');

  const loadNewCompany = () => import('./start/NewCompany.svelte');
  const loadWaiting = () => import('./start/Waiting.svelte');

  onMount(() => void open());

  function refreshIfShown() {
    if (!document.hidden && $facts !== null) {
      void refresh();
    }
  }

  /** The next user of this tab must not see the secrets. */
  async function leave() {
    if ($unsaved.length === 0 || confirm($t('secret.signOut'))) {
      unsaved.set([]);
      await signOut();
    }
  }

  /** Handles a sign-in link that is pasted into an open page. */
  function openLink() {
    if (/^#(code|invitation|setup)=/.test(location.hash) || ($invitation ?? $setupSecret) !== null) {
      void open();
    }
  }
</script>

<svelte:window onhashchange={openLink} onclickcapture={ignoreSecondTap} />
<svelte:document onvisibilitychange={refreshIfShown} />

<Shell name={company} subtitle={$t('app')} {title} {nav} layout="side">
  {#snippet tools()}
    {#if $facts?.signIn.until}
      <button type="button" class="button" onclick={leave}>
        <LogOut aria-hidden="true" />{$t('signOut')}
      </button>
    {/if}
  {/snippet}

  {#if $link === 'away' && $facts}
    <p class="note row spread" role="status">
      {$t('offline.since', { time: $when($facts.atMs, 'clock') })}
      <button type="button" class="button" onclick={refresh}>{$t('retry')}</button>
    </p>
  {/if}
  <UnsavedSecrets />
  {#if $setupSecret !== null}
    {#key $setupSecret}
      <Lazy script={loadNewCompany}>
        {#snippet children(View)}<View secret={$setupSecret ?? ''} />{/snippet}
      </Lazy>
    {/key}
  {:else if needsSignIn}
    <SignIn />
  {:else if $facts && path === '' && isCandidate($facts.network)}
    <Lazy script={loadWaiting}>
      {#snippet children(View)}{#if $facts}<View facts={$facts} />{/if}{/snippet}
    </Lazy>
  {:else if $facts && section}
    {#key section}
      <Lazy script={section.script}>
        {#snippet children(View)}{#if $facts}<View facts={$facts} />{/if}{/snippet}
      </Lazy>
    {/key}
  {:else if $facts}
    <PageHeader title={$t('notFound.title')} />
    <p><a href="#/">{$t('notFound.home')}</a></p>
  {:else if $link === 'away'}
    <PageHeader title={$t('offline.title')} />
    <div class="card stack" role="status">
      <p>{$t('offline.start')}</p>
      <p><code>tomada node --data DIR</code></p>
      <p class="soft">{$t('offline.retries')}</p>
      <p><button type="button" class="button primary" onclick={refresh}>{$t('retry')}</button></p>
    </div>
  {:else}
    <p class="soft" role="status">{$t('loading')}</p>
  {/if}

  {#snippet footer()}
    {#if $facts}
      {const { account, roles, until, explorer } = $derived($facts.signIn)}
      <p class="row">
        {#if account}<strong>{visible(account)}</strong>{/if}
        <span>{$t('roles', { roles: roles.map((role) => $t(`role.${role}`)).join(', ') })}</span>
        {#if until}<span>{$t('until', { time: $when(until, 'minute') })}</span>{/if}
        <span>{$t('zone', { zone: ownZone() })}</span>
        {#if explorer}<ExplorerLink {explorer} text={$t('explorer')} />{/if}
      </p>
    {/if}
  {/snippet}
</Shell>

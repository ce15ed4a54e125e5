<script lang="ts">
  import type { components } from '../api-types';
  import Action from '../parts/Action.svelte';
  import { control, when } from '../world';
  import RolePicker from './RolePicker.svelte';
  import Roles from './Roles.svelte';
  import { t } from './settings.texts';

  interface Props {
    account: components['schemas']['StaffAccount'];
    change: (sent: Promise<unknown>) => Promise<void>;
    invite: (name: string, roles: string[], reset: boolean) => Promise<void>;
  }
  const { account, change, invite }: Props = $props();

  const name = $derived(account.name);
  // A string stays equal across refreshes, so they do not undo an edit.
  const saved = $derived(account.roles.join());
  let roles = $derived(saved.split(','));
  let reset = $state(false);
  const details = $derived([
    account.passkeys > 0 && $t('passkeys', { n: account.passkeys }),
    account.oidc && 'OpenID Connect',
    account.invitedUntil && $t('invitedUntil', { time: $when(account.invitedUntil, 'minute') }),
    account.lastSignIn && $t('lastSignIn', { time: $when(account.lastSignIn, 'minute') }),
  ].filter(Boolean).join(' · '));

  async function inviteAgain() {
    await invite(name, [], reset);
    reset = false;
  }
</script>

<li class="actions spread">
  <div>
    <p class="actions">
      <strong>{name}</strong><Roles roles={account.roles} isConfirmed={account.confirmed} />
    </p>
    <p class="small soft">{details}</p>
  </div>
  <div class="row">
    <Action
      label={$t('setRoles')}
      meaning={$t('setRoles.means', { name })}
      needs="admin"
      quiet
      act={() => change(control.post('/staff/roles', { name, roles }))}
    >
      <RolePicker bind:roles />
    </Action>
    <Action label={$t('reinvite')} meaning={$t('reinvite.means', { name })} needs="admin" quiet act={inviteAgain}>
      <label><input type="checkbox" bind:checked={reset} /> {$t('reset')}</label>
    </Action>
    <Action
      label={$t('remove')}
      meaning={$t('remove.means', { name })}
      needs="admin"
      quiet
      danger
      act={() => change(control.post('/staff/removed', { name }))}
    />
  </div>
</li>

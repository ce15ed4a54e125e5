<script lang="ts">
  import type { StaffAccount } from '../answers';
  import { control, t, when } from '../world';
  import Action from './Action.svelte';
  import RolePicker from './RolePicker.svelte';

  interface Props {
    account: StaffAccount;
    /** Receives a new invitation for this account. */
    invited: (name: string, link: string) => void;
  }
  const { account, invited }: Props = $props();

  const name = $derived(account.name);
  // A text keeps its value across refreshes, so they do not undo an edit.
  const saved = $derived(account.roles.join(', '));
  let roles = $derived(saved.split(', '));
  let reset = $state(false);
  const details = $derived([
    account.confirmed ? '' : $t('access.unconfirmed'),
    account.passkeys > 0 ? $t('access.passkeys', { n: account.passkeys }) : '',
    account.oidc ? 'OpenID Connect' : '',
    account.invitedUntil ? $t('access.invited', { time: $when(account.invitedUntil, 'minute') }) : '',
    account.lastSignIn ? $t('access.lastSignIn', { time: $when(account.lastSignIn, 'minute') }) : '',
  ].filter((each) => each !== '').join(' · '));

  async function invite() {
    invited(name, await control.invite(name, [], reset));
    reset = false;
  }
</script>

<p><strong>{name}</strong> <span class="soft">{saved}</span></p>
<p class="small soft">{details}</p>
<div class="row">
  <Action
    label={$t('access.setRoles')}
    meaning={$t('access.setRolesMeans', { name })}
    needs="admin"
    act={() => control.setRoles(name, roles)}
    quiet><RolePicker bind:roles /></Action
  >
  <Action
    label={$t('access.reinvite')}
    meaning={$t('access.reinviteMeans', { name })}
    needs="admin"
    act={invite}
    quiet><label><input type="checkbox" bind:checked={reset} /> {$t('access.reset')}</label></Action
  >
  <Action
    label={$t('access.remove')}
    meaning={$t('access.removeMeans', { name })}
    needs="admin"
    act={() => control.removeAccount(name)}
    quiet
  />
</div>

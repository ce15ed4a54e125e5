<script lang="ts">
  import { resource } from '../../../shared/resource.svelte';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import Action from '../parts/Action.svelte';
  import { keepSecret } from '../parts/secrets';
  import { control, when } from '../world';
  import { actorName } from './actors';
  import Grant from './Grant.svelte';
  import Secret from './Secret.svelte';
  import { label, t } from './settings.texts';
  import User from './User.svelte';

  const staff = resource((signal) => Promise.all([
    control.get('/staff', signal),
    control.get('/staff/sign-ins', signal),
  ]), 15_000);
  let invited = $state<{ name: string; address: string } | null>(null);

  async function change(sent: Promise<unknown>) {
    await sent;
    staff.refresh();
  }

  async function invite(name: string, roles: string[], reset: boolean) {
    const { address } =
      await control.post('/staff/invitations', { name, roles, reset });
    keepSecret('invitation', name, address);
    invited = { name, address };
    staff.refresh();
  }
</script>

<Loaded from={staff}>
  {#snippet children([accounts, signIns])}
    <section class="card stack" aria-labelledby="users">
      <div class="actions spread">
        <h2 id="users">{$t('tab.users')}</h2>
        <Grant
          label={$t('invite')}
          meaning={$t('invite.means')}
          nameLabel={$t('invite.name')}
          create={(name, roles) => invite(name, roles, false)}
        />
      </div>
      {#if invited}
        <Secret note={$t('invite.send', invited)} value={invited.address} close={() => (invited = null)} />
      {/if}
      <ul class="rows">
        {#each accounts as account (account.name)}<User {account} {change} {invite} />{/each}
      </ul>
    </section>

    <section class="card" aria-labelledby="sign-ins">
      <h2 id="sign-ins">{$t('signIns')}</h2>
      <ul class="rows">
        {#each signIns as { id, actor, method, address, until } (id)}
          <li class="actions spread">
            <div>
              <p><strong>{$actorName(actor)}</strong></p>
              <p class="small soft">
                {$label(`method.${method}`)} · {address} · {$t('expires', { time: $when(until, 'minute') })}
              </p>
            </div>
            <Action
              label={$t('endSignIn')}
              meaning={$t('endSignIn.means', { name: $actorName(actor) })}
              needs="admin"
              quiet
              act={() => change(control.post('/staff/sign-ins/revoked', { name: id }))}
            />
          </li>
        {/each}
      </ul>
    </section>
  {/snippet}
</Loaded>

<script lang="ts">
  import { resource } from '../../../shared/resource.svelte';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import Action from '../parts/Action.svelte';
  import { keepSecret } from '../parts/secrets';
  import { control, when } from '../world';
  import { actorName } from './actors';
  import Grant from './Grant.svelte';
  import Roles from './Roles.svelte';
  import Secret from './Secret.svelte';
  import { t } from './settings.texts';

  const tokens =
    resource((signal) => control.get('/tokens', signal));
  let created = $state<{ name: string; secret: string } | null>(null);

  async function create(name: string, roles: string[]) {
    const { secret } = await control.post('/tokens', { name, roles });
    keepSecret('token', name, secret);
    created = { name, secret };
    tokens.refresh();
  }

  async function revoke(name: string) {
    await control.post('/tokens/revoked', { name });
    tokens.refresh();
  }
</script>

<section class="card stack" aria-labelledby="tokens">
  <div class="actions spread">
    <h2 id="tokens">{$t('tab.tokens')}</h2>
    <Grant label={$t('token.create')} meaning={$t('token.means')} nameLabel={$t('token.name')} {create} />
  </div>
  {#if created}
    <Secret note={$t('token.copy', { name: created.name })} value={created.secret} close={() => (created = null)} />
  {/if}
  <Loaded from={tokens}>
    {#snippet children(found)}
      <ul class="rows">
        {#each found as { name, roles, confirmed, createdBy, until } (name)}
          <li class="actions spread">
            <div>
              <p class="actions"><strong>{name}</strong><Roles {roles} isConfirmed={confirmed} /></p>
              <p class="small soft">
                {$t('token.createdBy', { name: $actorName(createdBy) })}
                · {until
                  ? $t(Date.parse(until) > Date.now() ? 'expires' : 'token.expired', { time: $when(until, 'minute') })
                  : $t('token.lasting')}
              </p>
            </div>
            <Action
              label={$t('token.revoke')}
              meaning={$t('token.revokeMeans', { name })}
              needs="admin"
              quiet
              danger
              act={() => revoke(name)}
            />
          </li>
        {:else}
          <li class="soft">{$t('token.none')} {$t('token.means')}</li>
        {/each}
      </ul>
    {/snippet}
  </Loaded>
</section>

<script lang="ts">
  import { visible } from '../../../shared/format';
  import type { Access, Facts } from '../answers';
  import AccountRow from '../parts/AccountRow.svelte';
  import AuditLog from '../parts/AuditLog.svelte';
  import Action from '../parts/Action.svelte';
  import Grant from '../parts/Grant.svelte';
  import { control, t, when } from '../world';

  interface Props { facts: Facts }
  const { facts }: Props = $props();

  let access = $state<Access | null>(null);
  let problem = $state('');
  let invitations = $state<{ show: (name: string, link: string) => void }>();

  // The lists reload whenever the rest of the app does, which includes after each change.
  $effect(() => {
    const { atMs } = facts;
    control.access().then(
      (found) => {
        if (atMs === facts.atMs || access === null) {
          [access, problem] = [found, ''];
        }
      },
      (cause: unknown) => (problem = visible(cause instanceof Error ? cause.message : '')),
    );
  });
</script>

<h1 tabindex="-1">{$t('nav.access')}</h1>
{#if problem !== ''}<p class="note bad" role="alert">{problem}</p>{/if}

{#if access}
  <section class="card" aria-labelledby="accounts">
    <h2 id="accounts">{$t('access.accounts')}</h2>
    <Grant
      bind:this={invitations}
      label={$t('access.invite')}
      meaning={$t('access.inviteMeans')}
      nameLabel={$t('access.accountName')}
      note={(name) => $t('access.inviteOnce', { name })}
      create={(name, roles) => control.invite(name, ['look', ...roles], false)}
    />
    <ul class="rows">
      {#each access.accounts as account (account.name)}
        <li><AccountRow {account} invited={(name, link) => invitations?.show(name, link)} /></li>
      {/each}
    </ul>
  </section>

  <section class="card" aria-labelledby="sign-ins">
    <h2 id="sign-ins">{$t('access.signIns')}</h2>
    <ul class="rows">
      {#each access.signIns as each (each.id)}
        <li class="row spread">
          <span
            ><strong>{each.actor}</strong>
            <span class="small soft"
              >{each.method} · {each.address} ·
              {$t('signIn.until', { time: $when(each.until, 'minute') })}</span
            ></span
          >
          <Action
            label={$t('access.endSignIn')}
            meaning={$t('access.endSignInMeans', { name: each.actor })}
            needs="admin"
            act={() => control.endSignIn(each.id)}
            quiet
          />
        </li>
      {/each}
    </ul>
  </section>

  <section class="card" aria-labelledby="tokens">
    <h2 id="tokens">{$t('access.tokens')}</h2>
    <Grant
      label={$t('access.createToken')}
      meaning={$t('access.createTokenMeans')}
      nameLabel={$t('access.tokenName')}
      note={(name) => $t('access.tokenOnce', { name })}
      create={(name, roles) => control.createToken(name, roles)}
    />
    <ul class="rows">
      {#each access.tokens as each (each.name)}
        <li class="row spread">
          <span
            ><strong>{each.name}</strong> <span class="soft">{each.roles.join(', ')}</span>
            <span class="small soft"
              >· {each.confirmed ? $t('access.createdBy', { name: each.createdBy })
                : $t('access.unconfirmed')}{#if each.until}{' · '}{$t(
                'signIn.until', { time: $when(each.until, 'minute') })}{/if}</span
            ></span
          >
          <Action
            label={$t('devices.revoke')}
            meaning={$t('access.revokeTokenMeans', { name: each.name })}
            needs="admin"
            act={() => control.revokeToken(each.name)}
            quiet
          />
        </li>
      {/each}
    </ul>
  </section>

  <section class="card" aria-labelledby="audit">
    <h2 id="audit">{$t('audit.title')}</h2>
    <AuditLog newest={access.audit} />
  </section>
{:else if problem === ''}
  <p role="status">{$t('reading')}</p>
{/if}

<style>
  li {
    overflow-wrap: anywhere;
  }

  .rows {
    margin-top: 0.7rem;
  }
</style>

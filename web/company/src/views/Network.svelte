<script lang="ts">
  import { visible } from '../../../shared/format';
  import type { Facts, Proposal } from '../answers';
  import type { Key } from '../i18n/en';
  import Action from '../parts/Action.svelte';
  import RulesVote from '../parts/RulesVote.svelte';
  import When from '../parts/When.svelte';
  import { control, may, named, t } from '../world';

  interface Props { facts: Facts }
  const { facts }: Props = $props();

  const network = $derived(facts.network);
  const self = $derived(network.self);
  const upgrade = $derived(network.upgrade);
  const behind = $derived((upgrade?.members ?? []).filter((each) => !each.ready));
  const asked = $derived(
    (facts.rules?.asked ?? []).filter((each) => each.rules.edition === facts.rules?.rules.edition),
  );
  const nothing = $derived(
    network.proposals.length + asked.length + network.candidates.length === 0
    && upgrade?.next == null,
  );
  let invitation = $state('');

  const kinds: Record<string, [Key, Key]> = {
    Admit: ['vote.Admit', 'vote.AdmitMeans'],
    Suspend: ['vote.Suspend', 'vote.SuspendMeans'],
    Remove: ['vote.Remove', 'vote.RemoveMeans'],
    Replace: ['vote.Replace', 'vote.ReplaceMeans'],
    Depart: ['vote.Depart', 'vote.DepartMeans'],
    Rotate: ['vote.Rotate', 'vote.RotateMeans'],
    ReplaceKeys: ['vote.ReplaceKeys', 'vote.ReplaceKeysMeans'],
  };
  const saying = $derived((each: Proposal, which: 0 | 1) => {
    const key = kinds[each.kind]?.[which];
    const company = $named(each.leaving ?? each.joining ?? each.keysOf ?? '');
    return key === undefined
      ? visible(each.kind) : $t(key, { company, joining: $named(each.joining ?? '') });
  });
  const cast = $derived((votes: string[], needed: number) => $t('votes.of', {
    n: votes.length, needed, companies: votes.map($named).join(', ') || '—',
  }));
</script>

<h1 tabindex="-1">{$t('nav.network')}</h1>

<section class="card">
  <h2>{$t('votes.title')}</h2>
  {#if nothing}<p>{$t('votes.none')}</p>{/if}
  <ul class="rows">
    {#each network.proposals as each (each.id)}
      <li>
        <p><strong>{saying(each, 0)}</strong></p>
        {#if each.joiningIdentity !== null}
          <p class="small">{$t('votes.key')} <code>{each.joiningIdentity}</code></p>
        {:else if each.newKey}
          <p class="small">{$t('votes.newKey')} <code>{each.newKey}</code></p>
        {/if}
        {#if each.notBefore}
          <p class="small">{$t('votes.notBefore')} <When at={each.notBefore} /></p>
        {/if}
        <p class="soft small">
          {$t('votes.by', { company: $named(each.proposedBy) })} <When at={each.proposedAt} />.
          {#if each.votesNeeded > 0}{cast(each.votes, each.votesNeeded)}{/if}
          {#if each.approved && each.readyNeeded > 0 && each.awaited.length > 0}
            {$t('votes.awaits', { companies: each.awaited.map($named).join(', ') })}
          {/if}
        </p>
        {#if each.votesNeeded > 0 && !each.votes.includes(self)}
          <div class="deeds">
            <Action
              label={$t('votes.for')}
              meaning={saying(each, 1)}
              needs="govern"
              act={() => control.order('approve', { proposal: each.id })}
            />
          </div>
        {/if}
      </li>
    {/each}
    {#each network.candidates as each (each.company)}
      <li>
        <p><strong>{$t('votes.door', { company: $named(each.company) })}</strong></p>
        <p class="small">{$t('votes.key')} <code>{each.identityKey}</code></p>
        <div class="deeds">
          <Action
            label={$t('votes.admit')}
            meaning={$t('vote.AdmitMeans', { company: $named(each.company) })}
            needs="govern"
            act={() => control.order('approve', { company: each.company })}
          />
        </div>
      </li>
    {/each}
    {#if upgrade && upgrade.next !== null}
      <li>
        <p><strong>{$t('upgrade.title', { n: upgrade.next })}</strong></p>
        <p class="soft small">
          {cast(upgrade.votes, upgrade.votesNeeded)}
          {#if behind.length > 0}
            {$t('upgrade.behind', {
              companies: behind.map((each) => $named(each.company)).join(', '),
            })}
          {/if}
        </p>
        {#if !upgrade.votes.includes(self)}
          <div class="deeds">
            <Action
              label={$t('votes.for')}
              meaning={$t('upgrade.means', { n: upgrade.next })}
              needs="govern"
              ready={behind.length === 0}
              act={() => control.order('upgrade', {})}
            />
          </div>
        {/if}
      </li>
    {/if}
    {#if facts.rules}
      {#each asked as each (JSON.stringify(each.rules))}
        <li>
          <RulesVote now={facts.rules.rules} {...each} {self} said={cast(
            each.votes, facts.rules.votesNeeded)} />
        </li>
      {/each}
    {/if}
  </ul>
</section>

<section class="card">
  <h2>{$t('members.title')}</h2>
  <ul class="rows">
    {#each network.members as each (each)}
      {@const program = upgrade?.members.find((one) => one.company === each)}
      <li class="row spread">
        <span>{$named(each)}</span>
        <span class="small"
          >{#if facts.status.guilty.includes(each)}<strong class="bad">{$t('members.guilty')}</strong>
            ·{' '}{/if}{#if each === self}{$t('members.self')}{:else if facts.status.reachable.includes(
              each)}{$t('members.here')}{:else}<strong class="bad">{$t('members.away')}</strong
            >{/if}{#if program?.version}{' · '}<span class="soft"
              >{visible(program.version.split('+')[0] ?? '')}</span
            >{/if}</span
        >
      </li>
    {/each}
  </ul>
  {#if $may('govern')}
    <div class="deeds">
      <Action
        label={$t('invite.do')}
        meaning={$t('invite.means')}
        needs="govern"
        act={async () => (invitation = await control.invitation())}
      />
    </div>
    {#if invitation !== ''}<p class="invitation"><code>{invitation}</code></p>{/if}
  {/if}
</section>

<section class="card">
  <h2>{$t('node.title')}</h2>
  <dl class="facts">
    <dt>{$t('node.block')}</dt>
    <dd>{facts.status.height}</dd>
    <dt>{$t('node.votes')}</dt>
    <dd>{facts.status.notVoting === '' ? $t('node.yes') : visible(facts.status.notVoting)}</dd>
    <dt>{$t('node.trouble')}</dt>
    <dd>
      {#each facts.status.health as problem (`${problem.code} ${problem.subject}`)}
        <p class="problem">
          <strong>{$t(problem.severity === 'critical' ? 'node.critical' : 'node.warning')}</strong>
          <code>{problem.code}</code><br />
          <span lang="en">{visible(problem.message)}</span>
        </p>
      {:else}
        {$t('node.none')}
      {/each}
    </dd>
  </dl>
  <p class="soft small">{$t('node.doctor')} <code>tomada doctor --data DIR</code></p>
</section>

<style>
  .invitation code {
    overflow-wrap: anywhere;
    user-select: all;
  }

  .problem + .problem,
  .invitation,
  dl + p {
    margin-top: 0.6rem;
  }
</style>

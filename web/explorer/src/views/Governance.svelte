<script lang="ts">
  import { visible } from '../../../shared/format';
  import { changesOf } from '../../../shared/rules';
  import type { Proposal } from '../api';
  import { askedFor, governanceClaim, readGovernance } from '../governance';
  import { t } from '../i18n/governance.texts';
  import { Limits } from '../limits';
  import { keys } from '../lists';
  import { load } from '../load.svelte';
  import State from '../parts/State.svelte';
  import Company from '../parts/Company.svelte';
  import Proven from '../parts/Proven.svelte';
  import Result from '../parts/Result.svelte';
  import Rules from '../parts/Rules.svelte';
  import Time from '../parts/Time.svelte';
  import { link } from '../../../shared/router';
  import { sentenceOf } from '../sentences/sentence';
  import { api, language, reader } from '../world';

  const loaded = load(
    () => keys.governance,
    (signal) => readGovernance(api, signal),
    { follow: true, restMs: Limits.beatMs },
  );

  /** As the transaction that proposes it is told. Only a key rotation has a delay. */
  const told = $derived(({ proposedBy, change, notBefore }: Proposal) => sentenceOf({
    company: proposedBy, effects: [],
    ...notBefore === null
      ? { kind: 'ProposeMember', body: { change } }
      : { kind: 'RotateKey', body: (change as { body: unknown }).body },
    outcome: { code: 'APPLIED', reason: null, messages: null },
  }, $reader));

  function reasonOf({ change }: Proposal): string | null {
    const reason = (change as { body?: { reason?: unknown } } | null)?.body?.reason;
    return typeof reason === 'string' ? visible(reason) : null;
  }

  const past = [
    ['ProposeMember', 'governance.pastMembers'],
    ['VoteMember', 'governance.pastVotes'],
    ['SetRules', 'governance.pastRules'],
  ] as const;
</script>

{#snippet counted(companies: readonly string[], needed: number)}
  <dd class="row">
    <strong>{$t('governance.votesOf', { n: companies.length, needed })}</strong>
    {#each companies as id (id)}<Company {id} linked />{/each}
  </dd>
{/snippet}

<Result from={loaded}>
  {#snippet children(shown)}
    {const asked = $derived(askedFor(shown))}
    <p class="lead soft">
      {$t('governance.lead', { needed: shown.needed, n: shown.members.length })}
    </p>
    <Proven
      what={$t('governance.proven')}
      claim={governanceClaim}
      {shown}
      read={() => readGovernance(api)}
      again={loaded.again}
    />
    <section class="card" aria-labelledby="members">
      <h2 id="members">{$t('governance.members')}</h2>
      {#if shown.proposals.length === 0}<p class="soft">{$t('governance.none')}</p>
      {:else}
        <ul class="rows">
          {#each shown.proposals as proposal (proposal.id)}
            {const reason = $derived(reasonOf(proposal))}
            <li>
              <div class="row spread">
                <h3>{told(proposal)}</h3>
                {#if proposal.notBefore !== null}
                  <State state="WAITING" text={$t('governance.announced')} />
                {:else}
                  <State
                    state={proposal.approved ? 'ACCEPTED' : 'WAITING'}
                    text={$t(proposal.approved ? 'governance.approved' : 'governance.voting')}
                  />
                {/if}
              </div>
              <dl class="facts">
                {#if reason !== null}<dt>{$t('governance.reason')}</dt>
                  <dd>{reason}</dd>{/if}
                <dt>{$t('governance.at')}</dt>
                <dd><Time value={proposal.proposedAt} /></dd>
                <dt>{$t('governance.votes')}</dt>
                {#if proposal.votesNeeded === 0}<dd>{$t('governance.ownWill')}</dd>
                {:else}{@render counted(proposal.votes, proposal.votesNeeded)}{/if}
                {#if proposal.notBefore !== null}
                  <dt>{$t('governance.notBefore')}</dt>
                  <dd><Time value={proposal.notBefore} /></dd>
                {:else if proposal.approved}
                  <dt>{$t('governance.ready')}</dt>
                  {@render counted(proposal.ready, proposal.readyNeeded)}
                  {#if proposal.awaited.length > 0}
                    <dt>{$t('governance.awaited')}</dt>
                    <dd class="row">
                      {#each proposal.awaited as id (id)}<Company {id} linked />{/each}
                    </dd>
                  {/if}
                {/if}
              </dl>
            </li>
          {/each}
        </ul>
      {/if}
    </section>
    <section class="card" aria-labelledby="asked">
      <h2 id="asked">{$t('governance.asked')}</h2>
      {#if asked.length === 0}<p class="soft">{$t('governance.none')}</p>
      {:else}
        <ul class="rows">
          {#each asked as { rules, votes } (votes[0])}
            <li>
              <dl class="facts">
                {#each changesOf(shown.rules, rules, $language) as change (change.name)}
                  <dt>{visible(change.label)}</dt>
                  <dd>
                    {change.from ?? $t('governance.absent')} →
                    <strong>{change.to ?? $t('governance.absent')}</strong>
                  </dd>
                {/each}
                <dt>{$t('governance.votes')}</dt>
                {@render counted(votes, shown.needed)}
              </dl>
            </li>
          {/each}
        </ul>
      {/if}
    </section>
    <section class="card" aria-labelledby="rules">
      <h2 id="rules">{$t('governance.rules', { version: String(shown.rules.version ?? '—') })}</h2>
      <Rules rules={shown.rules} />
    </section>
  {/snippet}
</Result>
<section class="card" aria-labelledby="past">
  <h2 id="past">{$t('governance.past')}</h2>
  <p class="row">
    {#each past as [kind, name] (kind)}
      <a href={link(['transactions'], { kind })}>{$t(name)}</a>
    {/each}
  </p>
</section>

<style>
  .lead {
    max-width: 48rem;
  }

  h3 {
    font-size: 1rem;
  }

  .spread {
    margin-bottom: 0.5rem;
  }
</style>

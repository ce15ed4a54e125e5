<script lang="ts">
  import { energy, isDigest, visible } from '../../../shared/format';
  import type { Bill, Dispute } from '../answers';
  import type { Key } from '../i18n/en';
  import { cash, control, during, language, named, t } from '../world';
  import Action from './Action.svelte';
  import Evidence from './Evidence.svelte';
  import When from './When.svelte';

  interface Props {
    dispute: Dispute;
    until: string;
    bill: Bill | undefined;
    impossibleEnergy: boolean;
    self: string;
  }
  const { dispute, until, bill, impossibleEnergy, self }: Props = $props();

  const reasons: Record<string, Key> = {
    LESS_ENERGY: 'reason.LESS_ENERGY', LESS_TIME: 'reason.LESS_TIME',
    CABLE_LOCKED: 'reason.CABLE_LOCKED', OTHER_DRIVER: 'reason.OTHER_DRIVER',
    OTHER_SIDE: 'reason.OTHER_SIDE',
    PAID_THERE: 'reason.PAID_THERE',
  };
  const why = $derived(reasons[dispute.reason]);
  const isOwner = $derived(dispute.creditor === self);
  const isHome = $derived(dispute.debtor === self);
  const waitsForOwner = $derived(dispute.state === 'AWAITS_OWNER');
  const vote = $derived(dispute.votes.find((each) => each.company === self));
  const session = $derived(dispute.session);
  let answer = $state('');

  const next = $derived($t(
    waitsForOwner
      ? (isOwner ? 'dispute.youAnswer' : 'dispute.ownerAnswers')
      : isOwner || isHome ? 'dispute.othersVote' : 'dispute.youVote',
    { company: $named(dispute.creditor) },
  ));
</script>

<article>
  <h3>
    {$t('dispute.says', { company: $named(dispute.debtor) })}
    {why ? $t(why) : visible(dispute.reason)}
  </h3>
  <dl class="facts">
    {#if bill}
      <dt>{$t('charges.where')}</dt>
      <dd>{visible(bill.evse)}</dd>
      <dt>{$t('charges.when')}</dt>
      <dd>{$during(bill.period.from, bill.period.until)}, {energy(bill.energyWh, $language)}</dd>
    {/if}
    <dt>{$t('dispute.total')}</dt>
    <dd>{$cash(dispute.total)}</dd>
    <dt>{$t('dispute.admitted')}</dt>
    <dd>{$cash(dispute.admitted)}</dd>
    <dt>{$t('dispute.evidence')}</dt>
    <dd class="mono small">{dispute.evidence}</dd>
    {#if dispute.votes.length > 0}
      <dt>{$t('votes.cast')}</dt>
      <dd>
        {dispute.votes
          .map((each) => `${$named(each.company)}: ${$t(each.upholds ? 'vote.stands' : 'vote.credit')}`)
          .join('; ')}
      </dd>
    {/if}
    <dt>{$t('dispute.until')}</dt>
    <dd><When at={until} /></dd>
  </dl>
  {#if impossibleEnergy}
    <p>{$t('dispute.impossibleEnergy')}</p>
  {/if}
  <p>{next}</p>
  <div class="deeds">
    {#if isOwner && waitsForOwner}
      <Action
        label={$t('dispute.credit')}
        meaning={$t('dispute.creditMeans', {
          total: $cash(dispute.total), admitted: $cash(dispute.admitted),
        })}
        needs="money"
        act={() => control.submit('CreditCdr', { session })}
      />
      <Action
        label={$t('dispute.uphold')}
        meaning={$t('dispute.upholdMeans')}
        needs="money"
        ready={isDigest(answer)}
        act={() => control.submit('UpholdCdr', { session, answer })}
      >
        <Evidence bind:hash={answer} />
      </Action>
    {:else if isHome}
      <Action
        label={$t('dispute.withdraw')}
        meaning={$t('dispute.withdrawMeans', { total: $cash(dispute.total) })}
        needs="money"
        act={() => control.submit('WithdrawDispute', { session })}
      />
    {:else if !isOwner && !waitsForOwner}
      {#each [true, false] as upholds (upholds)}
        {#if vote?.upholds !== upholds}
          <Action
            label={$t(upholds ? 'dispute.voteStands' : 'dispute.voteCredit')}
            meaning={$t(upholds ? 'dispute.voteStandsMeans' : 'dispute.voteCreditMeans', {
              home: $named(dispute.debtor),
              owner: $named(dispute.creditor),
              amount: $cash(upholds ? dispute.total : dispute.admitted),
            })}
            needs="money"
            act={() => control.submit('VoteDispute', { session, upholds })}
          />
        {/if}
      {/each}
    {/if}
  </div>
</article>

<style>
  article + :global(article) {
    padding-top: 1rem;
    border-top: 1px solid var(--line);
  }

  h3 {
    margin-bottom: 0.5rem;
  }

  p {
    margin-top: 0.5rem;
  }
</style>

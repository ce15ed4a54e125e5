<script lang="ts">
  import { isDigest } from '../../../shared/format';
  import type { OpenPayment } from '../answers';
  import { cash, control, ledgerMs, named, t } from '../world';
  import { isConfirmable, isJudged, isReported } from '../matters';
  import Action from './Action.svelte';
  import Evidence from './Evidence.svelte';
  import When from './When.svelte';

  interface Props { open: OpenPayment[]; self: string }
  const { open, self }: Props = $props();

  const isOwn = ({ payment }: OpenPayment) => payment.from === self || payment.to === self;
  const mayWriteOff = $derived(({ payment, due, writeOffVotes }: OpenPayment) =>
    writeOffVotes !== undefined && payment.from !== self
    && (writeOffVotes.length > 0 || Date.parse(due) < $ledgerMs));
  const shown = $derived(open.filter((each) => isOwn(each) || isJudged(each) || mayWriteOff(each)));
  let evidence = $state('');
  const stateOf = $derived(({ payment, due, contest }: OpenPayment) =>
    contest?.denial !== undefined && isReported(payment) ? $t('pay.denied')
    : isReported(payment) ? $t('pay.reported')
    : Date.parse(due) < $ledgerMs ? $t('pay.late')
    : $t('pay.open'));
</script>

<section class="card">
  <h2>{$t('pay.title')}</h2>
  {#if shown.length === 0}
    <p>{$t('pay.none')}</p>
  {:else}
    <ul class="rows">
      {#each shown as each (`${each.period} ${each.payment.number}`)}
        {@const { payment, period, reference, referenceHash, contest, writeOffVotes = [] } = each}
        <li>
          <p>
            <strong
              >{payment.from === self
                ? $t('pay.you', { company: $named(payment.to), amount: $cash(payment.amount) })
                : $t(payment.to === self ? 'pay.they' : 'pay.others', {
                    company: $named(payment.from), amount: $cash(payment.amount),
                    companyOther: $named(payment.to),
                  })}</strong
            >
            <span class:bad={Date.parse(each.due) < $ledgerMs}>{stateOf(each)}</span>
          </p>
          <p class="soft small">
            {$t('pay.period', { n: period })} · {$t('pay.due')} <When at={each.due} /> ·
            {$t('pay.reference')} <code>{reference}</code>
          </p>
          {#if writeOffVotes.length > 0}
            <p class="soft small">
              {$t('pay.writeOffVotes', { names: writeOffVotes.map((id) => $named(id)).join(', ') })}
            </p>
          {/if}
          <div class="deeds">
            {#if payment.from === self && !isReported(payment)}
              <Action
                label={$t('pay.report')}
                meaning={$t('pay.reportMeans', { reference, company: $named(payment.to) })}
                needs="money"
                act={() => control.submit(
                  'ReportPayment', { period, number: payment.number, referenceHash })}
              />
            {:else if payment.to === self && !isConfirmable(payment)}
              <p class="soft small">{$t('pay.notYet', { company: $named(payment.from) })}</p>
            {:else if payment.to === self}
              <Action
                label={$t('pay.confirm')}
                meaning={$t('pay.confirmMeans', {
                  amount: $cash(payment.amount), company: $named(payment.from),
                })}
                needs="money"
                act={() => control.submit('ConfirmPayment', {
                  period, number: payment.number,
                  referenceHash: payment.referenceHash ?? referenceHash,
                })}
              />
              {#if isReported(payment) && contest?.denial === undefined}
                <Action
                  label={$t('pay.deny')}
                  meaning={$t('pay.denyMeans')}
                  needs="money"
                  ready={isDigest(evidence)}
                  act={async () => {
                    await control.submit(
                      'DenyPayment', { period, number: payment.number, evidence });
                    // The next payment has evidence of its own.
                    evidence = '';
                  }}
                >
                  <Evidence bind:hash={evidence} />
                </Action>
              {/if}
            {:else if payment.from !== self && isJudged(each)}
              {#each [true, false] as isPaid (isPaid)}
                {#if contest?.votes.find((vote) => vote.company === self)?.isPaid !== isPaid}
                  <Action
                    label={$t(isPaid ? 'pay.voteYes' : 'pay.voteNo')}
                    meaning={$t(contest?.reportedAgainAt ? 'pay.voteAgainMeans' : 'pay.voteMeans')}
                    needs="money"
                    act={() => control.submit(
                      'VotePayment', { period, number: payment.number, isPaid })}
                  />
                {/if}
              {/each}
            {/if}
            {#if mayWriteOff(each)}
              {@const approves = !writeOffVotes.includes(self)}
              <Action
                label={$t(approves ? 'pay.writeOff' : 'pay.keep')}
                meaning={$t(approves ? 'pay.writeOffMeans' : 'pay.keepMeans', {
                  amount: $cash(payment.amount), company: $named(payment.to),
                })}
                needs="money"
                act={() => control.submit(
                  'VoteWriteOff', { period, number: payment.number, approves })}
              />
            {/if}
          </div>
        </li>
      {/each}
    </ul>
  {/if}
</section>

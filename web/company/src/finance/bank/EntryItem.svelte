<script lang="ts">
  // A bank entry, with the buttons that decide on it.
  import { visible } from '../../../../shared/format';
  import Badge from '../../../../shared/ui/Badge.svelte';
  import Action from '../../parts/Action.svelte';
  import { cash, language } from '../../world';
  import { dayOf, type Decide, type Entry, type Match, type Review } from './api';
  import { nameOf, t } from './bank.texts';
  import Title from './Title.svelte';

  interface Props {
    entry: Entry;
    review: Review;
    decide: Decide;
    /** The payment under which the entry is listed. */
    match?: Match;
  }
  const { entry, review, decide, match }: Props = $props();

  const heading = $derived($t(entry.amount.amount < 0 ? 'debit' : 'credit', {
    amount: $cash({ ...entry.amount, amount: Math.abs(entry.amount.amount) }),
    day: entry.day === null ? '—' : dayOf(entry.day, $language),
  }));
  const suggested = $derived(entry.suggestions.length === 1 ? entry.suggestions[0]?.references : []);
  // A string stays equal across refreshes, so they do not undo a choice.
  const preselected = $derived(match ? match.reference : suggested?.join('\n') ?? '');
  // The order matters: the last payment gets what the others leave.
  let chosen = $derived(preselected === '' ? [] : preselected.split('\n'));

  function toggle(reference: string) {
    const others = chosen.filter((each) => each !== reference);
    chosen = others.length < chosen.length ? others : [...others, reference];
  }
</script>

<div class="entry stack" role="group" aria-label={heading}>
  <div class="row spread">
    <strong>{heading}</strong>
    <span class="row">
      {#if entry.isReversal}<Badge text={$t('reversal')} tone="bad" />{/if}
      {#if entry.isPending}<Badge text={$t('pending')} tone="wait" />{/if}
    </span>
  </div>
  <p class="soft small">
    {[entry.counterparty, entry.text, entry.remark].flatMap((each) => (each ? [visible(each)] : []))
      .join(' · ') || $t('noText')}
  </p>
  {#if entry.problem}
    <p>{$nameOf(`problem.${entry.problem}`, { account: visible(entry.account ?? '—') })}</p>
  {/if}
  {#each entry.suggestions as { references, reasons } (references.join())}
    <div class="stack">
      <span class="small">
        {$t('suggested', { reasons: reasons.map((each) => $nameOf(`reason.${each}`)).join(', ') })}
      </span>
      {#each review.payments.filter((x) => references.includes(x.reference)) as each (each.reference)}
        <Title match={each} />
      {/each}
    </div>
  {/each}
  <div class="actions">
    {#if entry.assigned === null}
      <Action
        label={$t('accept')}
        meaning={$t('accept.means')}
        needs="money"
        primary={entry.suggestions.length > 0}
        ready={chosen.length > 0}
        act={() => decide('ACCEPT', entry.id, chosen)}
      >
        <strong>{heading}</strong>
        {#each review.payments as each (each.reference)}
          <label class="choice">
            <input
              type="checkbox"
              checked={chosen.includes(each.reference)}
              onchange={() => { toggle(each.reference); }}
            />
            <Title match={each} />
          </label>
        {/each}
      </Action>
      <Action
        label={$t('dismiss')}
        meaning={$t('dismiss.means')}
        needs="money"
        act={() => decide('DISMISS', entry.id)}
      />
    {:else}
      <span>
        {entry.assigned.length === 0
          ? $t('dismissed')
          : $t('accepted', { references: entry.assigned.join(', ') })}
      </span>
      <Action label={$t('undo')} meaning={$t('undo.means')} needs="money" act={() => decide('UNDO', entry.id)} />
    {/if}
  </div>
</div>

<style>
  .entry {
    gap: 0.4rem;
    padding: 0.7rem 0.9rem;
    border: 1px solid var(--line);
    border-radius: 8px;
    overflow-wrap: anywhere;
  }

  .entry > .stack {
    gap: 0.1rem;
  }

  .choice {
    display: flex;
    align-items: center;
    gap: 0.6rem;
  }
</style>

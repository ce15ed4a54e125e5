<script lang="ts">
  import { visible } from '../../../../shared/format';
  import Badge from '../../../../shared/ui/Badge.svelte';
  import type { components } from '../../api-types';
  import Action from '../../parts/Action.svelte';
  import RuleText from '../../prices/RuleText.svelte';
  import { control, ledgerMs, named, when } from '../../world';
  import { t } from './agreements.texts';

  interface Props { agreement: components['schemas']['Agreement']; self: string; changed: () => void }
  const { agreement, self, changed }: Props = $props();

  const { id, partner, terms, state: stage, start, end, endedBy, noticeAt, noticeReceivedAt } = $derived(agreement);
  const key = $derived(`state.${stage}`);
  const isOpen = $derived(stage === 'PROPOSED');
  const isBinding = $derived(stage === 'ACTIVE' || stage === 'ACCEPTED');

  async function decide(route: '/agreements/accepted' | '/agreements/ended') {
    await control.post(route, { id });
    changed();
  }
</script>

{#snippet details()}
  {#each terms.rules as rule, at (at)}<RuleText {rule} />{/each}
  <p class="soft small">
    {$t('since', { time: $when(start ?? terms.from, 'full') })}
    {#if end !== null && (isOpen || start !== null)}{$t('ends', { time: $when(end, 'full') })}{/if}
    {$t('days', { notice: terms.noticeDays, payment: terms.paymentDays })}
    {$t('reasonIs', { reason: visible(terms.reason) })}
    {#if terms.contractHash}{$t('contract')} <code>{terms.contractHash}</code>{/if}
  </p>
{/snippet}

<li class="stack">
  <div>
    <p class="row spread">
      <strong>{$t(terms.cpo === self ? 'gives' : 'gets', { company: $named(partner) })}</strong>
      <Badge text={t.has(key) ? $t(key) : stage} tone={isBinding ? 'good' : isOpen ? 'wait' : 'calm'} />
    </p>
    {@render details()}
  </div>
  {#if start !== null && endedBy !== null && noticeAt !== null && noticeReceivedAt !== null}
    <p class="note">
      {$t('notice', {
        company: $named(endedBy), time: $when(noticeAt, 'full'), received: $when(noticeReceivedAt, 'full'),
      })}
    </p>
  {/if}
  {#if isOpen}
    <div class="actions">
      {#if terms.proposedBy !== self}
        <Action
          label={$t('accept')}
          meaning={$t('accept.means')}
          needs="money"
          primary
          act={() => decide('/agreements/accepted')}>{@render details()}</Action
        >
      {/if}
      <Action
        label={$t(terms.proposedBy === self ? 'withdraw' : 'decline')}
        meaning={$t('drop.means')}
        needs="money"
        act={() => decide('/agreements/ended')}
      />
    </div>
  {:else if isBinding && (noticeAt === null || Date.parse(noticeAt) > $ledgerMs)}
    <Action
      label={$t('giveNotice')}
      meaning={$t('giveNotice.means', { n: terms.noticeDays })}
      needs="money"
      quiet
      act={() => decide('/agreements/ended')}
    />
  {/if}
</li>

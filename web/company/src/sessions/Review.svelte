<script lang="ts">
  // What the operator can decide about a session at one of its charge points.
  import { visible } from '../../../shared/format';
  import Action from '../parts/Action.svelte';
  import { cash, control, may, when } from '../world';
  import Bill from './Bill.svelte';
  import Causes from './Causes.svelte';
  import type { CpoSession } from './history';
  import { t } from './sessions.texts';

  const { session, done }: { session: CpoSession; done: () => void } = $props();

  let note = $state('');
  const isStopped = $derived(session.state === 'charging' && !!session.stopReason);
  const isHeld = $derived(
    session.state === 'held' || isStopped
    || (['charging', 'reporting'].includes(session.state) && !!session.review));
  const deadline = $derived(session.hold?.deadline ?? session.reportBy);
  const isChangeable = $derived(isHeld || ['billed', 'recorded'].includes(session.state));
  const isWrittenOff = $derived(session.state === 'written-off');
  const hasActions = $derived(
    (session.state === 'charging' && $may('operate')) || ((isChangeable || isWrittenOff) && $may('money')));

  async function decide(action: 'stop' | 'write-off' | 'dismiss') {
    await control.post(`/cpo-sessions/{id}/${action}`, { note: note || null }, { id: session.id });
    note = '';
    done();
  }
</script>

{#snippet noteField()}
  <label class="field"><span>{$t('note.label')}</span><input bind:value={note} maxlength="500" /></label>
{/snippet}

{#if session.review ?? session.note ?? session.doubt ?? session.tariffCost ?? hasActions}
  <section class="card stack" aria-label={$t('actions')}>
    {#if session.hold}
      <p class="note">
        <strong>{$t('review.title')}.</strong>
        <Causes causes={session.hold.causes} />
      </p>
    {/if}
    {#if isHeld && deadline}
      <p>{$t('review.deadline', { time: $when(deadline, 'minute') })}</p>
    {/if}
    {#if session.tariffCost}<p>{$t('review.lowered', { amount: $cash(session.tariffCost) })}</p>{/if}
    {#if session.doubt && !session.hold}
      <p>{$t('review.doubt')} <span lang="en">{visible(session.doubt)}</span></p>
    {/if}
    {#if session.note}<p>{$t('note', { note: visible(session.note) })}</p>{/if}
    {#if isWrittenOff}<p>{$t('writeOff.done')}</p>{/if}
    <div class="actions">
      {#if session.state === 'charging'}
        <Action label={$t('stop')} meaning={$t('stop.means')} needs="operate" act={() => decide('stop')} />
      {/if}
      {#if isWrittenOff}
        <Bill {session} isHeld {done} />
      {/if}
      {#if isChangeable}
        <Bill {session} {isHeld} {done} />
        <Action
          label={$t('writeOff')}
          meaning={$t('writeOff.means')}
          needs="money"
          danger
          act={() => decide('write-off')}>{@render noteField()}</Action
        >
      {/if}
      {#if session.review && (!isHeld || session.cdr !== null)}
        <Action
          label={$t('dismiss')}
          meaning={$t('dismiss.means')}
          needs="money"
          act={() => decide('dismiss')}>{@render noteField()}</Action
        >
      {/if}
    </div>
  </section>
{/if}

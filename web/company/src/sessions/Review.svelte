<script lang="ts">
  // What the operator can decide about a session at one of its charge points.
  import { untrack } from 'svelte';
  import { visible } from '../../../shared/format';
  import Action from '../parts/Action.svelte';
  import { cash, control, dated, may, named } from '../world';
  import Bill from './Bill.svelte';
  import Causes from './Causes.svelte';
  import { decisionsOf, type CpoSession, type Row } from './history';
  import { t } from './sessions.texts';

  const { session, row, done }: { session: CpoSession; row: Row; done: () => void } = $props();

  let note = $state('');
  const allows = $derived((action: string) => session.actions?.includes(action) === true);
  const isBilled = $derived(['billed', 'recorded'].includes(session.state));
  const isWrittenOff = $derived(session.state === 'written-off');
  const deadline = $derived(session.hold?.deadline ?? session.reportBy);
  const hasActions = $derived(session.actions?.some((each) => $may(each === 'stop' ? 'operate' : 'money')));

  let seen = '';

  /** Call it when a dialog opens. */
  function noteSeen() {
    seen = untrack(() => decisionsOf(session, row));
  }

  /** Rejects a decision once if the session is no longer what its dialog showed. */
  async function requireUnchanged() {
    const found = await control.get('/session-history/detail', undefined, { id: session.id });
    const now = decisionsOf(found.cpoSession ?? session, found.session);
    if (now !== seen) {
      seen = now;
      done();
      throw new Error($t('review.changed'));
    }
  }

  async function decide(action: 'stop' | 'write-off' | 'dismiss') {
    if (action !== 'stop') {
      await requireUnchanged();
    }
    await control.post(`/cpo-sessions/{id}/${action}`, { note: note || null }, { id: session.id });
    note = '';
    done();
  }
</script>

{#snippet noteField()}
  <label class="field" {@attach noteSeen}>
    <span>{$t('note.label')}</span><input bind:value={note} maxlength="500" />
  </label>
{/snippet}

{#if session.review ?? session.note ?? session.doubt ?? session.tariffCost ?? session.nextPayer ?? hasActions}
  <section class="card stack" aria-label={$t('actions')}>
    {#if session.hold}
      <p class="note">
        <strong>{$t('review.title')}.</strong>
        <Causes causes={session.hold.causes} />
      </p>
    {/if}
    {#if allows('bill') && !isBilled && deadline}
      <p>{$t('review.deadline', { time: $dated(deadline) })}</p>
    {/if}
    {#if session.tariffCost}<p>{$t('review.lowered', { amount: $cash(session.tariffCost) })}</p>{/if}
    {#if session.doubt && !session.hold}
      <p>{$t('review.doubt')} <span lang="en">{visible(session.doubt)}</span></p>
    {/if}
    {#if session.note}<p>{$t('note', { note: visible(session.note) })}</p>{/if}
    {#if session.nextPayer}<p role="status">{$t('ask.pending', { company: $named(session.nextPayer) })}</p>
    {:else if isWrittenOff}<p>{$t('writeOff.done')}</p>{/if}
    <div class="actions">
      {#if allows('stop')}
        <Action label={$t('stop')} meaning={$t('stop.means')} needs="operate" act={() => decide('stop')} />
      {/if}
      {#if allows('bill')}<Bill {session} {row} isHeld={!isBilled} {noteSeen} {requireUnchanged} {done} />{/if}
      {#if allows('write-off')}
        <Action
          label={$t('writeOff')}
          meaning={$t('writeOff.means')}
          needs="money"
          danger
          act={() => decide('write-off')}>{@render noteField()}</Action
        >
      {/if}
      {#if allows('dismiss')}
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

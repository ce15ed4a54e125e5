<script lang="ts">
  // Bills a session with the values that staff enter, or asks an eMSP to accept it.
  import { untrack } from 'svelte';
  import { ownZone } from '../../../shared/format';
  import { parseAmount, parseDecimal } from '../finance/amounts';
  import Action from '../parts/Action.svelte';
  import { cash, control, facts, language, named } from '../world';
  import BillPreview from './BillPreview.svelte';
  import { decisionsOf, type CpoSession, type PayingCard, type Row } from './history';
  import OwnCard from './OwnCard.svelte';
  import { t } from './sessions.texts';

  interface Props {
    session: CpoSession;
    row: Row;
    isHeld: boolean;
    noteSeen: () => void;
    requireUnchanged: () => Promise<void>;
    done: () => void;
  }
  const { session, row, isHeld, noteSeen, requireUnchanged, done }: Props = $props();

  const empty = { kwh: '', amount: '', payer: '', card: '', note: '', keepsAmount: true };
  let form = $state({ ...empty });
  // Through these, a refresh with the same times keeps what was typed.
  const startedAt = $derived(session.startedAt);
  const lastAt = $derived(session.lastAt);
  let start = $derived(localOf(startedAt));
  let end = $derived(localOf(lastAt));

  // The company's own card that was rejected, such as a blocked one.
  const rejected = $derived(session.cap === null ? row.card : null);
  let own = $derived<PayingCard | null>(rejected === null ? null : untrack(() =>
    ({ number: rejected, name: row.cardName ?? String(rejected), driver: row.driverName })));

  const currency = $derived(session.cost?.currency ?? 'BRL');
  const isUnpaid = $derived(session.home === null || rejected !== null);
  const amount = $derived(form.amount === '' ? undefined : parseAmount(form.amount, currency));
  const asks = $derived(own !== null || form.payer.trim() !== '' || form.card.trim() !== '');
  // An eMSP that is asked can accept all the reported energy.
  const proposal = $derived(asks ? undefined : session.hold?.proposal);
  const usualWh = $derived(proposal?.energyWh ?? session.energyWh);
  const energyWh = $derived(form.kwh === '' ? usualWh : parseDecimal(form.kwh, 3));
  // In these cases, the payer's plan is applied later.
  const isListAmount = $derived(asks || (!session.owed && session.home === $facts?.network.self));
  const ready = $derived(
    energyWh !== null && amount !== null && start !== '' && end !== ''
    && (asks || session.home !== null));

  /** A time as the value of a datetime-local field, in the browser's time zone. */
  function localOf(iso: string): string {
    const at = new Date(iso);
    return new Date(at.getTime() - at.getTimezoneOffset() * 60_000).toISOString().slice(0, 19);
  }

  /** The field has whole seconds, so an unchanged one must not replace the exact time. */
  function changed(local: string, iso: string): string | null {
    const at = new Date(local);
    return at.getTime() === new Date(localOf(iso)).getTime() ? null : at.toISOString();
  }

  function readForm() {
    const [newStart, newEnd] = [changed(start, session.startedAt), changed(end, session.lastAt)];
    const typed = typeof amount === 'number' ? { amount, currency } : null;
    const isAsProposed = (typed ?? newStart ?? newEnd) === null && energyWh === usualWh;
    const proposed = isAsProposed ? proposal?.amount ?? null : null;
    return {
      energyWh,
      start: newStart,
      end: newEnd ?? session.lastAt,
      amount: (isListAmount ? typed : null) ?? proposed,
      owed: isListAmount ? null : typed,
      ...(own ? { cardNumber: own.number } : { payer: form.payer.trim() || null, card: form.card.trim() || null }),
      resetAmount: !form.keepsAmount,
    };
  }

  async function bill() {
    await requireUnchanged();
    const request = { ...readForm(), note: form.note || null };
    await control.post('/cpo-sessions/{id}/bill', request, { id: session.id });
    [form, own] = [{ ...empty }, null];
    done();
  }
</script>

<Action
  label={$t(isHeld ? 'bill' : 'correct')}
  meaning={$t(session.cdr === null ? 'bill.means' : 'correct.means')}
  needs="money"
  primary={isHeld}
  {ready}
  act={bill}
>
  <div class="pairs" {@attach noteSeen}>
    <label class="field">
      <span>{$t('bill.start', { zone: ownZone() })}</span>
      <input type="datetime-local" step="1" bind:value={start} />
    </label>
    <label class="field">
      <span>{$t('bill.end', { zone: ownZone() })}</span>
      <input type="datetime-local" step="1" bind:value={end} />
    </label>
    <label class="field">
      <span>{$t('bill.energy')}</span>
      <input
        inputmode="decimal"
        placeholder={(usualWh / 1000).toLocaleString($language, { useGrouping: false })}
        aria-invalid={energyWh === null}
        bind:value={form.kwh}
      />
    </label>
    <label class="field">
      <span>{$t(isListAmount ? 'bill.amount' : 'bill.owed', { currency })}</span>
      <input inputmode="decimal" aria-invalid={amount === null} bind:value={form.amount} />
    </label>
  </div>
  {#if session.correctedAmount && form.amount === ''}
    <label>
      <input type="checkbox" bind:checked={form.keepsAmount} />
      {$t('bill.keep', { amount: $cash(session.correctedAmount) })}
    </label>
  {/if}
  <p class="soft small">
    {$t('bill.tax')}
    {#if session.cap && session.home !== $facts?.network.self}{$t('bill.cap', { amount: $cash(session.cap) })}{/if}
  </p>
  <details open={isUnpaid}>
    <summary>{$t('ask')}</summary>
    <p class="soft small">{$t('ask.means')}</p>
    <div class="stack">
      <OwnCard bind:chosen={own} />
      {#if !own}
        <div class="pairs">
          <label class="field"><span>{$t('ask.card')}</span><input bind:value={form.card} /></label>
          <label class="field">
            <span>{$t('ask.payer')}</span>
            <select bind:value={form.payer}>
              <option value="">—</option>
              {#each Object.keys($facts?.network.names ?? {}) as id (id)}<option value={id}>{$named(id)}</option>{/each}
            </select>
          </label>
        </div>
      {/if}
    </div>
  </details>
  <label class="field">
    <span>{$t('note.label')}</span><input bind:value={form.note} maxlength="500" />
  </label>
  {#if ready}
    {#key decisionsOf(session, row)}<BillPreview id={session.id} {row} request={readForm()} />{/key}
  {/if}
</Action>

<style>
  .pairs {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(13rem, 1fr));
    gap: 0.75rem;
  }

  details p {
    margin: 0.25rem 0 0.5rem;
  }
</style>

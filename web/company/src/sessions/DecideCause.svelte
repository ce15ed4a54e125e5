<script lang="ts">
  // Previews one decision about all sessions of a cause, and carries it out for exactly those.
  import { sumsOf } from '../../../shared/format';
  import { resource } from '../../../shared/resource.svelte';
  import Dialog from '../../../shared/ui/Dialog.svelte';
  import { errorText } from '../../../shared/ui/errors';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import { cash, control } from '../world';
  import { forEachSession, type Rejection } from './decisions';
  import { loadReviews } from './history';
  import { label as labelOf, t } from './review.texts';
  import { t as common } from './sessions.texts';

  interface Props {
    action: 'bill' | 'write-off' | 'dismiss';
    cause: string;
    close: (result?: { count: number; rejected: Rejection[] }) => void;
  }
  const { action, cause, close }: Props = $props();

  let note = $state('');
  let progress = $state<{ n: number; of: number }>();
  let result: Parameters<Props['close']>[0];

  const preview = resource(async (signal) => {
    const { items } = await loadReviews(
      (from) => control.get('/cpo-sessions', signal, { cause, limit: 500, ...from }), Infinity);
    const priced = await forEachSession(items, async (session, n) => {
      signal.throwIfAborted();
      progress = { n, of: items.length };
      if (action !== 'bill') {
        return { session, amount: session.hold?.amount ?? session.remaining ?? session.cost };
      }
      // Without a proposal, the preview gives the reason.
      const billed = session.hold?.proposal
        ?? await control.post('/cpo-sessions/{id}/preview', {}, { id: session.id, cause });
      return { session, amount: billed.owed?.amount ?? billed.cost };
    });
    progress = undefined;
    return priced;
  });
  const chosen = $derived(preview.data?.done ?? []);
  const sums = $derived(sumsOf(chosen.flatMap(({ amount }) => amount ?? [])));

  async function act() {
    const { done, rejected } = await forEachSession(chosen.map((each) => each.session), ({ id }, n) => {
      progress = { n, of: chosen.length };
      return control.post(`/cpo-sessions/{id}/${action}`, { note: note || null }, { id, cause });
    });
    result = { count: done.length, rejected: [...preview.data?.rejected ?? [], ...rejected] };
  }
</script>

<Dialog
  title={$t(action)}
  confirm={$t(action)}
  ready={chosen.length > 0}
  danger={action === 'write-off'}
  {act}
  close={() => close(result)}
>
  <p>{$t(`means.${action}`)}</p>
  <Loaded from={preview}>
    {#snippet children({ rejected })}
      <p class="row spread">
        {$labelOf(`name.${cause}`)}: {$t('count', { n: chosen.length })}
        <strong>{sums.map((sum) => $cash(sum)).join(' + ')}</strong>
      </p>
      {#if rejected[0]}
        <p class="note">{$t('rejected', { n: rejected.length })} {$errorText(rejected[0].error)}</p>
      {/if}
    {/snippet}
  </Loaded>
  {#if progress}<progress aria-label={$t(action)} value={progress.n} max={progress.of}></progress>{/if}
  <label class="field">
    <span>{$common('note.label')}</span><input bind:value={note} maxlength="500" />
  </label>
</Dialog>

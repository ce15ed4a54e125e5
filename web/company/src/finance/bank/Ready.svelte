<script lang="ts">
  // The payments that the statements prove, and those that only have to wait.
  import { visible } from '../../../../shared/format';
  import Badge from '../../../../shared/ui/Badge.svelte';
  import Action from '../../parts/Action.svelte';
  import { control } from '../../world';
  import type { Review, Schemas } from './api';
  import { nameOf, t } from './bank.texts';
  import Title from './Title.svelte';

  const { review, changed }: { review: Review; changed: () => void } = $props();

  const shown = $derived(
    review.payments.filter((each) => each.step !== 'NONE' || each.result === 'PENDING'));
  const ready = $derived(shown.filter((each) => ['REPORT', 'CONFIRM'].includes(each.step)));
  let submitted = $state.raw<Schemas['BankSubmission'][]>([]);

  async function submit() {
    const references = ready.map((each) => each.reference);
    ({ submitted } = await control.post('/bank/submissions', { references }));
    changed();
  }
</script>

{#if shown.length + submitted.length > 0}
  <section class="card stack" aria-label={$t('ready')}>
    <h2>{$t('ready')}</h2>
    {#each shown as match (match.reference)}
      <div class="row spread">
        <Title {match} />
        <Badge text={$nameOf(`step.${match.step}`)} tone={ready.includes(match) ? 'good' : 'wait'} />
      </div>
      {#if match.isCountUncertain}<p class="soft small">{$t('uncertain')}</p>{/if}
    {/each}
    {#if ready.length > 0}
      <div class="actions">
        <Action
          label={$t('submit', { n: ready.length })}
          meaning={$t('submit.means')}
          needs="money"
          primary
          act={submit}
        >
          {#each ready as match (match.reference)}<Title {match} />{/each}
        </Action>
      </div>
    {/if}
    {#each submitted as { payment: { reference, isIncoming }, failure } (reference)}
      {#if failure === null}
        <p class="note good" role="status">
          {$t(isIncoming ? 'submit.confirmed' : 'submit.reported', { reference })}
        </p>
      {:else}
        <p class="note bad" role="alert">{reference}: {visible(failure)}</p>
      {/if}
    {/each}
  </section>
{/if}

<script lang="ts">
  // A trip's transactions as sentences, oldest first.
  import type { Transaction, Trip } from '../api';
  import { Limits } from '../limits';
  import { keys } from '../lists';
  import { load } from '../load.svelte';
  import { readSteps, stepIds } from '../tripSteps';
  import { api, t } from '../world';
  import Result from './Result.svelte';
  import TransactionRows from './TransactionRows.svelte';

  const { trip }: { trip: Trip } = $props();

  let showsAll = $state(false);
  const ids = $derived(stepIds(trip, showsAll ? Infinity : Limits.stepsPerEnd));
  const omitted = $derived(stepIds(trip).length - ids.length);

  // These are strings, so that a reloaded trip causes a request only if it has new steps.
  const key = $derived(keys.tripSteps(trip.id));
  const wanted = $derived(ids.join());
  let known: Transaction[] = [];
  const steps = load(() => key, async (signal) => {
    known = await readSteps(wanted.split(','), known, (id) => api.transaction(id, signal));
    return known;
  });
</script>

<section class="card stack" aria-labelledby="steps">
  <div>
    <h2 id="steps">{$t('trip.steps')}</h2>
    <p class="soft small">{$t('trip.stepsNote')}</p>
  </div>
  <Result from={steps}>
    {#snippet children(transactions)}
      <TransactionRows {transactions} label={$t('trip.steps')} />
    {/snippet}
  </Result>
  {#if omitted > 0}
    <button type="button" class="button" onclick={() => (showsAll = true)}>
      {$t('trip.omitted', { n: omitted })}
    </button>
  {/if}
</section>

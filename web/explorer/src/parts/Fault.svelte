<script lang="ts">
  // Why an operator could not honor a stop.
  import type { Leg } from '../api';
  import { keys } from '../lists';
  import { load } from '../load.svelte';
  import { Telling } from '../sentences/telling';
  import { api, reader } from '../world';

  const { trip, leg }: { trip: string; leg: Leg } = $props();

  const id = $derived(`${trip}/${leg.number}`);
  const row = load(() => keys.fault(id), (signal) => api.row('broken-leg', id, signal));
  const reason = $derived((row.data as { reason?: string } | null)?.reason);
</script>

{#if reason}
  {const tell = $derived(new Telling($reader))}
  <p class="bad">
    {tell.say('breakLeg', {
      who: tell.name(leg.owner), stop: tell.stop(id), place: tell.name(leg.evse), why: tell.why(reason),
    })}.
  </p>
{/if}

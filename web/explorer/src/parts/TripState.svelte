<script lang="ts">
  // A trip's state as a badge. The ledger also calls a trip PARTIAL if it was canceled late or
  // never used, although no part of it was completed.
  import type { Trip } from '../api';
  import { t } from '../world';
  import State from './State.svelte';

  const { trip }: { trip: Trip } = $props();
  const isUnused = $derived(
    trip.state === 'PARTIAL' && !trip.withheld && !trip.legs.some((leg) => leg.cdr));
</script>

<State state={trip.state} text={isUnused ? $t('trip.notCompleted') : undefined} />

<script lang="ts">
  // The driver's current charges: waiting for the car, running, or just ended.
  import ReportFault from '../account/ReportFault.svelte';
  import ChargeCard from './ChargeCard.svelte';
  import { idOf } from './contract';
  import { sessions } from './sessions.svelte';

  /** `leg` limits it to one reservation, within a page that has its own heading. */
  const { leg }: { leg?: string | undefined } = $props();

  const shown = $derived([...sessions.waiting, ...sessions.charges]
    .filter((each) => leg === undefined || each.leg === leg));
</script>

{#each shown as session, i (`${idOf(session)} ${String('at' in session)}`)}
  <ChargeCard {session} heading={leg === undefined && i === 0 ? 'h1' : 'h2'} />
  {#if leg === undefined}<div><ReportFault evse={session.evse} /></div>{/if}
{/each}

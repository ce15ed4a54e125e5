<script lang="ts">
  // The driver's current charges: waiting for the car, running, or just ended.
  import { wallMs } from '../../shared/reader';
  import ReportFault from '../account/ReportFault.svelte';
  import ChargeCard from './ChargeCard.svelte';
  import { idOf } from './contract';
  import { sessions } from './sessions.svelte';

  /** `ids` limits it to some sessions, within a page that has its own heading. */
  const { ids }: { ids?: string[] | undefined } = $props();

  const shown = $derived(sessions.shown($wallMs).filter((each) => ids?.includes(idOf(each)) ?? true));
</script>

{#each shown as session, i (`${idOf(session)} ${String('at' in session)}`)}
  <ChargeCard {session} heading={ids === undefined && i === 0 ? 'h1' : 'h2'} />
  {#if ids === undefined}<div><ReportFault evse={session.evse} /></div>{/if}
{/each}

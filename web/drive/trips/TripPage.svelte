<script lang="ts">
  // The trip that an address names. A notification may name a trip that this browser lacks.
  import { untrack } from 'svelte';
  import { wallMs } from '../../shared/reader';
  import PageHeader from '../../shared/ui/PageHeader.svelte';
  import { driver } from '../driver.svelte';
  import { trips } from './store.svelte';
  import Trip from './Trip.svelte';
  import { t } from './trips.texts';

  const { id }: { id: string } = $props();

  let checked = $state('');
  const journey = $derived(trips.journey(id, driver.now($wallMs)));

  $effect(() => {
    const wanted = id;
    void untrack(async () => {
      await trips.refresh(wanted);
      checked = wanted;
    });
  });
</script>

{#if journey && journey.stops.length > 0}
  {#key journey.trip.id}<Trip {journey} />{/key}
{:else}
  <div>
    <PageHeader
      title={$t(checked === id ? 'missing' : 'loading')}
      back={{ href: '#/activity', label: $t('trips') }}
    />
  </div>
{/if}

<style>
  div {
    padding: 1.2rem var(--edge);
  }
</style>

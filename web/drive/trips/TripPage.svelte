<script lang="ts">
  // The trip that an address names. A notification may name a trip that this browser lacks.
  import { untrack } from 'svelte';
  import { isDigest } from '../../shared/format';
  import { wallMs } from '../../shared/reader';
  import PageHeader from '../../shared/ui/PageHeader.svelte';
  import { driver } from '../driver.svelte';
  import { journeyOf, rootOf } from './model';
  import { trips } from './store.svelte';
  import Trip from './Trip.svelte';
  import { t } from './trips.texts';

  const { id }: { id: string } = $props();

  let checked = $state('');
  const trip = $derived(rootOf(id, trips.all));

  $effect(() => {
    const wanted = id;
    void untrack(async () => {
      await (isDigest(wanted) ? trips.refresh(wanted) : Promise.resolve());
      checked = wanted;
    });
  });
</script>

{#if trip && trip.legs.length > 0}
  {#key trip.id}<Trip journey={journeyOf(trip, trips.all, driver.now($wallMs))} />{/key}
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

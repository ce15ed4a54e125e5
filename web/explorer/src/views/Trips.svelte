<script lang="ts">
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import { tripList } from '../lists';
  import { loadList } from '../load.svelte';
  import More from '../parts/More.svelte';
  import Result from '../parts/Result.svelte';
  import TripRows from '../parts/TripRows.svelte';
  import { t } from '../world';

  const list = loadList(() => tripList);
</script>

<div class="stack">
  <PageHeader title={$t('nav.trips')} subtitle={$t('trips.lead')} />
  <Result from={list}>
    {#snippet children(trips)}
      <section class="card">
        <TripRows {trips} label={$t('nav.trips')} />
        <More {list} />
      </section>
    {/snippet}
  </Result>
</div>

<script lang="ts">
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import { isVisitor } from '../access';
  import { tripList } from '../lists';
  import { loadList } from '../load.svelte';
  import More from '../parts/More.svelte';
  import Result from '../parts/Result.svelte';
  import TripRows from '../parts/TripRows.svelte';
  import Withheld from '../parts/Withheld.svelte';
  import { live, t } from '../world';

  const list = loadList(() => tripList);
</script>

<div class="stack">
  <PageHeader title={$t('nav.trips')} subtitle={$t('trips.lead')} />
  {#if isVisitor($live.network)}<Withheld />{/if}
  <Result from={list}>
    {#snippet children(trips)}
      <section class="card">
        <TripRows {trips} label={$t('nav.trips')} />
        <More {list} />
      </section>
    {/snippet}
  </Result>
</div>

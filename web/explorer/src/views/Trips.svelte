<script lang="ts">
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import type { Trip } from '../api';
  import { tripList } from '../lists';
  import { loadList } from '../load.svelte';
  import State from '../parts/State.svelte';
  import Company from '../parts/Company.svelte';
  import More from '../parts/More.svelte';
  import Result from '../parts/Result.svelte';
  import Time from '../parts/Time.svelte';
  import { link } from '../../../shared/router';
  import { nameOf, t } from '../world';

  const list = loadList(() => tripList);

  /** The places of a trip in their order, which is how people know it. */
  const way = $derived((trip: Trip) =>
    trip.legs.map((leg) => $nameOf(leg.evse)).join(' → '));
</script>

<div class="stack">
  <PageHeader title={$t('nav.trips')} subtitle={$t('trips.lead')} />
  <Result from={list}>
    {#snippet children(trips)}
      <section class="card">
        {#if trips.length > 0}
          <ul class="rows" aria-label={$t('nav.trips')}>
            {#each trips as trip (trip.id)}
              <li>
                <a href={link(['trips', trip.id])}>{way(trip)}</a>
                <div class="row soft small">
                  <State state={trip.state} />
                  <Company id={trip.home} />
                  <Time value={trip.proposedAt} />
                </div>
              </li>
            {/each}
          </ul>
        {:else}
          <p class="soft">{$t('list.empty.trips')}</p>
        {/if}
        <More {list} />
      </section>
    {/snippet}
  </Result>
</div>

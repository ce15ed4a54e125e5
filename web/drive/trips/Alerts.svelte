<script lang="ts">
  // The stops that need the driver's attention. They are shown on every page.
  import { wallMs } from '../../shared/reader';
  import { link } from '../../shared/router';
  import { driver } from '../driver.svelte';
  import { Limits } from '../limits';
  import { alertText } from './alerts';
  import { alertsOf, tripOf, type Journey } from './model';
  import { trips } from './store.svelte';
  import { t } from './trips.texts';

  /** `shown` is the trip whose page is open. That page has its own alerts, with their actions. */
  const { journeys, shown }: { journeys: Journey[]; shown: string | undefined } = $props();

  const alerts = $derived(journeys.flatMap((journey) =>
    alertsOf(journey, driver.now($wallMs)).map((stop) => ({ stop, trip: journey.trip.id }))));

  // No event announces that a charger works again, or that its alternatives have changed.
  const troubled = $derived(
    [...new Set(alerts.flatMap(({ stop }) => (stop.alternatives ? tripOf(stop) : [])))].join());
  $effect(() => {
    const ids = troubled === '' ? [] : troubled.split(',');
    const timer = setInterval(
      () => driver.state === 'online' && ids.forEach((id) => void trips.refresh(id)),
      Limits.problemRefreshMs);
    return () => clearInterval(timer);
  });
</script>

{#each alerts.filter(({ trip }) => trip !== shown) as { stop, trip } (stop.leg)}
  <p class={['note', { bad: stop.alternatives }]} role="alert">
    {$alertText(stop)}
    <a href={link(['trips', trip])}>{$t('view')}</a>
  </p>
{/each}

<style>
  @media print {
    p {
      display: none;
    }
  }
</style>

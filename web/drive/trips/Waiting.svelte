<script lang="ts">
  import { wallMs, when } from '../../shared/reader';
  import { driver } from '../driver.svelte';
  import type { Journey } from './model';
  import { trips } from './store.svelte';
  import { t } from './trips.texts';

  const { journey, isBusy }: { journey: Journey; isBusy: boolean } = $props();
  const { trip, stops } = $derived(journey);

  const hourMs = 3_600_000;
  const pausedUntil = $derived(
    Date.parse(trip.snoozedUntil ?? '') > driver.now($wallMs) ? trip.snoozedUntil : undefined);
  const pause = () => trips.place('snooze', { trip: trip.id, forMs: pausedUntil ? 0 : hourMs });

  function leave() {
    trips.cancel(stops.filter((each) => each.isUnreserved));
    trips.place('cancel', { trip: trip.id });
  }
</script>

<section class="card stack">
  <p>
    {pausedUntil ? $t('waiting.paused', { time: $when(pausedUntil, 'hour') }) : $t('waiting.how')}
  </p>
  <div class="actions">
    <button type="button" class="button" disabled={isBusy} onclick={pause}>
      {$t(pausedUntil ? 'waiting.resume' : 'waiting.pause')}
    </button>
    <button type="button" class="button danger" disabled={isBusy} onclick={leave}>
      {$t('waiting.leave')}
    </button>
  </div>
</section>

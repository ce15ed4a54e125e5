<script lang="ts">
  import { wallMs } from '../../shared/reader';
  import Dialog from '../../shared/ui/Dialog.svelte';
  import { driver } from '../driver.svelte';
  import { cancellationText, period } from './format';
  import { numberOf, tripOf, type ShownStop } from './model';
  import { spotOf } from './places';
  import { trips } from './store.svelte';
  import { t } from './trips.texts';

  interface Props {
    stops: ShownStop[];
    /** Whether these are all the reserved stops of their trips. */
    isWhole: boolean;
    close: () => void;
  }
  const { stops, isWhole, close }: Props = $props();
  const n = $derived(stops.length);

  function act() {
    if (isWhole) {
      new Set(stops.map(tripOf)).forEach((trip) => trips.place('cancel', { trip }));
    } else {
      stops.forEach((stop) => trips.place('cancel', { trip: tripOf(stop), leg: numberOf(stop) }));
    }
    return Promise.resolve();
  }
</script>

<Dialog
  title={$t('cancel.title', { n })}
  confirm={$t('cancel.confirm', { n })}
  dismiss={$t('cancel.keep', { n })}
  danger
  {act}
  {close}
>
  <ul class="rows">
    {#each stops as stop (stop.leg)}
      <li>
        <strong>{spotOf(stop).name}</strong>
        <p class="soft">{$period(stop.window)}</p>
        <p>{$cancellationText(stop.costs?.notCome, stop.costs?.freeUntil, driver.now($wallMs))}</p>
      </li>
    {/each}
  </ul>
</Dialog>

<script lang="ts">
  import Dialog from '../../shared/ui/Dialog.svelte';
  import Cancellations from './Cancellations.svelte';
  import { watchCheck } from './check.svelte';
  import { numberOf, tripOf, type Journey, type ShownStop } from './model';
  import Outlook from './Outlook.svelte';
  import { trips } from './store.svelte';
  import { t } from './trips.texts';

  interface Props {
    journey: Journey;
    stops: ShownStop[];
    /** Whether these are all the reserved stops of their trips. */
    isWhole: boolean;
    close: () => void;
  }
  const { journey, stops, isWhole, close }: Props = $props();
  const n = $derived(stops.length);
  const checked = watchCheck(() => isWhole
    ? undefined
    : { ...journey, stops: journey.stops.filter((each) => each.leg !== stops[0]?.leg) });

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
  ready={isWhole || checked() !== undefined}
  danger
  {act}
  {close}
>
  <Cancellations {stops} />
  {#if !isWhole}<Outlook {journey} checked={checked()} />{/if}
</Dialog>

<script lang="ts">
  import Dialog from '../../shared/ui/Dialog.svelte';
  import Cancellations from './Cancellations.svelte';
  import { watchCheck } from './check.svelte';
  import type { Journey, ShownStop } from './model';
  import Outlook from './Outlook.svelte';
  import { trips } from './store.svelte';
  import { t } from './trips.texts';

  interface Props {
    journey: Journey;
    stops: ShownStop[];
    /** Whether these are all the open stops of their trips. */
    isWhole: boolean;
    close: () => void;
  }
  const { journey, stops, isWhole, close }: Props = $props();
  const n = $derived(stops.filter((each) => each.state === 'CONFIRMED').length);
  const action = $derived($t(isWhole ? 'cancel.trip' : 'cancel'));
  const checked = watchCheck(() => isWhole
    ? undefined
    : { ...journey, stops: journey.stops.filter((each) => each.leg !== stops[0]?.leg) });

  function act() {
    trips.cancel(stops, isWhole);
    return Promise.resolve();
  }
</script>

<Dialog
  title={n > 0 ? $t('cancel.title', { n }) : `${action}?`}
  confirm={n > 0 ? $t('cancel.confirm', { n }) : action}
  dismiss={n > 0 ? $t('cancel.keep', { n }) : $t('dismiss')}
  ready={isWhole || checked() !== undefined}
  danger
  {act}
  {close}
>
  <Cancellations {stops} />
  {#if !isWhole}<Outlook {journey} checked={checked()} only={stops[0]?.leg} />{/if}
</Dialog>

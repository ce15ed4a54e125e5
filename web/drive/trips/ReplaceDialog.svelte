<script lang="ts">
  import { untrack } from 'svelte';
  import { formatDistance } from '../../shared/map/geo';
  import { language, wallMs } from '../../shared/reader';
  import { resource } from '../../shared/resource.svelte';
  import Dialog from '../../shared/ui/Dialog.svelte';
  import type { Alternative, OtherStop } from '../contract';
  import { driver } from '../driver.svelte';
  import Charger from './Charger.svelte';
  import { cancellationText } from './format';
  import { numberOf, tripOf, type Itinerary, type ShownStop } from './model';
  import Offer from './Offer.svelte';
  import Options from './Options.svelte';
  import { spotOf } from './places';
  import Previewed from './Previewed.svelte';
  import { trips } from './store.svelte';
  import { preview } from './terms';
  import { t } from './trips.texts';

  interface Props {
    stop: ShownStop;
    candidates: (Alternative | OtherStop)[];
    close: () => void;
  }
  const { stop, candidates, close }: Props = $props();

  // The choices must not change under the driver's finger.
  const choices = untrack(() => candidates);
  const legs = untrack(() => choices.map(({ evse, window, energyWh }) =>
    ({ evse, window, energyWh: Math.max(energyWh, stop.energyWh) })));
  const offered = resource(() => untrack(() => preview(legs)));

  let chosen = $state(0);
  const choice = $derived(choices[chosen]);
  const terms = $derived(
    offered.data && 'terms' in offered.data ? offered.data.terms[chosen] : undefined);

  function act() {
    if (terms && choice) {
      const within = { trip: tripOf(stop), leg: numberOf(stop) };
      const { departureSocPermille } = stop.planned ?? {};
      const itinerary: Itinerary = {
        within,
        stops: [{ ...spotOf(choice), price: choice.price, departureSocPermille }],
      };
      trips.place('replace', { ...within, legs: [terms.leg], itinerary });
    }
    return Promise.resolve();
  }
</script>

<Dialog title={$t('replace')} confirm={$t('replace.confirm')} ready={!!terms} {act} {close}>
  <Options label={$t('replace')} items={choices} bind:chosen>
    {#snippet children(each)}
      <strong>{spotOf(each).name}</strong>
      <Charger evse={each.evse} />
      {#if 'distanceM' in each && each.distanceM > 0}
        <span class="soft small">
          {$t('away', { distance: formatDistance(each.distanceM, $language) })}
        </span>
      {/if}
    {/snippet}
  </Options>
  <Previewed data={offered.data} error={offered.error} />
  {#if terms}<Offer {terms} estimate={choice?.price} />{/if}
  {#if stop.state === 'CONFIRMED'}
    {@const { notCome, freeUntil } = stop.costs ?? {}}
    {@const fee = $cancellationText(notCome, freeUntil, driver.now($wallMs))}
    <p class="note small">{$t('replace.old', { fee })}</p>
  {/if}
</Dialog>

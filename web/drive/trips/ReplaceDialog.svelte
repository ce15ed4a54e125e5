<script lang="ts">
  // Reserves another charger for a stop, and new times for the stops that would be reached too late.
  import { untrack } from 'svelte';
  import { formatDistance } from '../../shared/map/geo';
  import { language } from '../../shared/reader';
  import { resource } from '../../shared/resource.svelte';
  import Dialog from '../../shared/ui/Dialog.svelte';
  import { driver } from '../driver.svelte';
  import Cancellations from './Cancellations.svelte';
  import { movesOf, openStops, rankOf, replacing, type Swap } from './changes';
  import Charger from './Charger.svelte';
  import { check } from './check.svelte';
  import { numberOf, tripOf, type Itinerary, type Journey } from './model';
  import Offer from './Offer.svelte';
  import Options from './Options.svelte';
  import Outlook from './Outlook.svelte';
  import { spotOf } from './places';
  import Previewed from './Previewed.svelte';
  import { trips } from './store.svelte';
  import { preview } from './terms';
  import { t } from './trips.texts';

  interface Props {
    journey: Journey;
    /** Without any, the dialog only moves stops. */
    swaps?: Swap[];
    close: () => void;
  }
  const { journey, swaps, close }: Props = $props();

  // The choices must not change under the driver's finger.
  const loaded = resource(() => untrack(async () => {
    const asked = journey;
    const found = [];
    for (const swap of swaps ?? [undefined]) {
      found.push(await choiceOf(asked, swap));
    }
    return found.sort((one, other) => rankOf(one.checked) - rankOf(other.checked));
  }));

  async function choiceOf(asked: Journey, swap: Swap | undefined) {
    const checked = await check(asked, true, swap);
    const moves = movesOf(asked, checked, swap);
    const result = moves.length > 0 ? await preview(moves.map((each) => each.leg)) : { terms: [] };
    return { swap, checked, moves, result };
  }

  let chosen = $state(0);
  const choice = $derived(loaded.data?.[chosen]);
  const moves = $derived(choice?.moves ?? []);
  const terms = $derived(choice && 'terms' in choice.result ? choice.result.terms : []);
  const title = $derived($t(swaps ? 'replace' : 'rest.move'));

  function act() {
    const old = moves.map((each) => each.old);
    const { target, releases } = replacing(old, openStops(journey.stops, driver.now(Date.now())));
    const itinerary: Itinerary = {
      within: old[0] && { trip: tripOf(old[0]), leg: numberOf(old[0]) },
      stops: moves.map(({ leg, planned }) => ({ ...spotOf(leg), ...planned })),
      releases,
    };
    trips.place('replace', { ...target, legs: terms.map((each) => each.leg), itinerary });
    return Promise.resolve();
  }
</script>

<Dialog
  {title}
  confirm={$t('replace.confirm', { n: Math.max(1, moves.length) })}
  ready={terms.length > 0}
  {act}
  {close}
>
  {#if swaps && loaded.data}
    <Options label={title} items={loaded.data} bind:chosen>
      {#snippet children({ swap, checked, moves })}
        {#if swap}
          <strong>{spotOf(swap.by).name}</strong>
          <Charger evse={swap.by.evse} />
          {#if 'distanceM' in swap.by && swap.by.distanceM > 0}
            <span class="soft small">
              {$t('away', { distance: formatDistance(swap.by.distanceM, $language) })}
            </span>
          {/if}
        {/if}
        {#if checked?.problem}
          <span class="small risky">{$t(checked.arrival ? 'rest.low' : 'rest.broken')}</span>
        {:else if moves.length > 1}
          <span class="small">{$t('rest.moves', { n: moves.length - 1 })}</span>
        {/if}
      {/snippet}
    </Options>
  {/if}
  {#if choice}
    {@const instead = choice.swap && { leg: choice.swap.stop.leg, evse: choice.swap.by.evse }}
    <Outlook {journey} checked={choice.checked} {instead} />
  {/if}
  <Previewed data={choice?.result} error={loaded.error} />
  {#if terms.length > 1}<p class="soft small">{$t('rest.all')}</p>{/if}
  {#each terms as each, i (i)}
    {@const { price, departureSocPermille } = moves[i]?.planned ?? {}}
    {#if terms.length > 1 || !swaps}
      <div><h3>{spotOf(each.leg).name}</h3><Charger evse={each.leg.evse} /></div>
    {/if}
    <Offer terms={each} estimate={price} targetPermille={departureSocPermille} />
  {/each}
  <Cancellations stops={moves.map((each) => each.old)} isReplaced />
</Dialog>

<style>
  .risky {
    color: var(--bad);
    font-weight: 550;
  }
</style>

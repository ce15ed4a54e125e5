<script lang="ts">
  // The last step before a reservation: the estimate, the maximum and every fee.
  import { untrack } from 'svelte';
  import { money, sumsOf } from '../../shared/format';
  import { language } from '../../shared/reader';
  import { resource } from '../../shared/resource.svelte';
  import Dialog from '../../shared/ui/Dialog.svelte';
  import type { Plan } from '../contract';
  import Cancellations from '../trips/Cancellations.svelte';
  import { replacing } from '../trips/changes';
  import Charger from '../trips/Charger.svelte';
  import Emergency from '../trips/Emergency.svelte';
  import type { ShownStop } from '../trips/model';
  import Offer from '../trips/Offer.svelte';
  import { spotOf } from '../trips/places';
  import Previewed from '../trips/Previewed.svelte';
  import { trips } from '../trips/store.svelte';
  import { preview } from '../trips/terms';
  import { t as tripText } from '../trips/trips.texts';
  import { itineraryOf, legsOf, type Allowance } from './itinerary';
  import { t } from './plan.texts';
  import type { Results } from './planner.svelte';

  interface Props {
    plan: Plan;
    results: Results;
    /** The stops of an earlier plan that this one replaces. */
    replaced: ShownStop[];
    close: () => void;
  }
  const { plan, results, replaced, close }: Props = $props();

  let allowance = $state<Allowance>('margin');
  let priority = $state<'EMERGENCY'>();
  const offered = resource(async () => {
    const asked = allowance;
    const legs = legsOf(plan.stops, results.journey.plan.vehicle.batteryWh, asked);
    return { asked, result: await untrack(() => preview(legs)) };
  });
  // The terms of the previous choice must not be shown or reserved while the new ones load.
  const result = $derived(offered.data?.asked === allowance ? offered.data.result : undefined);
  const terms = $derived(result && 'terms' in result ? result.terms : []);
  const maximum = $derived(sumsOf(terms.map((each) => each.priceCap)));
  const hasNoFees = $derived(terms.length > 0 && terms.every((each) => each.noShowFee.amount === 0));

  function act() {
    const { journey, places } = results;
    const legs = terms.map((each) => each.leg);
    const itinerary = itineraryOf(plan, places, journey.plan, legs, spotOf);
    if (replaced.length > 0) {
      const { target, releases } = replacing(replaced, replaced);
      trips.place('replace', { ...target, legs, journey, priority, itinerary: { ...itinerary, releases } });
    } else {
      trips.place('reserve', { legs, journey, priority, itinerary });
    }
    return Promise.resolve();
  }
</script>

<Dialog
  title={$t('review.title')}
  confirm={$t('reserve', { n: plan.stops.length })}
  ready={terms.length > 0}
  {act}
  {close}
>
  <dl>
    <div><dt>{$t('total.estimate')}</dt><dd>{money(plan.price, $language)}</dd></div>
    <div>
      <dt>{$t('total.max')}</dt>
      <dd>{maximum.map((each) => money(each, $language)).join(' + ') || '…'}</dd>
    </div>
  </dl>
  <p class="soft small">{$t('review.how')}</p>
  {#if hasNoFees}<p class="soft small">{$t('review.noFees')}</p>{/if}
  <label class="field">
    <span>{$t('allowance')}</span>
    <select bind:value={allowance}>
      <option value="margin">{$t('allowance.margin')}</option>
      <option value="battery">{$t('allowance.battery')}</option>
    </select>
    <small>{$tripText('limit.how')}</small>
  </label>
  <Previewed data={result} error={offered.error} />
  {#each terms as each, i (i)}
    <section>
      <div>
        <h3>{i + 1}. {spotOf(each.leg).name}</h3>
        <Charger evse={each.leg.evse} />
      </div>
      <Offer terms={each} estimate={plan.stops[i]?.price} hidesNoFee={hasNoFees} />
    </section>
  {/each}
  <Emergency bind:priority />
  <Cancellations stops={replaced} isReplaced />
</Dialog>

<style>
  dl {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 0.6rem;
    margin: 0;
    padding: 0.7rem 0.9rem;
    border-radius: var(--radius);
    background: var(--accent-wash);
  }

  dt {
    font-size: 0.88rem;
  }

  dd {
    margin: 0;
    font-size: 1.3rem;
    font-weight: 650;
  }

  section {
    display: grid;
    gap: 0.6rem;
    padding-top: 0.9rem;
    border-top: 1px solid var(--line);
  }
</style>

<script lang="ts">
  // The last step before a reservation: the estimate, the maximum and every fee.
  import { untrack } from 'svelte';
  import { money, sumsOf } from '../../shared/format';
  import { language } from '../../shared/reader';
  import { resource } from '../../shared/resource.svelte';
  import { go, link } from '../../shared/router';
  import Dialog from '../../shared/ui/Dialog.svelte';
  import type { Plan } from '../contract';
  import { driver } from '../driver.svelte';
  import Cancellations from '../trips/Cancellations.svelte';
  import { replacing } from '../trips/moves';
  import Charger from '../trips/Charger.svelte';
  import Emergency from '../trips/Emergency.svelte';
  import { amounts } from '../trips/format';
  import type { ShownStop } from '../trips/model';
  import Offer from '../trips/Offer.svelte';
  import { spotOf } from '../trips/places';
  import Previewed from '../trips/Previewed.svelte';
  import { trips } from '../trips/store.svelte';
  import { preview } from '../trips/terms';
  import { t as tripText } from '../trips/trips.texts';
  import Unreserved from '../trips/Unreserved.svelte';
  import { isReservable, itineraryOf, legsOf, totalsOf, type Allowance } from './itinerary';
  import { t } from './plan.texts';
  import { planner, type Results } from './planner.svelte';

  interface Props {
    plan: Plan;
    results: Results;
    /** The stops of an earlier plan that this one replaces. */
    replaced: ShownStop[];
    /** The trip of that plan. */
    ends: string | undefined;
    close: () => void;
  }
  const { plan, results, replaced, ends, close }: Props = $props();

  let allowance = $state<Allowance>('margin');
  let priority = $state<'EMERGENCY'>();
  const reservable = $derived(plan.stops.filter(isReservable));
  const offered = resource(async () => {
    const asked = allowance;
    const legs = legsOf(plan, results.journey.plan, asked);
    return { asked, result: legs.length > 0 ? await untrack(() => preview(legs)) : { terms: [] } };
  });
  // The terms of the previous choice must not be shown or reserved while the new ones load.
  const result = $derived(offered.data?.asked === allowance ? offered.data.result : undefined);
  const terms = $derived(result && 'terms' in result ? result.terms : []);
  const maximum = $derived(sumsOf(terms.map((each) => each.priceCap)));
  const hasNoFees = $derived(terms.length > 0 && terms.every((each) => each.noShowFee.amount === 0));

  function act() {
    const { journey, places } = results;
    const legs = terms.map((each) => each.leg);
    const nowMs = driver.now(Date.now());
    const itinerary = { ...itineraryOf(plan, places, journey.plan, legs, nowMs, spotOf), ends };
    if (legs.length === 0) {
      trips.cancel(replaced);
      go(link(['trips', trips.keep(itinerary)]));
      planner.show(null);
    } else if (replaced.length > 0) {
      const { target, releases } = replacing(replaced, replaced);
      trips.place('replace', { ...target, legs, journey, priority, itinerary: { ...itinerary, releases } });
    } else {
      trips.place('reserve', { legs, journey, priority, itinerary });
    }
    return Promise.resolve();
  }
</script>

<Dialog
  title={$t(reservable.length > 0 ? 'review.title' : 'review.unreserved')}
  confirm={reservable.length > 0 ? $t('reserve', { n: reservable.length }) : $t('save')}
  ready={terms.length === reservable.length}
  {act}
  {close}
>
  <dl>
    <div><dt>{$t('total.estimate')}</dt><dd>{$amounts(totalsOf(plan))}</dd></div>
    {#if reservable.length > 0}
      <div>
        <dt>{$t(reservable.length < plan.stops.length ? 'total.reserved' : 'total.max')}</dt>
        <dd>{$amounts(maximum) || '…'}</dd>
      </div>
    {/if}
  </dl>
  {#if reservable.length > 0}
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
  {:else}
    <p class="soft small">{$t('save.how')}</p>
  {/if}
  {#each plan.stops as stop, i (i)}
    {const offer = $derived(terms[reservable.indexOf(stop)])}
    <section>
      <div>
        <h3>{i + 1}. {spotOf(stop).name}</h3>
        <Charger evse={stop.evse} />
      </div>
      {#if offer}
        <Offer terms={offer} estimate={stop.price} hidesNoFee={hasNoFees} />
      {:else if !isReservable(stop)}
        <p><Unreserved />{$t('about', { price: money(stop.price, $language) })}</p>
      {/if}
    </section>
  {/each}
  {#if reservable.length > 0}<Emergency bind:priority />{/if}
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

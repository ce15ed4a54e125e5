<script lang="ts">
  import { onDestroy } from 'svelte';
  import { money, sumsOf, visible } from '../../shared/format';
  import { language, wallMs, when } from '../../shared/reader';
  import type { LegCosts, OtherStop, Reply } from '../contract';
  import { driver } from '../driver.svelte';
  import { t } from '../i18n/translate';
  import { openStops, tripOf, type KeptLeg, type KeptTrip } from '../trips';
  import Choice from './Choice.svelte';
  import StopChanges from './StopChanges.svelte';
  import type { Told } from './told';

  interface Props {
    trip: KeptTrip;
    stops: KeptLeg[];
  }
  const { trip, stops }: Props = $props();

  let costs = $state.raw<LegCosts[] | null>(null);
  let problem = $state.raw<Reply | null>(null);
  let done = $state.raw<Told | null>(null);
  let working = $state(false);

  const open = $derived(openStops(stops, driver.now($wallMs)));
  const trips = $derived([...new Set(open.map(tripOf))]);
  const costOf = (leg: KeptLeg) => costs?.find((each) => each.leg === leg.leg);

  /** What taking a stop back costs now, as the driver reads it. */
  function price(cost: LegCosts | undefined): string {
    if (!cost?.cancelNow) {
      return $t('trip.noPrice');
    }
    if (cost.cancelNow.amount === 0) {
      return cost.freeUntil
        ? $t('trip.free', { time: $when(cost.freeUntil, 'hour') })
        : $t('trip.free.now');
    }
    return $t('trip.fee', { price: money(cost.cancelNow, $language) });
  }

  /** Nothing is taken back before the driver knows what that costs. */
  const isPriced = $derived(open.every((leg) => costOf(leg)?.cancelNow !== undefined));
  const priceOfAll = $derived.by(() => {
    if (!isPriced) {
      return $t('trip.noPrice');
    }
    const each = open.flatMap((leg) => costOf(leg) ?? []);
    const fees = sumsOf(each.flatMap((cost) => cost.cancelNow ?? [])).filter((sum) => sum.amount > 0);
    return fees.length > 0
      ? fees.map((sum) => $t('trip.fee', { price: money(sum, $language) })).join(', ')
      : price(each[0]);
  });

  async function look(event: Event) {
    if ((event.currentTarget as HTMLDetailsElement).open) {
      [costs, problem, done] = [null, null, null];
      costs = await driver.costs(trips);
    }
  }

  let isGone = false;
  onDestroy(() => (isGone = true));

  async function act(doing: () => Promise<Reply | null>, told: Told) {
    [working, problem, done] = [true, null, null];
    // Kept, for with its last stop the trip takes this part of the page away.
    const before = trips;
    const reply = await doing();
    for (const each of before) {
      await driver.look(each);
    }
    if (isGone) {
      return;
    }
    // Another stop in its place is a trip of its own.
    costs = await driver.costs([...new Set([...before, ...trips])]);
    working = false;
    problem = reply?.ok === false ? reply : null;
    done = reply?.ok ? told : null;
  }

  const said = $derived(
    done
      ? $t(done.key, { time: done.until ? $when(done.until, 'hour') : '', place: done.place ?? '' })
      : '',
  );

  const cancelAll = async (): Promise<Reply> => {
    let last: Reply = { re: '', ok: true, code: 'OK' };
    for (const each of trips) {
      last = await driver.ask('cancel', { trip: each });
      if (!last.ok) {
        break;
      }
    }
    return last;
  };

  /** Charging points that were planned as another choice, while their time has not come. */
  const others = (stop: KeptLeg): OtherStop[] =>
    (trip.plan?.stops.find((each) => each.evse === stop.evse)?.others ?? []).filter(
      (each) => Date.parse(each.window.from) > driver.now($wallMs),
    );
</script>

<details class="card" ontoggle={(event) => void look(event)}>
  <summary>{$t('trip.change')}</summary>
  {#if problem}
    <p class="problem" role="alert">
      {$t('trip.refused', { why: visible(problem.why ?? problem.code) })}
    </p>
  {/if}
  <p role="status" class:done={done !== null}>
    {costs ? (working ? $t('trip.working') : said) : $t('trip.looking')}
  </p>
  {#if costs}
    {#if open.some((each) => each.state === 'CONFIRMED')}
      <Choice
        label={$t('trip.backAll')}
        hint={priceOfAll}
        yes={$t('trip.yes')}
        disabled={working || !isPriced}
        act={() => act(cancelAll, { key: 'trip.backDone' })}
      />
    {/if}
    {#each open as stop (stop.leg)}
      <StopChanges
        {stop}
        cost={costOf(stop)}
        others={others(stop)}
        alone={open.length === 1}
        {working}
        backPrice={price(costOf(stop))}
        {act}
      />
    {/each}
  {/if}
</details>

<style>
  summary {
    color: var(--accent);
    font-weight: 600;
    cursor: pointer;
  }

  .done {
    margin: 0.5rem 0;
    color: var(--accent);
    font-weight: 600;
  }
</style>

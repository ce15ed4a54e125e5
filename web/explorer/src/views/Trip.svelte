<script lang="ts">
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import { isRefused, reasonOf, type Leg, type Trip } from '../api';
  import { energy, money, visible } from '../../../shared/format';
  import { evseLabel } from '../../../shared/station';
  import { isAdHoc, replacedTrip } from '../adHoc';
  import { cdrStatus } from '../bill';
  import { keys } from '../lists';
  import { load } from '../load.svelte';
  import { readLocations } from '../locations';
  import Amount from '../parts/Amount.svelte';
  import State from '../parts/State.svelte';
  import Checked from '../parts/Checked.svelte';
  import Company from '../parts/Company.svelte';
  import Dispute from '../parts/Dispute.svelte';
  import Fault from '../parts/Fault.svelte';
  import Hash from '../parts/Hash.svelte';
  import LegTimeline from '../parts/LegTimeline.svelte';
  import Owed from '../parts/Owed.svelte';
  import Proven from '../parts/Proven.svelte';
  import Result from '../parts/Result.svelte';
  import Time from '../parts/Time.svelte';
  import TripMap from '../parts/TripMap.svelte';
  import TripState from '../parts/TripState.svelte';
  import TripSteps from '../parts/TripSteps.svelte';
  import Withheld from '../parts/Withheld.svelte';
  import { link } from '../../../shared/router';
  import { sentenceOf } from '../sentences/sentence';
  import { Telling } from '../sentences/telling';
  import { fitsRefusal, tripClaim } from '../stateClaims';
  import { withCity } from '../station';
  import { api, during, language, reader, t } from '../world';

  interface Props {
    id: string;
  }
  const { id }: Props = $props();

  const loaded = load(
    () => keys.trip(id),
    (signal) => api.trip(id, signal),
    { follow: true },
  );
  const stops = $derived(loaded.data?.legs.flatMap(({ location }) => location ?? []).join() ?? '');
  const locations = load(
    () => keys.sites([stops]),
    (signal) => readLocations(api, stops.split(','), signal),
  );

  const placeOf = (leg: Leg) => {
    const found = locations.data?.find((each) => each.id === leg.location);
    return found ? withCity(found.name, found.city) : leg.location;
  };

  const labelOf = ({ location, evse: id }: Leg) => evseLabel(locations.data
    ?.find((each) => each.id === location)?.evses.find((each) => each.id === id) ?? { id });

  // The trip's id is that of the transaction that asked for it, which has the exact reason in both
  // languages.
  const proposal = load(
    () => keys.transaction(id),
    (signal) => api.transaction(id, signal),
  );
  const why = $derived((reason: string) => {
    const outcome = proposal.data?.outcome;
    const exact = outcome && isRefused({ outcome }) ? reasonOf(outcome, $language) : null;
    return new Telling($reader).why(exact ?? reason);
  });

  const replaces = $derived(replacedTrip(proposal.data));
  const adHoc = $derived(
    loaded.data !== null && replaces === undefined && isAdHoc(loaded.data.legs, loaded.data.proposedAt));

  const owesPenalty = ({ state, fee }: Leg) => fee !== null || state === 'BROKEN' || state === 'UNUSED';

  /** Adds up the CDRs and no-show fees after credits, if they have one currency. */
  function charged(trip: Trip): string | null {
    const totals = trip.legs.flatMap(({ cdr, fee }) => [cdr, fee?.kind === 'NO_SHOW' ? fee : null])
      .flatMap((charge) => charge?.remaining ?? charge?.total ?? []);
    const currency = totals[0]?.currency;
    if (currency === undefined || totals.some((total) => total.currency !== currency)) {
      return null;
    }
    return money(
      { amount: totals.reduce((sum, total) => sum + total.amount, 0), currency },
      $language,
    );
  }
</script>

<div class="stack">
  <PageHeader title={$t(adHoc ? 'trip.adHoc' : 'trip.title')} />
  <Result from={loaded}>
    {#snippet children(trip)}
      {const total = $derived(charged(trip))}
      {#if proposal.data}<p class="lead">
          {sentenceOf(proposal.data, $reader)}
          <Checked transaction={proposal.data} agrees={fitsRefusal(trip, proposal.data)} />
        </p>{/if}
      {#if proposal.data?.effects.some(({ kind }) => kind === 'TripWaits')
        && ['HELD', 'CONFIRMED', 'COMPLETED', 'PARTIAL'].includes(trip.state)}
        <p class="lead">{$t('trip.served')}</p>
      {/if}
      <!-- A trip that the rules refused has never been in the state: its transaction is all. -->
      {#if trip.withheld}<Withheld amounts={trip.withheld.amounts} />
      {:else if !proposal.data || !isRefused(proposal.data)}
        <Proven
          what={$t('proven.trip')}
          claim={tripClaim(id)}
          shown={trip}
          read={() => api.trip(id)}
          again={loaded.again}
        />
      {/if}
      <div class="grid" style:--column="24rem">
        {#if !trip.withheld}<TripMap legs={trip.legs} locations={locations.data ?? []} />{/if}
        <div class="stack">
          <section class="card">
            <dl class="facts">
              <dt>{$t('trip.state')}</dt>
              <dd>
                <TripState {trip} />
                {#if trip.reason}<span class="bad reason">{why(trip.reason)}</span>{/if}
              </dd>
              {#if replaces}
                <dt>{$t('trip.replaces')}</dt>
                <dd><Hash value={replaces} what={$t('trip.title')} href={link(['trips', replaces])} /></dd>
              {/if}
              <dt>{$t('trip.home')}</dt>
              <dd><Company id={trip.home} /></dd>
              <dt>{$t('trip.proposed')}</dt>
              <dd><Time value={trip.proposedAt} /></dd>
              {#if trip.decideBy}<dt>{$t('trip.decideBy')}</dt>
                <dd><Time value={trip.decideBy} /></dd>{/if}
              <dt>{$t('transaction.id')}</dt>
              <dd><Hash value={trip.id} what={$t('transaction.id')} /></dd>
              {#if total}<dt>{$t('trip.total')}</dt>
                <dd>{total}</dd>{/if}
            </dl>
          </section>
          {#if !trip.withheld}
            <section class="card" aria-labelledby="timeline">
              <h2 id="timeline">{$t('trip.timeline')}</h2>
              <LegTimeline legs={trip.legs} />
            </section>
          {/if}
        </div>
      </div>

      <ol class="grid legs" style:--column="22rem">
        {#each trip.legs as leg (leg.number)}
          <li class="card">
            <div class="row spread">
              <h3>
                {$t(adHoc ? 'trip.session' : 'trip.leg', { number: leg.number })}{#if leg.location}{' '}<span class="soft"
                    >· <a href={link(['sites', leg.location])}>{visible(placeOf(leg) ?? '')}</a
                    ></span
                  >{/if}
              </h3>
              <!-- The ledger calls a leg that was replaced late unused, although the driver gave notice. -->
              <State state={leg.state === 'UNUSED' && leg.replacedBy ? 'REPLACED' : leg.state} />
            </div>
            {#if leg.state === 'BROKEN'}<Fault trip={id} {leg} />{/if}
            <dl class="facts">
              <dt>{$t('trip.evse')}</dt>
              <dd>{labelOf(leg)}</dd>
              {#if leg.movedFrom}
                <dt>{$t('trip.movedFrom')}</dt>
                <dd>{labelOf({ ...leg, evse: leg.movedFrom })}</dd>
              {/if}
              {#if leg.replacedBy}
                {const by = $derived(leg.replacedBy)}
                <dt>{$t('trip.replacedBy')}</dt>
                <dd><Hash value={by} what={$t('trip.title')} href={link(['trips', by])} /></dd>
              {/if}
              <dt>{$t('bill.payee')}</dt>
              <dd><Company id={leg.owner} linked /></dd>
              <dt>{$t('trip.window')}</dt>
              <dd>
                {$during(leg.window.from, leg.window.until)}
              </dd>
              <dt>{$t('trip.energy')}</dt>
              <dd>{leg.energyWh === null ? '—' : energy(leg.energyWh, $language)}</dd>
              <dt>{$t('trip.cap')}</dt>
              <dd><Amount value={leg.priceCap} /></dd>
              {#if leg.session}
                {const session = $derived(leg.session)}
                <dt>{$t('trip.session')}</dt>
                <dd class="row">
                  <State state={session.state} />
                  {#if session.startedAt && session.endedAt}<span
                      >{$during(session.startedAt, session.endedAt)}</span
                    >{:else if session.startedAt}<Time
                      value={session.startedAt}
                      form="minute"
                    />{/if}
                  {#if session.energyWh !== null}<span>{energy(session.energyWh, $language)}</span
                    >{/if}
                </dd>
              {/if}
              {#if leg.cdr}
                <dt>{$t('trip.cdr')}</dt>
                <dd class="row">
                  <a href={link(['bills', leg.cdr.id])}
                    ><strong><Owed charge={leg.cdr} /></strong></a
                  >
                  {#if leg.cdr.energyWh !== null}<span>{energy(leg.cdr.energyWh, $language)}</span
                    >{/if}
                  <State state={cdrStatus(leg.cdr)} />
                </dd>
              {/if}
              {#if leg.fee}
                <dt>{$t(leg.fee.kind === 'NO_SHOW' ? 'items.NO_SHOW' : 'items.PENALTY')}</dt>
                <dd><strong><Owed charge={leg.fee} /></strong></dd>
              {/if}
            </dl>
          </li>
        {/each}
      </ol>
      {#if !trip.withheld}{#key trip.id}<TripSteps {trip} />{/key}{/if}
      {#each trip.legs.filter(owesPenalty) as { number } (number)}
        <Dispute id="{id}/{number}" title={$t('dispute.ofLeg', { number })} />
      {/each}
    {/snippet}
  </Result>
</div>

<style>
  .lead {
    max-width: 48rem;
    font-size: 1.1rem;
    overflow-wrap: anywhere;
  }

  .reason {
    display: inline-block;
  }

  .reason::first-letter {
    text-transform: uppercase;
  }

  .legs {
    list-style: none;
    margin: 0;
    padding: 0;
  }

  h3 {
    font-size: 1rem;
    margin-bottom: 0.5rem;
  }

  h3 span {
    font-weight: 400;
  }
</style>

<script lang="ts">
  import { energy, money, sumsOf, visible } from '../../shared/format';
  import { during, language, wallMs } from '../../shared/reader';
  import { driver } from '../driver.svelte';
  import { stateKey, t } from '../i18n/translate';
  import { Limits } from '../limits';
  import { network } from '../network.svelte';
  import { readPlaces, type Place } from '../node';
  import Changes from '../parts/Changes.svelte';
  import Code from '../parts/Code.svelte';
  import TroubleCard from '../parts/TroubleCard.svelte';
  import { map, passed, sceneOf } from '../scene.svelte';
  import { isMissed, isOpen, nextStop, stopsOf, tripOf } from '../trips';

  interface Props {
    id: string;
  }
  const { id }: Props = $props();

  let places = $state.raw<ReadonlyMap<string, Place>>(new Map());
  const trip = $derived(driver.trips.find((each) => each.id === id));
  const stops = $derived(trip ? stopsOf(trip, driver.trips) : []);
  const now = $derived(driver.now($wallMs));
  const next = $derived(nextStop(stops, now));
  const paid = $derived(sumsOf(stops.flatMap((each) => each.price ?? [])));
  const troubled = $derived(
    driver.trips.find((each) => each.trouble && stops.some((leg) => tripOf(leg) === each.id)),
  );
  const drives = $derived(trip?.plan?.drives ?? []);

  $effect(() => {
    void readPlaces(drives.flatMap(passed)).then(
      (found) => (places = found),
      () => {},
    );
  });

  $effect(() => {
    const marked = stops.map(({ evse, location }) => {
      const site = location ?? network.siteOf(evse)?.id;
      return site === undefined ? {} : { location: site };
    });
    map.scene = sceneOf(drives, marked, places, network.sites);
  });

  // What flows is on the ledger; nobody else tells the driver.
  const charging = $derived(next?.state === 'CHARGING' ? tripOf(next) : undefined);
  $effect(() => {
    const of = charging;
    if (of === undefined) {
      return;
    }
    const timer = setInterval(() => void driver.look(of), Limits.chargeLookMs);
    return () => clearInterval(timer);
  });
</script>

<div class="stack">
  {#if !trip}
    <h1 tabindex="-1">{$t('trips.title')}</h1>
    <p>{$t('trip.missing')}</p>
  {:else}
    {#if troubled?.trouble}<TroubleCard trip={troubled} trouble={troubled.trouble} />{/if}
    {#if next}
      <section class="card next">
        <h2>{$t(next.state === 'CHARGING' ? 'trip.here' : 'trip.next')}</h2>
        <h1 tabindex="-1">{visible(network.nameOf(next.evse, next.location))}</h1>
        <p class="soft">
          {visible(network.siteOf(next.evse)?.address ?? '')}<br />{visible(
            network.ownerOf(next.evse),
          )} · <span class="mono">{visible(next.evse)}</span>
        </p>
        {#if next.state === 'CHARGING'}
          <p class="flow" role="status">
            <strong>{$t('trip.charged', { energy: energy(next.chargedWh ?? 0, $language) })}</strong>
            <span class="soft">{$t('trip.of', { energy: energy(next.energyWh, $language) })}</span>
          </p>
          <progress
            max={next.energyWh}
            value={next.chargedWh ?? 0}
            aria-label={$t('trip.here')}
          ></progress>
        {:else if next.state === 'CONFIRMED'}
          <Code code={next.plugCode} />
        {/if}
        <p>
          {$t('trip.window', { time: $during(next.window.from, next.window.until) })}
          {#if next.priceCap}<span class="soft"
              >· {$t('trip.capped', { price: money(next.priceCap, $language) })}</span
            >{/if}
        </p>
      </section>
    {:else}
      <h1 tabindex="-1">{$t('trip.over')}</h1>
    {/if}

    <ol class="rows">
      {#each stops as stop, i (stop.leg)}
        {@const missed = isMissed(stop, now)}
        <li class:ended={missed || !isOpen(stop)}>
          <span class="mark" aria-hidden="true">{i + 1}</span>
          <div>
            <p class="row spread">
              <strong>{visible(network.nameOf(stop.evse, stop.location))}</strong>
              <span>{$t(missed ? 'trip.missed' : stateKey(stop.state))}</span>
            </p>
            <p class="soft">{$during(stop.window.from, stop.window.until)}</p>
            {#if stop.price}
              <p>
                {$t('trip.paid', {
                  energy: energy(stop.chargedWh ?? 0, $language),
                  price: money(stop.price, $language),
                })}
                · <a href="/#/bills/{encodeURIComponent(stop.session ?? '')}">{$t('trip.receipt')}</a>
              </p>
            {/if}
            {#if stop.state === 'CONFIRMED' && !missed && stop !== next && stop.plugCode}
              <details>
                <summary>{$t('trip.code')}</summary>
                <Code code={stop.plugCode} />
              </details>
            {/if}
          </div>
        </li>
      {/each}
    </ol>
    <p class="soft">
      {#each paid as sum (sum.currency)}{$t('trip.total', { price: money(sum, $language) })} ·{' '}
      {/each}<a href="/#/trips/{trip.id}">{$t('trip.receipt')}</a>
    </p>
    {#if next}<Changes {trip} {stops} />{/if}
  {/if}
</div>

<style>
  .next {
    display: grid;
    gap: 0.6rem;
    border-color: var(--accent);
  }

  .flow {
    display: flex;
    align-items: baseline;
    gap: 0.5rem;
    font-size: 1.25rem;
  }

  progress {
    width: 100%;
    height: 10px;
    accent-color: var(--accent);
  }

  ol {
    list-style: none;
    margin: 0;
    padding: 0;
  }

  li {
    display: grid;
    grid-template-columns: 24px minmax(0, 1fr);
    gap: 0.8rem;
    padding: 0.7rem 0;
    border-bottom: 1px solid var(--faint);
  }

  .mark {
    display: grid;
    place-items: center;
    width: 24px;
    height: 24px;
    border-radius: 50%;
    background: var(--accent);
    color: var(--on-accent);
    font-size: 12px;
    font-weight: 650;
  }

  .ended .mark {
    background: var(--soft);
    color: var(--card);
  }

  .spread {
    flex-wrap: nowrap;
  }

  .spread > strong {
    overflow-wrap: anywhere;
  }

  summary {
    color: var(--accent);
    cursor: pointer;
    padding: 0.3rem 0;
  }
</style>

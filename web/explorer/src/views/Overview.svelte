<script lang="ts">
  import Activity from '@lucide/svelte/icons/activity';
  import MapPin from '@lucide/svelte/icons/map-pin';
  import PlugZap from '@lucide/svelte/icons/plug-zap';
  import Smartphone from '@lucide/svelte/icons/smartphone';
  import Tag from '@lucide/svelte/icons/tag';
  import Zap from '@lucide/svelte/icons/zap';
  import { energy, integer } from '../../../shared/format';
  import Stat from '../../../shared/ui/Stat.svelte';
  import { Limits } from '../limits';
  import { keys } from '../lists';
  import { load, readCompanies, readTariffs } from '../load.svelte';
  import { percent, totals, uptimeOf } from '../numbers';
  import CdrTable from '../parts/CdrTable.svelte';
  import CompanyTable from '../parts/CompanyTable.svelte';
  import LiveBlocks from '../parts/LiveBlocks.svelte';
  import Result from '../parts/Result.svelte';
  import SiteMap from '../parts/SiteMap.svelte';
  import TripRows from '../parts/TripRows.svelte';
  import { loadSiteMap } from '../siteMap.svelte';
  import { anySite, countStatuses, endsOf, lastEnd, sitesNow } from '../sites';
  import { energyPrices } from '../tariffs';
  import { api, language, ledgerMs, live, t } from '../world';

  // Otherwise the map's script is requested only after the locations have arrived.
  import('../../../shared/map/Map.svelte').catch(() => {});

  const days = 30;
  const slowly = { follow: true, restMs: Limits.overviewEveryMs };
  const map = loadSiteMap(keys.locations, () => anySite);
  const locations = map.loaded;
  const tariffs = load(() => keys.tariffs, readTariffs);
  /** A price range of only some tariffs would be wrong. */
  const allTariffs = $derived(tariffs.data?.next ? [] : tariffs.data?.items ?? []);
  const companies = load(() => keys.companies, readCompanies, slowly);
  const statistics = load(() => keys.statistics(days), (signal) => api.statistics(days, signal), {
    ...slowly, everyMs: Limits.overviewEveryMs,
  });
  const trips = load(
    () => keys.latestTrips, (signal) => api.trips({ limit: 4 }, signal), { follow: true });
  const cdrs = load(() => keys.latestCdrs, (signal) => api.cdrs({ limit: 5 }, signal), slowly);

  const network = $derived($live.network);
  const all = $derived(locations.data?.items ?? []);
  const whole = $derived(map.isLarge ? null : all);
  const evses = $derived(companies.data?.items.reduce((sum, each) => sum + each.evses, 0));
  const ends = $derived(endsOf(all));
  const changedMs = $derived(lastEnd(ends, $ledgerMs));
  const sites = $derived(sitesNow(all, anySite, changedMs));
  const points = $derived(countStatuses(all, changedMs));
  const sum = $derived(statistics.data && totals(statistics.data));
  const uptime = $derived(uptimeOf(statistics.data?.uptime ?? []));
</script>

<section class="hero">
  <h1 tabindex="-1">{$t('overview.title')}</h1>
  <p class="soft">
    {network ? $t('overview.lead', { n: network.n }) : $t('loading')}
  </p>
  <div class="actions">
    <a class="button primary" href="#/stations">
      <MapPin aria-hidden="true" />{$t('overview.find')}
    </a>
    {#if !$live.network?.follower}
      <a class="button" href="/drive"><Smartphone aria-hidden="true" />{$t('overview.drive')}</a>
    {/if}
  </div>
</section>

<section class="card stack" aria-labelledby="ledger">
  <div class="row spread">
    <div>
      <h2 id="ledger">{$t('ledger.newest')}</h2>
      <p class="soft small">{$t('overview.ledgerNote')}</p>
    </div>
    <a href="#/ledger">{$t('overview.explore')}</a>
  </div>
  <LiveBlocks count={4} />
</section>

<div class="grid" style:--column="9.5rem">
  {#if map.isLarge}
    <Stat
      icon={PlugZap}
      href="#/stations"
      label={$t('company.evses')}
      value={evses === undefined ? '—' : integer(evses, $language)}
      detail={$t('stations.count', { n: locations.data?.total ?? all.length })}
    />
  {:else}
    <Stat
      icon={PlugZap}
      href="#/stations"
      label={$t('overview.available')}
      value={points.unknown < points.all ? integer(points.available, $language) : '—'}
      detail={locations.data ? [
        $t('overview.ofPoints', { n: points.all }),
        ...points.unknown > 0
          ? [$t('overview.unknown', { n: integer(points.unknown, $language) })] : [],
      ].join(', ') : undefined}
    />
  {/if}
  <Stat
    icon={Zap}
    href="#/numbers"
    label={$t('numbers.energy')}
    value={sum ? energy(sum.energyWh, $language) : '—'}
    detail={sum ? $t('overview.sessions', { n: sum.sessions, days }) : undefined}
  />
  <Stat
    icon={Tag}
    href="#/prices"
    label={$t('price.perKwh')}
    value={energyPrices(whole, allTariffs, $language) || '—'}
    detail={$t('overview.fees')}
  />
  <Stat
    icon={Activity}
    href="#/numbers"
    label={$t('numbers.up')}
    value={uptime === null ? '—' : percent(uptime, $language)}
    detail={$t('overview.year')}
  />
</div>

<div class="grid" style:--column="24rem">
  <div class="map">
    <Result from={locations}>
      {#if sites.length > 0}
        <SiteMap {sites} rest={map.rest} moved={map.isLarge ? map.moved : undefined} />
      {:else}<p class="card soft">{$t('stations.empty')}</p>{/if}
    </Result>
  </div>
  <section class="card stack trips" aria-labelledby="trips">
    <div class="row spread">
      <h2 id="trips">{$t('overview.trips')}</h2>
      <a href="#/trips">{$t('list.all')}</a>
    </div>
    <Result from={trips}>
      {#snippet children({ items })}
        <TripRows trips={items} label={$t('overview.trips')} />
      {/snippet}
    </Result>
  </section>
</div>

<section class="card stack" aria-labelledby="companies">
  <div class="row spread">
    <h2 id="companies">{$t('nav.companies')}</h2>
    <a href="#/companies">{$t('list.all')}</a>
  </div>
  <Result from={companies}>
    {#snippet children({ items })}
      <CompanyTable
        companies={items}
        locations={whole}
        tariffs={allTariffs}
        statistics={statistics.data}
      />
    {/snippet}
  </Result>
</section>

<section class="card stack" aria-labelledby="sessions">
  <div class="row spread">
    <h2 id="sessions">{$t('overview.latest')}</h2>
    <a href="#/bills">{$t('list.all')}</a>
  </div>
  <Result from={cdrs}>
    {#snippet children({ items })}
      {#if items.length > 0}<CdrTable cdrs={items} label={$t('overview.latest')} />
      {:else}<p class="soft">{$t('cdrs.none')}</p>{/if}
    {/snippet}
  </Result>
</section>
<p class="soft small">{$t('overview.unverified')}</p>

<style>
  .hero {
    display: grid;
    gap: 0.7rem;
  }

  @media (min-width: 1000px) {
    .hero {
      grid-template-columns: minmax(0, 1fr) auto;
      gap: 0.4rem 2rem;
    }

    .hero .actions {
      grid-area: 1 / 2 / 3;
      align-self: center;
    }
  }

  h1 {
    font-size: clamp(1.5rem, 4vw, 1.9rem);
    letter-spacing: -0.025em;
  }

  .hero p {
    max-width: 52rem;
  }

  .trips {
    align-content: start;
  }

  .map {
    position: relative;
    min-height: 22rem;
  }

  .map > :global(div) {
    position: absolute;
    inset: 0;
  }
</style>

<script lang="ts">
  import Empty from '../../../shared/ui/Empty.svelte';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import { integer, power, visible } from '../../../shared/format';
  import Sign from '../../../shared/map/Sign.svelte';
  import { plugName, statusName } from '../../../shared/station';
  import { Limits } from '../limits';
  import { keys } from '../lists';
  import Result from '../parts/Result.svelte';
  import SiteFilter from '../parts/SiteFilter.svelte';
  import SiteMap from '../parts/SiteMap.svelte';
  import { link } from '../../../shared/router';
  import { loadSiteMap } from '../siteMap.svelte';
  import {
    byName, endsOf, lastEnd, signs, sitesNow, siteStates, type SiteNow, type Wish,
  } from '../sites';
  import { language, ledgerMs, nameOf, t } from '../world';

  interface Props {
    wish: Wish;
  }
  const { wish }: Props = $props();

  const map = loadSiteMap(keys.siteMap, () => wish);
  const loaded = $derived(map.loaded.data?.items ?? []);
  const all = $derived(map.rest ? loaded : byName(loaded, $language));
  const ends = $derived(endsOf(all));
  // Thousands of sites are not looked at each second.
  const changedMs = $derived(lastEnd(ends, $ledgerMs));
  const sites = $derived(sitesNow(all, wish, changedMs));
  const free = $derived(sites.filter((site) => site.state === 'AVAILABLE').length);
  const states = $derived(
    siteStates
      .map((state) => ({ state, n: sites.filter((site) => site.state === state).length }))
      .filter(({ n }) => n > 0),
  );
  let shown = $state<number>(Limits.sitesShown);

  const say = $derived(({ state, free, points }: SiteNow) =>
    state === 'AVAILABLE'
      ? $t('stations.points', { free, n: points })
      : statusName(state, $language));
</script>

<div class="stack">
  <PageHeader title={$t('stations.title')} />
  <SiteFilter {wish} sites={all} />
  <Result from={map.loaded}>
    {#if all.length === 0 && !map.isLarge && !map.isOutdated}
      <Empty title={$t('stations.empty')} />
    {:else if sites.length === 0 && !map.rest && !map.isOutdated}
      <Empty title={$t('stations.nothing')} />
    {:else}
      <div class="row spread">
        <p class="lead">
          {#if map.rest}
            {$t('stations.nearest', {
              n: loaded.length + map.rest.count, shown: integer(sites.length, $language),
            })}
          {:else}
            {$t(free > 0 ? 'stations.some' : 'stations.count', {
              free: integer(free, $language), n: sites.length,
            })}
          {/if}
        </p>
        <ul class="legend">
          {#each states as { state, n } (state)}
            <li><Sign {...signs[state]} />{statusName(state, $language)}
              <b>{integer(n, $language)}</b></li
            >
          {/each}
        </ul>
      </div>
      <div class="both">
        <div class="map">
          <SiteMap {sites} rest={map.rest} moved={map.isLarge ? map.moved : undefined} />
        </div>
        <section class="card" aria-labelledby="sites">
          <h2 id="sites">{$t('stations.list')}</h2>
          <ul class="rows">
            {#each sites.slice(0, shown) as site (site.id)}
              <li>
                <Sign {...signs[site.state]} />
                <div class="row spread name">
                  <span
                    ><a href={link(['sites', site.id])}>{visible(site.name)}</a>
                    {#if !site.name.includes(site.city)}<span class="soft"
                        >{visible(site.city)}</span
                      >{/if}</span
                  >
                  <span class={signs[site.state].tone}>{say(site)}</span>
                </div>
                <div class="row spread soft small">
                  <span>{$nameOf(site.company)}</span>
                  <span>
                    {site.plugs.map((plug) => visible(plugName(plug, $language))).join(', ')}
                    {site.powerW > 0 ? `· ${power(site.powerW, $language)}` : ''}
                  </span>
                </div>
              </li>
            {/each}
          </ul>
          {#if sites.length > shown}
            <button
              type="button"
              class="button"
              onclick={() => (shown += Limits.sitesShown)}
              >{$t('stations.more', {
                n: Math.min(Limits.sitesShown, sites.length - shown),
              })}</button
            >
          {/if}
        </section>
      </div>
    {/if}
  </Result>
</div>

<style>
  .lead {
    font-size: 1.1rem;
  }

  .legend {
    display: flex;
    flex-wrap: wrap;
    gap: 0.2rem 1rem;
    margin: 0;
    padding: 0;
    list-style: none;
  }

  .legend li {
    display: flex;
    align-items: center;
    gap: 0.3rem;
  }

  .both {
    display: grid;
    grid-template-columns: minmax(0, 1.25fr) minmax(0, 1fr);
    align-items: start;
    gap: 1rem;
  }

  .map {
    position: sticky;
    top: 1rem;
    height: min(38rem, calc(100vh - 2rem));
  }

  section.card > h2 {
    margin-bottom: 0.7rem;
  }

  .rows li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 0 0.6rem;
  }

  .rows li > div {
    grid-column: 2;
    row-gap: 0;
  }

  .rows li > .name {
    flex-wrap: nowrap;
  }

  .name > :last-child {
    white-space: nowrap;
  }

  .accent {
    color: var(--accent);
    font-weight: 600;
  }

  .bad {
    font-weight: 600;
  }

  .wait {
    color: var(--wait);
  }

  .button {
    margin-top: 0.8rem;
  }

  @media (max-width: 860px) {
    .both {
      grid-template-columns: minmax(0, 1fr);
    }

    .map {
      position: static;
      height: clamp(240px, 45vh, 420px);
    }
  }
</style>

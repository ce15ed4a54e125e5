<script lang="ts">
  import Navigation from '@lucide/svelte/icons/navigation';
  import { power, visible } from '../../../shared/format';
  import { navigateUrl } from '../../../shared/map/geo';
  import { evseLabel, keepsName, plugName, statusName, statusTone } from '../../../shared/station';
  import Badge from '../../../shared/ui/Badge.svelte';
  import Empty from '../../../shared/ui/Empty.svelte';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import { Limits } from '../limits';
  import { keys } from '../lists';
  import { isNetworkLarge, load, readTariffs } from '../load.svelte';
  import { readLocations } from '../locations';
  import Company from '../parts/Company.svelte';
  import Hours from '../parts/Hours.svelte';
  import PriceList from '../parts/PriceList.svelte';
  import Proven from '../parts/Proven.svelte';
  import Result from '../parts/Result.svelte';
  import SiteMap from '../parts/SiteMap.svelte';
  import { anySite, endsOf, lastEnd, positionOf, sitesNow } from '../sites';
  import { pricesClaim, pricesOf } from '../stateClaims';
  import { shownBy, withCity } from '../station';
  import { api, language, ledgerMs, locked, t } from '../world';

  interface Props {
    id: string;
  }
  const { id }: Props = $props();

  const locations = load(
    () => keys.sites([id]),
    (signal) => readLocations(api, [id], signal),
    { follow: true, everyMs: Limits.beatMs, restMs: Limits.sitesEveryMs },
  );
  const site = $derived(locations.data?.find((each) => each.id === id));
  const points = $derived(
    site?.evses.map((evse) => ({ ...evse, shown: shownBy(evse, $ledgerMs) })) ?? [],
  );
  const at = $derived(site && positionOf(site));
  const changedMs = $derived(lastEnd(endsOf(site ? [site] : []), $ledgerMs));
  const mapped = $derived(sitesNow(site && at ? [site] : [], anySite, changedMs));
  /** The tariffs, each with its connectors and the power of the slowest one. */
  const prices = $derived.by(() => {
    const all = points.flatMap((each) => each.connectors);
    return [...new Set(all.map(({ tariff }) => tariff))].map((tariff) => {
      const own = all.filter((each) => each.tariff === tariff);
      return {
        tariff,
        plugs: [...new Set(own.map(({ standard }) => visible(plugName(standard, $language))))],
        powerW: Math.min(...own.map(({ maxPowerW }) => maxPowerW ?? 0)),
      };
    });
  });

  const usedIds = $derived(prices.map(({ tariff }) => tariff).join());
  /** A large network has too many tariffs to load, so the page asks for its own. */
  let askedIds = $state('');
  $effect(() => {
    const ids = usedIds;
    void isNetworkLarge().then((isLarge) => (askedIds = isLarge ? ids : ''), () => undefined);
  });
  const tariffs = load(
    () => (askedIds ? `${keys.tariffs} ${askedIds}` : keys.tariffs),
    (signal) => (askedIds ? api.tariffs(signal, { id: askedIds }) : readTariffs(signal)),
  );

  async function readPrices() {
    const query = askedIds ? { id: askedIds } : {};
    const [sites, lists] = await Promise.all([api.locationsOf([id]), api.tariffs(undefined, query)]);
    return pricesOf(sites.find((each) => each.id === id), lists.items);
  }
</script>

<PageHeader
  title={visible(site?.name ?? id)}
  subtitle={site && visible(withCity(site.address ?? '', site.city))}
>
  {#if site && at}
    <a class="button primary" href={navigateUrl(at, site.name)} target="_blank" rel="noreferrer">
      <Navigation aria-hidden="true" />{$t('site.navigate')}
    </a>
  {/if}
</PageHeader>
<Result from={locations}>
  {#if site}
    <p>{$t('site.company')} <Company id={site.company} linked /></p>
    <div class="grid" style:--column="24rem">
      <div class="stack">
        <section class="card" aria-labelledby="points">
          <h2 id="points">{$t('site.points')}</h2>
          <ul class="rows">
            {#each points as point (point.id)}
              {const { status, why } = $derived(point.shown)}
              <li>
                <div class="row spread">
                  <strong>{evseLabel(point)}</strong>
                  <Badge tone={statusTone(status)} text={statusName(status, $language)} />
                </div>
                {#each point.connectors as { standard, maxPowerW }, i (i)}
                  {const plug = $derived(visible(plugName(standard, $language)))}
                  <p>
                    {maxPowerW === null
                      ? plug
                      : $t('site.upTo', { plug, power: power(maxPowerW, $language) })}
                  </p>
                {/each}
                <p class="soft small">{keepsName(point.keeps, $language)}</p>
                {#if why}<p class="soft small">{$t(why)}</p>{/if}
              </li>
            {/each}
          </ul>
        </section>
        {#if mapped.length > 0}<div class="map"><SiteMap sites={mapped} /></div>{/if}
        {#if !$locked}
          <section class="card" aria-labelledby="hours">
            <h2 id="hours">{$t('site.hours')}</h2>
            <Hours site={id} zone={site.timeZone} />
          </section>
        {/if}
      </div>
      <section class="card stack" aria-labelledby="prices">
        <h2 id="prices">{$t('price.title')}</h2>
        {#each prices as price (price.tariff)}
          {const tariff = $derived(tariffs.data?.items.find((each) => each.id === price.tariff))}
          {#if prices.length > 1}<h3>{price.plugs.join(', ')}</h3>{/if}
          {#if tariff}<PriceList {tariff} powerW={price.powerW} />
          {:else}<p class="soft">{$t(tariffs.loading ? 'loading' : 'site.noPrices')}</p>{/if}
        {/each}
        {#if tariffs.data && prices.length > 0 && !$locked}
          <Proven
            what={$t('proven.prices')}
            claim={pricesClaim(id)}
            shown={pricesOf(site, tariffs.data.items)}
            read={readPrices}
            again={tariffs.again}
          />
        {/if}
      </section>
    </div>
  {:else}
    <Empty title={$t('problem.404')} />
  {/if}
</Result>

<style>
  .grid {
    align-items: start;
  }

  .map {
    height: 16rem;
  }

  #prices {
    margin: 0;
  }
</style>

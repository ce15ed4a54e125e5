<script lang="ts">
  import { power, visible } from '../../../shared/format';
  import { plugName, statusName } from '../../../shared/station';
  import { keys } from '../lists';
  import { load } from '../load.svelte';
  import Badge from '../parts/Badge.svelte';
  import Company from '../parts/Company.svelte';
  import Hours from '../parts/Hours.svelte';
  import PriceList from '../parts/PriceList.svelte';
  import Proven from '../parts/Proven.svelte';
  import Shell from '../parts/Shell.svelte';
  import { pricesClaim, pricesOf } from '../stateClaims';
  import { shownBy, withCity } from '../station';
  import { api, language, ledgerMs, t, when } from '../world';

  interface Props {
    id: string;
  }
  const { id }: Props = $props();

  const locations = load(
    () => keys.locations,
    (signal) => api.locations(signal),
    { follow: true },
  );
  const tariffs = load(
    () => keys.tariffs,
    (signal) => api.tariffs(signal),
  );
  const site = $derived(locations.data?.items.find((each) => each.id === id));
  const points = $derived(
    site?.evses.map((evse) => ({ ...evse, shown: shownBy(evse, $ledgerMs) })) ?? [],
  );
  const free = $derived(points.filter(({ shown }) => shown.status === 'AVAILABLE').length);
  /** Price lists, each with the plugs that have it. */
  const prices = $derived.by(() => {
    const all = points.flatMap((each) => each.connectors);
    return [...new Set(all.map(({ tariff }) => tariff))].map((tariff) => {
      const plugs = all.filter((each) => each.tariff === tariff).map((each) => each.standard);
      return { tariff, plugs: [...new Set(plugs)].map((plug) => visible(plugName(plug))) };
    });
  });

  async function readPrices() {
    const [sites, lists] = await Promise.all([api.locations(), api.tariffs()]);
    return pricesOf(sites.items.find((each) => each.id === id), lists.items);
  }
</script>

<div class="stack">
  <h1 tabindex="-1">{visible(site?.name ?? id)}</h1>
  <Shell from={locations}>
    {#if site}
      <p class="lead">{$t('site.free', { free, all: points.length })}</p>
      <section class="card">
        <dl class="facts">
          <dt>{$t('site.address')}</dt>
          <dd>{visible(withCity(site.address ?? '', site.city))}</dd>
          <dt>{$t('site.company')}</dt>
          <dd><Company id={site.company} named /></dd>
        </dl>
      </section>

      <section class="card" aria-labelledby="points">
        <h2 id="points">{$t('site.points')}</h2>
        <ul class="rows">
          {#each points as { id: evse, connectors, shown } (evse)}
            <li>
              <div class="row">
                <Badge state={shown.status} text={statusName(shown.status, $language)} />
                {#each connectors as connector, i (i)}
                  <span
                    >{connector.maxPowerW === null
                      ? visible(plugName(connector.standard))
                      : $t('site.upTo', {
                          plug: visible(plugName(connector.standard)),
                          power: power(connector.maxPowerW, $language),
                        })}</span
                  >
                {/each}
              </div>
              <p class="soft small">
                {#if shown.why}{$t(shown.why)}{/if}
                {#if shown.until}{$t('site.until', { time: $when(shown.until, 'minute') })}{/if}
              </p>
              <p class="soft small mono">{visible(evse)}</p>
            </li>
          {/each}
        </ul>
      </section>

      <section class="card" aria-labelledby="prices">
        <h2 id="prices">{$t('price.title')}</h2>
        {#each prices as price (price.tariff)}
          {@const tariff = tariffs.data?.items.find((each) => each.id === price.tariff)}
          {#if prices.length > 1}<h3>{price.plugs.join(', ')}</h3>{/if}
          {#if tariff}<PriceList {tariff} />
          {:else}<p class="soft">{$t(tariffs.loading ? 'loading' : 'site.noPrices')}</p>{/if}
        {/each}
        {#if tariffs.data && prices.length > 0}
          <div class="proven">
            <Proven
              what={$t('proven.prices')}
              claim={pricesClaim(id)}
              shown={pricesOf(site, tariffs.data.items)}
              read={readPrices}
              again={tariffs.again}
            />
          </div>
        {/if}
      </section>

      <section class="card" aria-labelledby="hours">
        <h2 id="hours">{$t('site.hours')}</h2>
        <Hours site={id} zone={site.timeZone} />
      </section>
    {:else}
      <p>{$t('problem.notFound')}</p>
    {/if}
  </Shell>
</div>

<style>
  .lead {
    font-size: 1.1rem;
  }

  .proven {
    margin-top: 0.7rem;
  }

  h3 {
    font-size: 1rem;
  }

  h3:not(:first-of-type) {
    margin-top: 1.2rem;
  }
</style>

<script lang="ts">
  import { visible } from '../../../shared/format';
  import { energyPrice, priceSummary, type EnergyPrice, type Tariff } from '../../../shared/prices';
  import { link } from '../../../shared/router';
  import type { Column } from '../../../shared/table';
  import Empty from '../../../shared/ui/Empty.svelte';
  import Prices from '../../../shared/ui/Prices.svelte';
  import Table from '../../../shared/ui/Table.svelte';
  import type { Location } from '../api';
  import { keys } from '../lists';
  import { Limits } from '../limits';
  import { isNetworkLarge, load, readTariffs } from '../load.svelte';
  import { localName } from '../names';
  import Company from '../parts/Company.svelte';
  import Result from '../parts/Result.svelte';
  import { described, tariffsInUse } from '../tariffs';
  import { api, language, nameOf, t } from '../world';

  interface Row {
    id: string;
    company: string;
    sites: Location[];
    tariff: Tariff;
    price: EnergyPrice;
  }

  const sitesNamed = 2;

  const loaded = load<Row[]>(() => keys.prices, async (signal) => {
    const [locations, tariffs] = await Promise.all([
      isNetworkLarge().then((isLarge) => (isLarge ? null : api.locations({}, signal))),
      readTariffs(signal),
    ]);
    return tariffsInUse(locations?.items ?? null, tariffs.items).map(({ tariff, sites }) => ({
      id: tariff.id, company: tariff.id.split('/')[0] ?? '', sites, tariff: described(tariff),
      price: energyPrice(described(tariff)),
    }));
  });

  const columns = $derived<Column<Row>[]>([
    { key: 'company', label: $t('filter.company'), sortBy: (row) => $nameOf(row.company) },
    { key: 'tariff', label: $t('price.tariff'), sortBy: (row) => localName(row.id) },
    // A large network's locations are not loaded.
    ...loaded.data?.some(({ sites }) => sites.length > 0)
      ? [{ key: 'sites', label: $t('company.locations'), sortBy: (row: Row) => row.sites.length }]
      : [],
    {
      key: 'price',
      label: $t('price.perKwh'),
      // A tariff that bills only time is not the cheapest per kWh.
      sortBy: ({ price }: Row) => (price.high === 0 && price.hasFees ? Number.MAX_VALUE : price.low),
    },
  ]);
  const idOf = (row: Row) => row.id;
  const searchText = $derived(({ company, id, sites }: Row) =>
    [$nameOf(company), id, ...sites.flatMap(({ name, city }) => [name, city])].join(' '));
</script>

<p class="soft">{$t('price.lead')}</p>
<Result from={loaded}>
  {#snippet children(rows)}
    {#if rows.length === 0}<Empty title={$t('price.none')} />
    {:else}
      {#if rows.length === Limits.tariffsMax}<p class="soft">{$t('price.first', { n: rows.length })}</p>{/if}
      <Table label={$t('nav.prices')} {rows} {columns} {searchText} {idOf} sort="price">
        {#snippet cell(row, key)}
          {#if key === 'company'}<Company id={row.company} linked />
          {:else if key === 'tariff'}{visible(localName(row.id))}
          {:else if key === 'sites'}
            {#each row.sites.slice(0, sitesNamed) as site (site.id)}
              <a href={link(['sites', site.id])}>{visible(site.name)}</a>
            {/each}
            {#if row.sites.length > sitesNamed}
              <span class="soft">{$t('price.more', { n: row.sites.length - sitesNamed })}</span>
            {/if}
          {:else}
            <details>
              <summary title={$t('price.details')}>{priceSummary([row.price], $language)}</summary>
              <Prices tariff={row.tariff} />
            </details>
          {/if}
        {/snippet}
      </Table>
    {/if}
  {/snippet}
</Result>

<style>
  a {
    display: block;
    min-height: 24px;
  }

  summary {
    font-weight: 600;
    cursor: pointer;
  }

  @media (max-width: 860px) {
    :global(td):has(> details, > a) {
      grid-column: 1 / -1;
    }
  }

  @media (min-width: 861px) {
    details {
      width: 22rem;
    }
  }
</style>

<script lang="ts">
  // Compares the companies by size, price and reliability.
  import { energy, integer, share } from '../../../shared/format';
  import type { Company as Member, Location, Statistics, Tariff } from '../api';
  import { of, percent, uptimeOf, uptimeTarget } from '../numbers';
  import { energyPrices } from '../tariffs';
  import { language, t } from '../world';
  import Company from './Company.svelte';
  import Meter from './Meter.svelte';

  interface Props {
    companies: readonly Member[];
    /** Null if the network is too large to load. */
    locations: readonly Location[] | null;
    tariffs: readonly Tariff[];
    statistics: Statistics | null;
  }
  const { companies, locations, tariffs, statistics }: Props = $props();

  const rows = $derived(companies.filter(({ member }) => member).map((company) => {
    const { served = 0, broken = 0 } = company.conduct ?? {};
    const own = locations?.filter((each) => each.company === company.id) ?? null;
    return {
      company,
      price: energyPrices(own, tariffs.filter(({ id }) => id.startsWith(`${company.id}/`)), $language),
      energyWh: statistics
        && of(statistics.days, (each) => (each.company === company.id ? each.energyWh : 0)),
      uptime: uptimeOf(statistics?.uptime.filter((each) => each.company === company.id) ?? []),
      honored: served + broken > 0 ? share(served, served + broken, $language) : '—',
    };
  }));
</script>

<table class="folds" aria-label={$t('nav.companies')}>
  <thead>
    <tr>
      <th scope="col">{$t('filter.company')}</th>
      <th scope="col" class="number">{$t('company.evses')}</th>
      <th scope="col" class="number">{$t('price.perKwh')}</th>
      <th scope="col" class="number">{$t('numbers.energy')}</th>
      <th scope="col" class="number">{$t('company.kept')}</th>
      <th scope="col">{$t('numbers.up')}</th>
    </tr>
  </thead>
  <tbody>
    {#each rows as { company, price, energyWh, uptime, honored } (company.id)}
      <tr>
        <td data-name={$t('filter.company')}><Company id={company.id} linked /></td>
        <td data-name={$t('company.evses')} class="number">{integer(company.evses, $language)}</td>
        <td data-name={$t('price.perKwh')} class="number price">{price || '—'}</td>
        <td data-name={$t('numbers.energy')} class="number">
          {energyWh === null ? '—' : energy(energyWh, $language)}
        </td>
        <td data-name={$t('company.kept')} class="number">{honored}</td>
        <td data-name={$t('numbers.up')}>
          {#if uptime === null}—{:else}
            <span>{percent(uptime, $language)}<Meter share={uptime} aim={uptimeTarget} /></span>
          {/if}
        </td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
  span {
    display: grid;
    grid-template-columns: 3.8rem minmax(0, 1fr);
    align-items: center;
  }

  .price {
    white-space: normal;
  }
</style>

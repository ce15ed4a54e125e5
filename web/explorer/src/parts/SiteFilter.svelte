<script lang="ts">
  import { go, parseAddress } from '../../../shared/router';
  import { visible } from '../../../shared/format';
  import { plugName } from '../../../shared/station';
  import type { Location } from '../api';
  import { Limits } from '../limits';
  import { keys } from '../lists';
  import { load } from '../load.svelte';
  import { linkToStations, routeOf } from '../route';
  import { anySite, plugsOf, type Wish } from '../sites';
  import { api, language, nameOf, t } from '../world';

  interface Props {
    wish: Wish;
    sites: readonly Location[];
  }
  const { wish, sites }: Props = $props();

  const powers = [22, 50, 100, 150, 300];
  // The locations may be only those that pass the filters, so they do not name every company.
  const members = load(() => keys.companies, (signal) => api.companies(signal));
  const optionsOf = (values: string[]) => [...new Set(values)].filter((each) => each !== '');
  const companies = $derived(optionsOf([
    ...members.data?.items.flatMap(({ id, locations }) => (locations > 0 ? [id] : [])) ?? [], wish.company,
  ]).sort());
  const plugs = $derived(optionsOf([...plugsOf(sites), wish.plug]));

  // The filters are in the address, so that the map can be shared.
  function narrow(change: Partial<Wish>): void {
    // Just after a click on a link, the address is newer than `wish`.
    const route = routeOf(parseAddress(location.hash));
    if (route.view === 'stations') {
      go(linkToStations({ ...route.wish, ...change }), { replace: true });
    }
  }
</script>

<form class="fields" aria-label={$t('filter.label')} onsubmit={(event) => event.preventDefault()}>
  <label class="field wide">
    <span>{$t('stations.place')}</span>
    <input
      type="search"
      value={wish.text}
      maxlength={Limits.searchTextMax}
      spellcheck="false"
      oninput={(event) => narrow({ text: event.currentTarget.value })}
    />
  </label>
  <label class="field">
    <span>{$t('filter.company')}</span>
    <select value={wish.company} onchange={(event) => narrow({ company: event.currentTarget.value })}>
      <option value="">{$t('filter.any')}</option>
      {#each companies as id (id)}<option value={id}>{$nameOf(id)}</option>{/each}
    </select>
  </label>
  <label class="field">
    <span>{$t('stations.plug')}</span>
    <select value={wish.plug} onchange={(event) => narrow({ plug: event.currentTarget.value })}>
      <option value="">{$t('filter.anyType')}</option>
      {#each plugs as plug (plug)}
        <option value={plug}>{visible(plugName(plug, $language))}</option>
      {/each}
    </select>
  </label>
  <label class="field">
    <span>{$t('stations.power')}</span>
    <select value={wish.kw} onchange={(event) => narrow({ kw: Number(event.currentTarget.value) })}>
      <option value={0}>{$t('filter.any')}</option>
      {#each powers as kw (kw)}<option value={kw}>{$t('stations.kw', { kw })}</option>{/each}
    </select>
  </label>
  <label class="free">
    <input
      type="checkbox"
      checked={wish.free}
      onchange={(event) => narrow({ free: event.currentTarget.checked })}
    />
    {$t('stations.freeNow')}
  </label>
  {#if linkToStations(wish) !== linkToStations(anySite)}
    <a class="button" href={linkToStations(anySite)}>{$t('filter.clear')}</a>
  {/if}
</form>

<style>
  .field {
    flex: 1 1 9rem;
  }

  .wide {
    flex: 2 1 16rem;
  }

  .field > :last-child {
    width: 100%;
  }

  .free {
    display: flex;
    align-items: center;
    gap: 0.4rem;
    min-height: 36px;
  }

  [type='checkbox'] {
    width: 18px;
    height: 18px;
    margin: 0;
  }
</style>

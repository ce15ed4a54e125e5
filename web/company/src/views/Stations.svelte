<script lang="ts">
  import { visible } from '../../../shared/format';
  import Map from '../../../shared/map/Map.svelte';
  import type { Facts } from '../answers';
  import Action from '../parts/Action.svelte';
  import { sitesOf, type Site as SiteFacts } from '../sites';
  import { control, inDays, ledgerMs, t } from '../world';
  import Site from './Site.svelte';

  interface Props { facts: Facts; chosen: string | undefined }
  const { facts, chosen }: Props = $props();

  /** An offer lasts 30 days at the most, by the clock of a block that comes later. */
  const offerDays = 29;

  const sites = $derived(sitesOf(facts, $ledgerMs));
  const site = $derived(sites.find((each) => each.location.location === chosen));
  const offered = $derived(
    sites.flatMap((each) => each.plugs).filter((plug) => plug.offeredUntil !== null),
  );
  const toneOf = ({ fault }: SiteFacts) =>
    fault === null ? 'accent' : fault === 'unoffered' ? 'faint' : fault === 'broken' || fault === 'offline' || fault === 'missing'
      ? 'bad' : 'wait';
  const free = (site: SiteFacts) =>
    site.plugs.filter((plug) => plug.status === 'AVAILABLE').length;
  const freeOf = $derived((site: SiteFacts) =>
    $t('stations.freeOf', { n: free(site), all: site.plugs.length }));
  const points = $derived(sites.map((each) => ({
    id: each.location.location,
    at: {
      latitude: each.location.latitudeE6 / 1e6, longitude: each.location.longitudeE6 / 1e6,
    },
    name: `${each.location.name}: ${freeOf(each)}`,
    mark: String(free(each)),
    tone: toneOf(each),
  } as const)));
  const addressOf = (id: string) => `#/stations/${encodeURIComponent(id)}`;

  async function renew() {
    const validUntil = inDays(offerDays);
    for (const plug of offered) {
      await control.submit(
        'SetEvseAvailability', { evse: plug.evse.evse, availability: 'AVAILABLE', validUntil });
    }
  }
</script>

{#if site}
  <Site {site} {offerDays} />
{:else}
  <h1 tabindex="-1">{$t('nav.stations')}</h1>
  {#if sites.length === 0}
    <p class="card">{$t('stations.none')}</p>
  {:else}
    <div class="map">
      <Map {points} label={$t('stations.map')} choose={(id) => (location.hash = addressOf(id))} />
    </div>
    <section class="card">
      <table class="folds">
        <thead>
          <tr>
            <th>{$t('stations.site')}</th>
            <th>{$t('stations.plugs')}</th>
            <th>{$t('stations.state')}</th>
          </tr>
        </thead>
        <tbody>
          {#each sites as each (each.location.location)}
            <tr>
              <td data-name={$t('stations.site')}>
                <a href={addressOf(each.location.location)}>{visible(each.location.name)}</a>
                {#if !each.location.name.includes(each.location.city)}
                  <span class="soft">{visible(each.location.city)}</span>
                {/if}
              </td>
              <td data-name={$t('stations.plugs')}
                >{freeOf(each)}</td
              >
              <td data-name={$t('stations.state')} class={toneOf(each)}
                >{each.fault === null ? $t('fault.none') : $t(`fault.${each.fault}`)}</td
              >
            </tr>
          {/each}
        </tbody>
      </table>
      {#if offered.length > 0}
        <div class="deeds">
          <Action
            label={$t('offer.renew')}
            meaning={$t('offer.renewMeans', { n: offered.length, days: offerDays })}
            needs="operate"
            act={renew}
          />
        </div>
      {/if}
    </section>
  {/if}
{/if}

<style>
  .map {
    height: clamp(220px, 42vh, 400px);
    border: 1px solid var(--line);
    border-radius: 8px;
    overflow: hidden;
  }

  td.bad {
    font-weight: 600;
  }

  td.wait {
    color: var(--wait);
  }
</style>

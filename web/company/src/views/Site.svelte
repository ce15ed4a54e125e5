<script lang="ts">
  import { power, visible } from '../../../shared/format';
  import { plugName } from '../../../shared/station';
  import Action from '../parts/Action.svelte';
  import Status from '../parts/Status.svelte';
  import When from '../parts/When.svelte';
  import type { Plug, Site } from '../sites';
  import { control, inDays, language, may, t } from '../world';

  interface Props { site: Site; offerDays: number }
  const { site, offerDays }: Props = $props();

  const sockets = $derived((plug: Plug) => plug.evse.connectors
    .map((each) => `${visible(plugName(each.standard))} ${power(each.maxPowerW, $language)}`)
    .join(', '));

  const place = $derived(site.location.address.includes(site.location.city)
    ? site.location.address : `${site.location.address} · ${site.location.city}`);

  const offer = (plug: Plug, availability: string) => control.submit(
    'SetEvseAvailability',
    { evse: plug.evse.evse, availability, validUntil: inDays(offerDays) },
  );
</script>

<p><a href="#/stations">← {$t('nav.stations')}</a></p>
<h1 tabindex="-1">{visible(site.location.name)}</h1>
<p class="soft">{visible(place)}</p>

<div class="plugs">
  {#each site.plugs as plug (plug.evse.evse)}
    <section class="card">
      <div class="row spread">
        <h2 class="name">{visible(plug.evse.evse.split('/')[1] ?? plug.evse.evse)}</h2>
        <Status status={plug.status} />
      </div>
      {#if plug.fault !== null}<p class="note">{$t(`advice.${plug.fault}`)}</p>{/if}
      <dl class="facts">
        <dt>{$t('plug.sockets')}</dt>
        <dd>{sockets(plug)}</dd>
        <dt>{$t('plug.station')}</dt>
        <dd>{plug.station === null ? $t('plug.noStation') : visible(plug.station)}</dd>
        <dt>{$t('plug.price')}</dt>
        <dd><a href="#/prices">{visible(plug.evse.tariff)}</a></dd>
        <dt>{$t('plug.offered')}</dt>
        <dd>
          {#if plug.offeredUntil === null}{$t('plug.notOffered')}
          {:else}<When at={plug.offeredUntil} />{/if}
        </dd>
      </dl>
      {#if $may('operate')}
        <div class="deeds">
          {#if plug.offeredUntil === null || plug.fault === 'ending'}
            <Action
              label={$t('offer.offer')}
              meaning={$t('offer.offerMeans', { days: offerDays })}
              needs="operate"
              act={() => offer(plug, 'AVAILABLE')}
            />
          {/if}
          {#if plug.offeredUntil !== null}
            <Action
              label={$t('offer.take')}
              meaning={$t('offer.takeMeans')}
              needs="operate"
              act={() => offer(plug, 'INOPERATIVE')}
            />
          {/if}
        </div>
      {/if}
    </section>
  {/each}
</div>


<style>
  .plugs {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 21rem), 1fr));
    gap: 1rem;
  }

  .note {
    margin: 0.4rem 0 0.7rem;
  }

  .facts {
    margin-top: 0.4rem;
  }
</style>

<script lang="ts">
  // Finds the charger in front of the driver, by its QR code or its printed number.
  import { onMount } from 'svelte';
  import { visible } from '../../shared/format';
  import { distanceM } from '../../shared/map/geo';
  import { go, link } from '../../shared/router';
  import Lazy from '../../shared/ui/Lazy.svelte';
  import PageHeader from '../../shared/ui/PageHeader.svelte';
  import { network } from '../network.svelte';
  import { watchStatuses } from './availability.svelte';
  import EvseRow from './EvseRow.svelte';
  import { t } from './find.texts';
  import { ChargeLimits } from './limits';
  import { position } from './position.svelte';
  import { boundsOf, evseOfLink, findEvses, type FoundEvse } from './search';

  /** Before anything is typed, the chargers within this distance are offered. */
  const hereM = 300;

  const loadCamera = () => import('./Camera.svelte');
  let text = $state('');
  let unknownCode = $state<string>();

  const metersTo = ({ location }: Pick<FoundEvse, 'location'>) =>
    (position.at ? distanceM(position.at, location.at) : Number.MAX_SAFE_INTEGER);
  const here = $derived(network.locations.filter((location) => metersTo({ location }) < hereM)
    .flatMap((location) => location.evses.map((evse) => ({ location, evse, isExact: false }))));
  const found = $derived([...(text.trim() === '' ? here : findEvses(network.locations, text))]
    .sort((a, b) => Number(b.isExact) - Number(a.isExact) || metersTo(a) - metersTo(b))
    .slice(0, ChargeLimits.pageSize));
  const statusOf = watchStatuses(() => boundsOf(found.map((each) => each.location.at)));

  /** Opens the charger if the code names exactly one. Returns how many it names. */
  function open(code: string): number {
    const linked = evseOfLink(code);
    const ids = linked
      ? [linked]
      : findEvses(network.locations, code).filter((each) => each.isExact).map((each) => each.evse.id);
    if (ids.length === 1) {
      go(link(['charge', ...ids]));
    }
    return ids.length;
  }

  function scanned(code: string) {
    // The camera reports a code several times a second.
    if (code === unknownCode || code === text) {
      return;
    }
    const count = open(code);
    unknownCode = count === 0 && network.isLoaded ? code : undefined;
    text = count > 1 ? code : text;
  }

  function submit(event: SubmitEvent) {
    event.preventDefault();
    open(text);
  }

  onMount(() => void position.locateQuietly());
</script>

<PageHeader title={$t('scanTitle')} back={{ href: '#/map', label: $t('map') }} />
<Lazy script={loadCamera}>
  {#snippet children(Camera)}<Camera {scanned} />{/snippet}
</Lazy>
{#if unknownCode !== undefined}<p class="note bad" role="alert">{$t('unknownCode')}</p>{/if}
<form onsubmit={submit}>
  <label class="field">
    <span>{$t('number')}</span>
    <input autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="go" bind:value={text} />
  </label>
</form>
{#if found.length > 0}
  <ul class="card">
    {#each found as { evse, location } (evse.id)}
      <EvseRow {evse} status={statusOf(evse.id)} place={visible(`${location.name}, ${location.city}`)} />
    {/each}
  </ul>
{:else if text.trim() !== ''}
  <p class="soft" role="status">{$t(network.isLoaded ? 'noNumber' : 'loading')}</p>
{/if}

<style>
  ul {
    margin: 0;
    padding-block: 0.3rem;
  }
</style>

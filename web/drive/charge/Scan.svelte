<script lang="ts">
  // Finds the charger in front of the driver, by its QR code or its printed number.
  import { onMount } from 'svelte';
  import { visible } from '../../shared/format';
  import { distanceM } from '../../shared/map/geo';
  import { nearOf } from '../../shared/map/locationQuery';
  import { go, link } from '../../shared/router';
  import { errorText } from '../../shared/ui/errors';
  import Lazy from '../../shared/ui/Lazy.svelte';
  import PageHeader from '../../shared/ui/PageHeader.svelte';
  import { network } from '../network.svelte';
  import { watchStatuses } from './availability.svelte';
  import EvseRow from './EvseRow.svelte';
  import { t } from './find.texts';
  import { ChargeLimits } from './limits';
  import { lookUp } from './lookup.svelte';
  import { position } from './position.svelte';
  import { codeOf, evseOfLink, findEvses, type FoundEvse } from './search';

  /** Before anything is typed, the chargers within this distance are offered. */
  const hereM = 300;
  /** The node's maximum. */
  const codeLengthMax = 200;

  const loadCamera = () => import('./Camera.svelte');
  let text = $state('');
  let unknownCode = $state<string>();
  let isOpening = false;
  const leaving = new AbortController();

  const around = $derived({ near: nearOf(position.at), limit: ChargeLimits.scanLocationsMax });
  const queryOf = (code: string) => ({ ...around, code: codeOf(code).slice(0, codeLengthMax) });
  // Both add to the stored copy, which also suggests the numbers that start with the text.
  lookUp(() => position.at && { ...around, limit: ChargeLimits.viewLocationsMax });
  const typed = lookUp(() => (text.trim() === '' ? undefined : queryOf(text)));

  const metersTo = ({ location }: Pick<FoundEvse, 'location'>) =>
    (position.at ? distanceM(position.at, location.at) : Number.MAX_SAFE_INTEGER);
  const here = $derived(network.locations.filter((location) => metersTo({ location }) < hereM)
    .flatMap((location) => location.evses.map((evse) => ({ location, evse, isExact: false }))));
  const found = $derived([...(text.trim() === '' ? here : findEvses(network.locations, text))]
    .sort((a, b) => Number(b.isExact) - Number(a.isExact) || metersTo(a) - metersTo(b))
    .slice(0, ChargeLimits.pageSize));
  const statusOf = watchStatuses(() =>
    (found.length === 0 ? undefined : { id: found.map((each) => each.evse.id).join() }));

  /** Opens the charger if the code names exactly one. Returns false if it is known to name none. */
  async function open(code: string): Promise<boolean> {
    const linked = evseOfLink(code);
    const page = window.location.hash;
    // In a part of the network, a number can seem to be unique although it is not.
    const isCertain = linked !== undefined || (network.isPartial
      ? await network.find(queryOf(code), leaving.signal).then((each) => each.isComplete, () => false)
      : network.isLoaded);
    const ids = linked
      ? [linked]
      : findEvses(network.locations, code).filter((each) => each.isExact).map((each) => each.evse.id);
    // The driver may have opened another page during the request.
    if (isCertain && ids.length === 1 && window.location.hash === page) {
      go(link(['charge', ...ids]));
    }
    return !isCertain || ids.length > 0;
  }

  async function scanned(code: string) {
    // The camera reports a code several times a second.
    if (code === unknownCode || code === text || isOpening || !(network.isLoaded || evseOfLink(code))) {
      return;
    }
    isOpening = true;
    [text, unknownCode] = await open(code) ? [code, undefined] : [text, code];
    isOpening = false;
  }

  function submit(event: SubmitEvent) {
    event.preventDefault();
    if (text.trim() !== '') {
      void open(text);
    }
  }

  onMount(() => {
    void position.locateQuietly();
    return () => leaving.abort();
  });
</script>

<PageHeader title={$t('scanTitle')} back={{ href: '#/map', label: $t('map') }} />
<Lazy script={loadCamera}>
  {#snippet children(Camera)}<Camera scanned={(code: string) => void scanned(code)} />{/snippet}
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
{:else if typed.error !== null}
  <p class="soft" role="alert">{$errorText(typed.error)}</p>
{:else if text.trim() !== ''}
  <p class="soft" role="status">{$t(network.isLoaded && !typed.isLoading ? 'noNumber' : 'loading')}</p>
{/if}

<style>
  ul {
    margin: 0;
    padding-block: 0.3rem;
  }
</style>

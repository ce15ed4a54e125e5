<script lang="ts">
  import { untrack } from 'svelte';
  import { ownZone } from '../../../shared/format';
  import { parseCoordinates, type Position } from '../../../shared/map/geo';
  import PlaceSearch from '../../../shared/map/PlaceSearch.svelte';
  import type { FoundPlace, Place } from '../../../shared/map/places';
  import { language } from '../../../shared/reader';
  import { go, link } from '../../../shared/router';
  import Lazy from '../../../shared/ui/Lazy.svelte';
  import type { PutLocation } from '../answers';
  import { maxBytes } from '../parts/maxBytes';
  import { control, may } from '../world';
  import { slug } from './api';
  import Form from './Form.svelte';
  import { days, linesOf, readLine, readLines } from './hours';
  import { readLocations } from './published';
  import { t } from './setup.texts';

  interface Props { company: string; before: PutLocation | undefined; back: string; networkZone: string | undefined }
  const { company, before: published, back, networkZone }: Props = $props();

  const before = untrack(() => published);
  const streetZoom = 15;
  /** Leaves room in the ID for a number that makes it unique. */
  const stemMax = 34;
  const typed = (at: Position) => `${at.latitude.toFixed(6)}, ${at.longitude.toFixed(6)}`;
  const start =
    before && { latitude: before.latitudeE6 / 1e6, longitude: before.longitudeE6 / 1e6 };

  // A browser on a server or in a privacy mode reports UTC wherever it is.
  const likelyZone = ownZone() === 'UTC' ? untrack(() => networkZone) ?? 'UTC' : ownZone();

  const form = $state({
    name: before?.name ?? '',
    address: before?.address ?? '',
    city: before?.city ?? '',
    timeZone: before?.timeZone ?? likelyZone,
    coordinates: start ? typed(start) : '',
    isAlwaysOpen: before?.hours === undefined,
    lines: before?.hours ? linesOf(before.hours) : days.map(() => '08:00-18:00'),
  });
  let focus = $state.raw(start && { center: start, zoom: streetZoom });

  const zones = [...new Set([form.timeZone, ...Intl.supportedValuesOf('timeZone')])].sort();
  const at = $derived(parseCoordinates(form.coordinates));
  const hours = $derived(form.isAlwaysOpen ? undefined : readLines(form.lines, before?.hours));
  const weekday =
    $derived(new Intl.DateTimeFormat($language, { weekday: 'long', timeZone: 'UTC' }));

  function show(center: Position) {
    form.coordinates = typed(center);
    focus = { center, zoom: streetZoom };
  }

  function choose(place: Place | null, match?: FoundPlace) {
    if (place) {
      show(place.at);
    }
    form.city ||= match?.kind === 'town' ? match.name : match?.kind === 'street' ? match.detail : '';
  }

  /** Kept after a failure, so that a retry cannot create the location twice. */
  let id = before?.location;

  async function findFreeId(): Promise<string> {
    const stem = `${company}/${slug(form.name, stemMax) || 'location'}`;
    for (let n = 1; ; n++) {
      const wanted = n === 1 ? stem : `${stem}-${n}`;
      if ((await readLocations(wanted)).locations.length === 0) {
        return wanted;
      }
    }
  }

  async function save() {
    if (at === null || hours === null) {
      return;
    }
    id ??= await findFreeId();
    await control.submit('PutLocation', {
      location: id,
      name: form.name.trim(),
      address: form.address.trim(),
      city: form.city.trim(),
      latitudeE6: Math.round(at.latitude * 1e6),
      longitudeE6: Math.round(at.longitude * 1e6),
      timeZone: form.timeZone,
      ...(hours ? { hours } : {}),
    } satisfies PutLocation);
    go(link(['locations', id]));
  }
</script>

<Form label={$t('location.save')} {save} {back} ready={hours !== null && at !== null}>
  <div class="grid" style:--column="22rem">
    <section class="card stack top">
      <h2>{$t('location.details')}</h2>
      <label class="field">
        <span>{$t('location.name')}</span>
        <input required pattern=".*\S.*" maxlength="200" {@attach maxBytes(200)} bind:value={form.name} />
        <small>{$t('location.public')}</small>
      </label>
      <label class="field">
        <span>{$t('location.address')}</span>
        <input required pattern=".*\S.*" maxlength="200" {@attach maxBytes(200)} bind:value={form.address} />
      </label>
      <label class="field">
        <span>{$t('location.city')}</span>
        <input required pattern=".*\S.*" maxlength="200" {@attach maxBytes(200)} bind:value={form.city} />
      </label>
      <label class="field">
        <span>{$t('location.zone')}</span>
        <select bind:value={form.timeZone}>
          {#each zones as zone (zone)}<option>{zone}</option>{/each}
        </select>
        <small>{$t('location.zone.hint')}</small>
      </label>
      <h2>{$t('hours')}</h2>
      <label><input type="checkbox" bind:checked={form.isAlwaysOpen} /> {$t('hours.always')}</label>
      {#if !form.isAlwaysOpen}
        <p class="soft small">{$t('hours.how')}</p>
        <div class="grid week" style:--column="11rem">
          {#each days as day, i (day)}
            <label class="field">
              <!-- The first day of 2024 was a Monday. -->
              <span class="day">{weekday.format(Date.UTC(2024, 0, 1 + i))}</span>
              <input
                bind:value={form.lines[i]}
                placeholder={$t('hours.closed')}
                aria-invalid={readLine(day, form.lines[i] ?? '') === null}
              />
            </label>
          {/each}
        </div>
        {#if hours === null}<p class="note bad" role="status">{$t('hours.invalid')}</p>{/if}
      {/if}
    </section>
    <section class="card stack top">
      <h2>{$t('location.position')}</h2>
      <PlaceSearch label={$t('location.search')} {choose} />
      <div class="map">
        <Lazy script={() => import('../../../shared/map/Map.svelte')}>
          {#snippet children(View)}
            <View
              label={$t('location.map')}
              points={at ? [{ id: 'here', at, name: form.name || $t('location.position') }] : []}
              {focus}
              pick={(picked) => $may('operate') && (form.coordinates = typed(picked))}
            />
          {/snippet}
        </Lazy>
      </div>
      <label class="field">
        <span>{$t('location.coordinates')}</span>
        <input
          required
          placeholder="-12.971400, -38.501400"
          aria-invalid={form.coordinates !== '' && at === null}
          bind:value={form.coordinates}
          onchange={() => at && show(at)}
        />
        <small>{$t('location.coordinates.hint')}</small>
      </label>
    </section>
  </div>
</Form>

<style>
  .top {
    align-content: start;
  }

  .week {
    gap: 0.6rem 1rem;
  }

  .day::first-letter {
    text-transform: uppercase;
  }

  .map {
    display: grid;
    height: 20rem;
  }
</style>

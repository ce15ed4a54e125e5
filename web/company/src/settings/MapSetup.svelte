<script lang="ts">
  // The page that chooses the street map and imports roads.
  import { onDestroy } from 'svelte';
  import { integer } from '../../../shared/format';
  import { reloadTiles } from '../../../shared/map/tiles';
  import { resource } from '../../../shared/resource.svelte';
  import Badge from '../../../shared/ui/Badge.svelte';
  import Lazy from '../../../shared/ui/Lazy.svelte';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import Form from '../setup/Form.svelte';
  import { control, language } from '../world';
  import { t } from './map.texts';
  import MapUpload from './MapUpload.svelte';

  /** As in `MapUploadLimits`. */
  const gibibytesMax = { archive: 16, extract: 16 };
  const uploadTimeoutMs = 24 * 3_600_000;
  const periodMs = 1_000;
  const kinds = ['DEFAULT', 'FILE', 'TILES'] as const;
  const script = () => import('../../../shared/map/Map.svelte');

  // The preview must show the roads of the latest import.
  reloadTiles();

  const setup = resource((signal) => control.get('/map', signal), periodMs);
  const edits = $state<{ kind?: string; tileUrl?: string; attribution?: string }>({});
  const files = $state<{ archive?: FileList; extract?: FileList }>({});

  const kind = $derived(edits.kind ?? setup.data?.background);
  const tileUrl = $derived(edits.tileUrl ?? setup.data?.tileUrl ?? '');
  const attribution = $derived(edits.attribution ?? setup.data?.attribution ?? '');
  const phase = $derived(setup.data?.upload?.state ?? '');
  const isBusy = $derived(['UPLOADING', 'READING', 'BUILDING'].includes(phase));

  // The page has loaded the map's sources once, and its security policy names the tile provider.
  function reload() {
    // An upload goes on while staff use another page, whose form must not be lost.
    if (isShown) {
      location.reload();
    }
  }

  let isShown = true;
  onDestroy(() => (isShown = false));

  let wasBusy = false;
  $effect(() => {
    if (wasBusy && phase === 'DONE') {
      reload();
    }
    wasBusy = isBusy;
  });

  function chosen(name: keyof typeof files): Blob {
    const file = files[name]?.[0] ?? new Blob();
    if (file.size > gibibytesMax[name] * 2 ** 30) {
      throw new Error($t('tooLarge', { size: gibibytesMax[name] }));
    }
    return file;
  }

  async function saveBackground() {
    await (kind === 'FILE'
      ? control.within(uploadTimeoutMs).post('/map/file', chosen('archive'))
      : control.post('/map/background', kind === 'TILES' ? { tileUrl, attribution } : {}));
    reload();
  }

  async function importRoads() {
    await control.within(uploadTimeoutMs).post('/map/roads', chosen('extract'));
    reload();
  }
</script>

<Loaded from={setup}>
  {#snippet children({ background, isConfigured, fileProblem, roads, upload })}
    {#if upload}<MapUpload {upload} {isBusy} />{/if}
    <div class="grid" style:--column="20rem">
      <section class="card stack" aria-labelledby="roads">
        <h2 id="roads">{$t('roads')}</h2>
        <p class="soft">
          {roads ? $t('roads.imported', { n: integer(roads.nodes, $language) }) : $t('roads.builtIn')}
        </p>
        <Form label={$t('import')} save={importRoads} ready={!isBusy}>
          <label class="field">
            <span>{$t('extract')}</span>
            <input type="file" required accept=".pbf,.gz,.osm" bind:files={files.extract} />
            <small>{$t('extract.hint', { size: gibibytesMax.extract })}</small>
          </label>
        </Form>
      </section>
      <section class="card stack" aria-labelledby="background">
        <h2 id="background">{$t('background')}</h2>
        <p class="soft">{$t('background.how')}</p>
        {#if fileProblem !== null}<p class="note bad">{$t('fileProblem')}</p>{/if}
        {#if isConfigured}
          <p class="note">{$t('configured')}</p>
        {:else}
          <Form label={$t(kind === 'FILE' ? 'upload' : 'save')} save={saveBackground} ready={!isBusy}>
            {#each kinds as each (each)}
              <label class="choice">
                <input type="radio" name="kind" checked={each === kind} onchange={() => (edits.kind = each)} />
                <span>
                  <strong>{$t(each)}</strong>
                  {#if each === background}<Badge text={$t('inUse')} tone="good" />{/if}
                  <small class="soft">{$t(`how.${each}`)}</small>
                </span>
              </label>
            {/each}
            {#if kind === 'FILE'}
              <label class="field">
                <span>{$t('archive')}</span>
                <input type="file" required accept=".pmtiles" bind:files={files.archive} />
                <small>{$t('archive.hint', { size: gibibytesMax.archive })}</small>
              </label>
            {:else if kind === 'TILES'}
              <label class="field">
                <span>{$t('tileUrl')}</span>
                <input
                  type="url"
                  required
                  maxlength="1000"
                  placeholder={'https://tiles.example/{z}/{x}/{y}.png'}
                  bind:value={() => tileUrl, (text) => (edits.tileUrl = text)}
                />
                <small>{$t('tileUrl.hint')}</small>
              </label>
              <label class="field">
                <span>{$t('attribution')}</span>
                <input required maxlength="200" bind:value={() => attribution, (text) => (edits.attribution = text)} />
                <small>{$t('attribution.hint')}</small>
              </label>
              <p class="note">{$t('privacy')}</p>
            {/if}
            {#if background === 'FILE' && kind !== 'FILE'}<p class="note">{$t('deletes')}</p>{/if}
          </Form>
        {/if}
      </section>
    </div>
    <div class="map">
      <Lazy {script}>
        {#snippet children(View)}
          {const extent = $derived(roads
            ? { south: roads.south / 1e6, west: roads.west / 1e6, north: roads.north / 1e6, east: roads.east / 1e6 }
            : undefined)}
          <View {extent} label={$t('map')} />
        {/snippet}
      </Lazy>
    </div>
  {/snippet}
</Loaded>

<style>
  section {
    align-content: start;
  }

  .choice {
    display: flex;
    align-items: baseline;
    gap: 0.6rem;
  }

  .choice small {
    display: block;
  }

  .map {
    height: 360px;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--radius);
  }
</style>

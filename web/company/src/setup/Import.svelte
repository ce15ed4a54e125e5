<script lang="ts">
  // The page that imports OCPI files: choose them, check the preview, publish.
  import { resource } from '../../../shared/resource.svelte';
  import { errorText } from '../../../shared/ui/errors';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import { control, may } from '../world';
  import { nameOf, type Schemas } from './api';
  import Form from './Form.svelte';
  import { t } from './import.texts';
  import ImportPreview from './ImportPreview.svelte';
  import ImportResult from './ImportResult.svelte';
  import { readTariffIds } from './published';

  /** As `UploadLimits.ImportBytesMax`. */
  const mebibytesMax = 64;
  const periodMs = 1_000;

  const run = resource((signal) => control.get('/import', signal), periodMs);
  const tariffs = resource(readTariffIds);

  let files = $state.raw<File[]>([]);
  const options = $state({ adopt: false, tariff: '' });
  let preview = $state.raw<Schemas['ImportPreview'] | null>(null);
  let isReading = $state(false);
  let failure = $state.raw<unknown>(null);
  /** Whether the latest import was started on this page. */
  let isOwn = $state(false);

  const isRunning = $derived(run.data?.state === 'RUNNING');
  const changes = $derived(!preview ? 0 : [preview.locations, preview.evses, preview.tariffs]
    .reduce((sum, each) => sum + each.added + each.changed, 0));

  async function read() {
    [isReading, failure] = [true, null];
    try {
      const body = new Blob(files);
      if (body.size > mebibytesMax * 2 ** 20) {
        throw new Error($t('tooLarge', { size: mebibytesMax }));
      }
      const { adopt, tariff } = options;
      const sizes = files.map((each) => each.size).join();
      preview = files.length === 0 ? null
        : await control.post('/import/preview', body, { sizes, adopt, tariff });
    } catch (cause) {
      [preview, failure] = [null, cause];
    } finally {
      isReading = false;
    }
  }

  function choose({ currentTarget }: { currentTarget: HTMLInputElement }) {
    [files, options.adopt, isOwn] = [[...currentTarget.files ?? []], false, false];
    void read();
  }

  async function start() {
    await control.post('/import', { preview: preview?.id ?? '' });
    [preview, files, isOwn] = [null, [], true];
    run.refresh();
  }
</script>

<PageHeader title={$t('title')} back={{ href: '#/locations', label: $t('locations') }} />
{#if run.data && run.data.state !== 'NONE' && (run.data.state !== 'DONE' || isOwn)}
  <ImportResult run={run.data} />
{/if}
{#if run.error !== null}<p class="note" role="alert">{$errorText(run.error)}</p>{/if}
{#if !isRunning}
  <section class="card stack">
    <p>{$t('how')}</p>
    <label class="field">
      <span>{$t('files')}</span>
      {#key isOwn && files.length === 0}
        <input
          type="file"
          multiple
          accept=".json,.jsonl,.gz"
          disabled={isReading || !$may('operate')}
          onchange={choose}
        />
      {/key}
      <small>{$t('files.hint', { size: mebibytesMax })}</small>
    </label>
    {#if preview && preview.parties.length > 0}
      <label>
        <input type="checkbox" disabled={isReading} bind:checked={options.adopt} onchange={read} />
        {$t('adopt', { parties: preview.parties.slice(0, 5).join(', ').toUpperCase() })}
      </label>
    {/if}
    {#if preview && (preview.unpriced > 0 || options.tariff !== '')}
      {#if tariffs.data?.length}
        <label class="field">
          <span>{$t('tariff')}</span>
          <select disabled={isReading} bind:value={options.tariff} onchange={read}>
            <option value="">{$t('tariff.none')}</option>
            {#each tariffs.data as id (id)}<option value={id}>{nameOf(id)}</option>{/each}
          </select>
        </label>
      {:else}
        <p class="note">
          {$t('tariff.needed', { n: preview.unpriced })}
          <a href="#/tariffs/new">{$t('tariff.add')}</a>
        </p>
      {/if}
    {/if}
    {#if isReading}<p class="soft" role="status">{$t('reading')}</p>{/if}
    {#if failure !== null}
      <p class="note bad" role="alert">{$errorText(failure)} {$t('unchanged')}</p>
    {/if}
  </section>
  {#if preview}
    <ImportPreview {preview} />
    <p class="soft">{$t(changes === 0 ? 'nothing' : 'effect')}</p>
    <Form
      label={$t('publish', { n: changes })}
      save={start}
      back="#/locations"
      ready={changes > 0 && !isReading}
    />
  {/if}
{/if}

<style>
  select {
    justify-self: start;
  }
</style>

<script lang="ts">
  // The page that imports a spreadsheet or OCPI files: choose them, check the preview, confirm.
  import { resource } from '../../../shared/resource.svelte';
  import { errorText } from '../../../shared/ui/errors';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import { t as frame } from '../frame.texts';
  import Once from '../parts/Once.svelte';
  import { keepSecret } from '../parts/secrets';
  import PriceNotes from '../tariffs/PriceNotes.svelte';
  import { control, may, when } from '../world';
  import { nameOf, type Schemas } from './api';
  import CsvLink from './CsvLink.svelte';
  import Form from './Form.svelte';
  import { t } from './import.texts';
  import ImportPreview from './ImportPreview.svelte';
  import ImportResult from './ImportResult.svelte';
  import { readTariffIds } from './published';
  import { t as sheetText } from './sheet.texts';
  import SheetPreview from './SheetPreview.svelte';

  type List = 'locations' | 'drivers';
  const { from }: { from: List } = $props();

  /** As in `UploadLimits`. */
  const mebibytesMax = { feed: 64, sheet: 16 };
  const periodMs = 1_000;

  const run = resource((signal) => control.get('/import', signal), periodMs);
  const tariffs = resource(readTariffIds);

  let files = $state.raw<File[]>([]);
  const options = $state({ adopt: false, tariff: '' });
  let preview = $state.raw<Schemas['ImportPreview'] | null>(null);
  let sheet = $state.raw<{ file: Blob; preview: Schemas['SheetPreview'] } | null>(null);
  /** The URLs and passwords of the imported stations, as CSV. */
  let access = $state<string | null>(null);
  let confirmedMicros = $state<number>();
  let isReading = $state(false);
  let failure = $state.raw<unknown>(null);
  /** The list that shows the latest import, if that was started on this page. */
  let own = $state<List | null>(null);
  /** The result of the import before that one. */
  let previous = $state.raw<Schemas['ImportRun']>();

  const isRunning = $derived(run.data?.state === 'RUNNING');
  const isSure = $derived(!preview?.unusual || preview.unusual.micros === confirmedMicros);
  const changes = $derived(!preview ? 0 : [preview.locations, preview.evses, preview.tariffs]
    .reduce((sum, each) => sum + each.added + each.changed, 0));

  /** Recognizes JSON and gzip by their content, because exports have all kinds of names. */
  async function isFeed(body: Blob): Promise<boolean> {
    const bytes = new Uint8Array(await body.slice(0, 256).arrayBuffer());
    const first = String.fromCharCode(bytes.find((each) => each > 0x20 && each < 0x7f) ?? 0);
    return bytes[0] === 0x1f || '[{'.includes(first) || /\.jsonl?$/i.test(files[0]?.name ?? '');
  }

  async function read() {
    [isReading, failure, sheet] = [true, null, null];
    try {
      const body = new Blob(files);
      const kind = await isFeed(body) ? 'feed' : 'sheet';
      if (body.size > mebibytesMax[kind] * 2 ** 20) {
        throw new Error($t('tooLarge', { size: mebibytesMax[kind] }));
      }
      if (kind === 'feed') {
        const sizes = files.map((each) => each.size).join();
        preview = await control.post('/import/preview', body, { sizes, ...options });
      } else if (files.length > 1) {
        throw new Error($sheetText('one'));
      } else if (files.length === 1) {
        // The copy makes the import match its preview, even if the file is saved again.
        const file = new Blob([await body.arrayBuffer()]);
        sheet = { file, preview: await control.post('/spreadsheets/preview', file) };
      }
    } catch (cause) {
      [preview, failure] = [null, cause];
    } finally {
      isReading = false;
    }
  }

  function choose({ currentTarget }: { currentTarget: HTMLInputElement }) {
    [files, options.adopt, own, preview] = [[...currentTarget.files ?? []], false, null, null];
    void read();
  }

  async function start() {
    await control.post('/import', { preview: preview?.id ?? '' });
    follow('locations');
  }

  function follow(list: List) {
    [preview, sheet, files, own, previous] = [null, null, [], list, run.data];
    run.refresh();
  }

  function started(stations: string | null) {
    access = stations ?? access;
    // The last column is empty for a station that got no new password.
    const hasPasswords = stations?.trim().split('\r\n').slice(1).some((row) => !row.endsWith(','));
    keepSecret('passwords', $when(Date.now(), 'clock'), hasPasswords ? stations : null);
    follow(stations === null ? 'drivers' : 'locations');
  }
</script>

<PageHeader title={$t('title')} back={{ href: `#/${from}`, label: $t(from) }} />
{#if access !== null}
  <section class="card stack">
    <h2>{$sheetText('access')}</h2>
    <p>{$sheetText('access.how')}</p>
    <Once value={access}>
      <p><CsvLink label={$sheetText('access.download')} name={$frame('secret.file')} text={access} primary /></p>
    </Once>
  </section>
{/if}
{#if run.data && run.data !== previous && run.data.state !== 'NONE' && (run.data.state !== 'DONE' || own)}
  <ImportResult run={run.data} list={own ?? from} />
{/if}
{#if run.error !== null}<p class="note" role="alert">{$errorText(run.error)}</p>{/if}
{#if !isRunning}
  <section class="card stack">
    <p>{$t('how')}</p>
    <div class="actions">
      {#each ['stations', 'drivers'] as const as kind (kind)}
        <CsvLink
          label={$sheetText(`template.${kind}`)}
          name={$sheetText(`file.${kind}`)}
          text={$sheetText(`csv.${kind}`, { tariff: nameOf(tariffs.data?.[0] ?? '') })}
        />
      {/each}
    </div>
    <label class="field">
      <span>{$t('files')}</span>
      {#key previous}
        <!-- A corrected file has the same name, so only an empty field reports it as a change. -->
        <input
          type="file"
          multiple
          accept=".csv,.tsv,.txt,.xlsx,.json,.jsonl,.gz"
          disabled={isReading || !$may('operate')}
          onclick={({ currentTarget }) => (currentTarget.value = '')}
          onchange={choose}
        />
      {/key}
      <small>{$t('files.hint')}</small>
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
  {#if sheet}
    <SheetPreview file={sheet.file} preview={sheet.preview} {started} />
  {:else if preview}
    <ImportPreview {preview} />
    <PriceNotes unusual={preview.unusual} gaps={preview.gaps ?? []} bind:confirmedMicros />
    <p class="soft">{$t(changes === 0 ? 'nothing' : 'effect')}</p>
    <Form
      label={$t('publish', { n: changes })}
      save={start}
      back="#/locations"
      ready={changes > 0 && !isReading && isSure}
    />
  {/if}
{/if}

<style>
  select {
    justify-self: start;
  }
</style>

<script lang="ts">
  import { visible } from '../../../../shared/format';
  import { errorText } from '../../../../shared/ui/errors';
  import { fileMebibytesMax, importFiles } from './api';
  import { t } from './bank.texts';

  const { changed }: { changed: () => void } = $props();

  interface Line { name: string; entries: number; added: number; rejection: string | null }
  let lines = $state.raw<Line[]>([]);
  let isReading = $state(false);
  let failure = $state.raw<unknown>(null);

  async function choose({ currentTarget: input }: { currentTarget: HTMLInputElement }) {
    const all = [...input.files ?? []];
    const files = all.filter((each) => each.size <= fileMebibytesMax * 2 ** 20);
    const rejection = $t('file.tooLarge', { size: fileMebibytesMax });
    const tooLarge = all.filter((each) => !files.includes(each))
      .map(({ name }) => ({ name, entries: 0, added: 0, rejection }));
    [lines, isReading, failure] = [tooLarge, true, null];
    try {
      const read = files.length === 0 ? [] : (await importFiles(files)).files;
      lines = [...tooLarge, ...read.map((each) => ({
        ...each, name: [files[each.index]?.name, each.member].filter(Boolean).join('/'),
      }))];
      changed();
    } catch (cause) {
      failure = cause;
    } finally {
      isReading = false;
      input.value = '';
    }
  }
</script>

<section class="card stack" aria-label={$t('import')}>
  <h2>{$t('import')}</h2>
  <label class="field">
    <span>{$t('import.files')}</span>
    <input type="file" multiple disabled={isReading} onchange={choose} />
    <small>{$t('import.hint')}</small>
  </label>
  <div role="status" class="stack">
    {#if isReading}<p class="soft">{$t('import.reading')}</p>{/if}
    {#each lines as { name, entries, added, rejection }, index (index)}
      {#if rejection === null}
        <p>{$t('file.read', { name: visible(name), entries, added })}</p>
      {:else}
        <p class="note bad">
          {$t('file.rejected', { name: visible(name), cause: visible(rejection) })}
        </p>
      {/if}
    {/each}
  </div>
  {#if failure !== null}<p class="note bad" role="alert">{$errorText(failure)}</p>{/if}
</section>

<style>
  p {
    overflow-wrap: anywhere;
  }

  [role='status']:not(:has(p)) {
    position: absolute;
  }
</style>

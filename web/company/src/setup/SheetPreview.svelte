<script lang="ts">
  // The rows of a spreadsheet to correct, or else its changes and the button that imports them.
  import { integer, visible } from '../../../shared/format';
  import { resource } from '../../../shared/resource.svelte';
  import Badge from '../../../shared/ui/Badge.svelte';
  import Stat from '../../../shared/ui/Stat.svelte';
  import Table from '../../../shared/ui/Table.svelte';
  import { labelsOf } from '../parts/labels';
  import { control, language } from '../world';
  import type { Schemas } from './api';
  import Form from './Form.svelte';
  import GatewayFields from './GatewayFields.svelte';
  import { t as common } from './import.texts';
  import { t as setup } from './setup.texts';
  import { t } from './sheet.texts';

  interface Props {
    file: Blob;
    preview: Schemas['SheetPreview'];
    /** Gets the URLs and passwords of the stations, or null for drivers. */
    started: (access: string | null) => void;
  }
  const { file, preview, started }: Props = $props();

  type Row = Schemas['SheetRow'];
  const label = labelsOf(t);
  const tones = { ADDED: 'good', CHANGED: 'wait', UNCHANGED: 'calm' } as const;
  const changeOf = (row: Row) => row.change as keyof typeof tones;
  const problemKeys = ['line', 'column', 'value', 'remedy'] as const;
  const columns = $derived([
    { key: 'line', label: $t('line'), sortBy: (row: Row) => row.line },
    { key: 'name', label: $common('name'), sortBy: (row: Row) => row.name },
    { key: 'details', label: $t('details') },
    { key: 'change', label: $common('change'), sortBy: changeOf },
  ]);

  let ignoreOtherColumns = $state(false);
  let listen = $state('127.0.0.1:9000');
  const gateway = resource((signal) => control.get('/ocpp/gateway', signal));

  const hasStations = $derived(preview.counts.some(({ kind }) => kind === 'STATIONS'));
  const needsGateway = $derived(hasStations && gateway.data?.mode === 'OFF');
  const changes = $derived(preview.counts.reduce((sum, each) => sum + each.added + each.changed, 0));

  function linesOf({ lines, lineCount }: Schemas['SheetProblem']): string {
    const [named, n] = [lines.join(', '), lineCount - lines.length];
    return n > 0 ? $t('lines.more', { lines: named, n }) : named;
  }

  async function start() {
    if (needsGateway) {
      await control.post('/ocpp/gateway', { listen });
    }
    started((await control.post('/spreadsheets', file, { ignoreOtherColumns })).access);
  }
</script>

{#if preview.otherColumns.length > 0}
  <p class="note">{$t('unknown', { names: visible(preview.otherColumns.join(', ')) })}</p>
{/if}
{#if preview.problemCount > 0}
  <p class="note bad" role="alert">{$t('problems', { n: preview.problemCount })}</p>
  <Table
    label={$t('problems.list')}
    rows={preview.problems.map((each, id) => ({ ...each, line: linesOf(each), id }))}
    columns={problemKeys.map((key) => ({ key, label: $t(key) }))}
    idOf={(row) => String(row.id)}
  >
    {#snippet cell(row, key)}{visible(String(row[key as (typeof problemKeys)[number]]))}{/snippet}
  </Table>
{:else}
  <h2>{$common('preview')}</h2>
  <div class="grid" style:--column="12rem">
    {#each preview.counts as { kind, added, changed, unchanged } (kind)}
      <Stat
        label={$label(`kind.${kind}`)}
        value={integer(added + changed + unchanged, $language)}
        detail={$common('counts', { added, changed, unchanged })}
      />
    {/each}
  </div>
  {#each preview.warnings as warning (warning)}<p class="note">{warning}</p>{/each}
  <Table
    label={$common('preview')}
    rows={preview.rows}
    {columns}
    sort="change"
    pageSize={10}
    idOf={(row) => String(row.line)}
    searchText={(row) => [row.name, ...row.details].join(' ')}
  >
    {#snippet cell(row, key)}
      {#if key === 'line'}{row.line}
      {:else if key === 'name'}{visible(row.name)}
      {:else if key === 'details'}
        {#each row.details as detail, i (i)}<div class="small">{visible(detail)}</div>{/each}
      {:else}<Badge tone={tones[changeOf(row)]} text={$common(`change.${changeOf(row)}`)} />{/if}
    {/snippet}
  </Table>
  {#if changes === 0}
    <p class="note good" role="status">{$t('nothing')}</p>
  {:else}
    <Form label={$t('start', { n: changes })} save={start} ready={!hasStations || gateway.data !== undefined}>
      {#if needsGateway}
        <section class="card stack">
          <h2>{$setup('gateway')}</h2>
          <p class="soft small">{$setup('gateway.off')}</p>
          <GatewayFields bind:listen />
        </section>
      {/if}
      {#if preview.otherColumns.length > 0}
        <label><input type="checkbox" required bind:checked={ignoreOtherColumns} /> {$t('ignore')}</label>
      {/if}
      <p class="soft">{$t(hasStations ? 'effect.stations' : 'effect.drivers')}</p>
    </Form>
  {/if}
{/if}

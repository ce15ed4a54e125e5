<script lang="ts">
  // The latest requests between the node and a backend, newest first.
  import { integer, visible } from '../../../shared/format';
  import { resource } from '../../../shared/resource.svelte';
  import Badge from '../../../shared/ui/Badge.svelte';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import Table from '../../../shared/ui/Table.svelte';
  import { control, language, when } from '../world';
  import { refreshMs } from './api';
  import { hasFailed } from './model';
  import { t } from './ocpi.texts';

  const { name }: { name: string } = $props();

  let onlyFailed = $state(false);
  let bodies = $state(false);
  const trace = resource(
    (signal) => control.get('/ocpi/connections/{name}/trace', signal, { name, bodies }),
    refreshMs);
  const columns = $derived((['time', 'direction', 'response', 'request'] as const)
    .map((key) => ({ key, label: $t(`trace.${key}`) })));
</script>

<p class="soft">{$t('trace.meaning')}</p>
<Loaded from={trace}>
  {#snippet children(entries)}
    <Table
      label={$t('tab.trace')}
      rows={entries.filter((each) => !onlyFailed || hasFailed(each)).reverse()}
      {columns}
      idOf={(row) => String(row.number)}
      searchText={(row) => `${row.method} ${row.path} ${row.message ?? ''}`}
    >
      {#snippet filters()}
        <label><input type="checkbox" bind:checked={onlyFailed} /> {$t('trace.onlyFailed')}</label>
        <label><input type="checkbox" bind:checked={bodies} /> {$t('trace.bodies')}</label>
      {/snippet}
      {#snippet cell(row, key)}
        {#if key === 'time'}<time datetime={row.at}>{$when(row.at, 'full')}</time>
        {:else if key === 'direction'}{$t(row.incoming ? 'trace.in' : 'trace.out')}
        {:else if key === 'response'}
          <Badge
            text={row.httpStatus === 0
              ? $t('trace.noResponse')
              : `${row.httpStatus} · ${row.ocpiStatus === 0 ? '—' : row.ocpiStatus}`}
            tone={hasFailed(row) ? 'bad' : 'good'}
          />
          <span class="soft small">{integer(row.durationMs, $language)} ms</span>
        {:else}
          <code>{row.method} {visible(row.path)}</code>
          {#if row.message}<p class="small" lang="en">{visible(row.message)}</p>{/if}
          {#each ['request', 'response'] as const as part (part)}
            {#if row[part]}
              <details>
                <summary class="small">{$t(`trace.body.${part}`)}</summary>
                <code>{visible(row[part])}</code>
              </details>
            {/if}
          {/each}
        {/if}
      {/snippet}
    </Table>
  {/snippet}
</Loaded>

<style>
  time,
  span {
    white-space: nowrap;
  }

  code {
    font-size: 0.85rem;
    overflow-wrap: anywhere;
  }

  summary {
    padding: 0.15rem 0;
    cursor: pointer;
  }

  :global(td):has(> code) {
    grid-column: 1 / -1;
  }
</style>

<script lang="ts">
  import ScrollText from '@lucide/svelte/icons/scroll-text';
  import { visible } from '../../../shared/format';
  import { resource } from '../../../shared/resource.svelte';
  import Empty from '../../../shared/ui/Empty.svelte';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import Table from '../../../shared/ui/Table.svelte';
  import { when } from '../world';
  import { readLog, refreshMs } from './api';
  import { t } from './charger.texts';

  const { id }: { id: string } = $props();

  const log = resource(
    async (signal) => (await readLog(id, signal)).map((entry, i) => ({ ...entry, id: String(i) })),
    refreshMs,
  );
  const columns = $derived(
    (['time', 'direction', 'message'] as const).map((key) => ({ key, label: $t(key) })));
</script>

<Loaded from={log}>
  {#snippet children(rows)}
    {#if rows.length === 0}
      <Empty title={$t('log.none')} text={$t('log.text')} icon={ScrollText} />
    {:else}
      <p class="soft">{$t('log.text')}</p>
      <Table label={$t('log')} {rows} {columns} idOf={(row) => row.id} searchText={(row) => row.text}>
        {#snippet cell(row, key)}
          {#if key === 'time'}<time datetime={row.at}>{$when(row.at, 'full')}</time>
          {:else if key === 'direction'}
            <span>{$t(row.isFromStation ? 'received' : 'sent')} · {row.protocol}</span>
          {:else}<code>{visible(row.text)}</code>{/if}
        {/snippet}
      </Table>
    {/if}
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

  :global(td):has(> code) {
    grid-column: 1 / -1;
  }
</style>

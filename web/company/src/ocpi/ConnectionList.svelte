<script lang="ts">
  import { integer, relative, visible } from '../../../shared/format';
  import Badge from '../../../shared/ui/Badge.svelte';
  import Table from '../../../shared/ui/Table.svelte';
  import type { Tone } from '../../../shared/ui/types';
  import { language, wallMs } from '../world';
  import { connectionLink, type Connection } from './api';
  import { isCpo } from './model';
  import { label, t } from './ocpi.texts';

  const { connections }: { connections: Connection[] } = $props();

  const tones: Record<string, Tone> = { ONLINE: 'good', OFFLINE: 'bad', WAITING: 'wait' };
  const columns = $derived([
    ...(['connection', 'state', 'parties', 'lastSeen'] as const)
      .map((key) => ({ key, label: $t(key) })),
    ...(['evses', 'unsent', 'problems'] as const)
      .map((key) => ({ key, label: $t(key), isNumber: true })),
  ]);
</script>

<Table label={$t('connections')} rows={connections} {columns} idOf={(row) => row.name}>
  {#snippet cell(row, key)}
    {#if key === 'connection'}
      <a href={connectionLink(row.name)}>{row.name}</a>
      {#if row.version}<div class="soft small">OCPI {row.version}</div>{/if}
    {:else if key === 'state'}
      <Badge text={$label(`state.${row.state}`)} tone={tones[row.state] ?? 'calm'} />
    {:else if key === 'parties'}
      {visible((row.roles.length > 0 ? row.roles : row.parties).join(', '))}
    {:else if key === 'lastSeen'}
      {row.lastSeen
        ? relative(row.lastSeen, Math.max($wallMs, Date.parse(row.lastSeen)), $language)
        : '—'}
    {:else if key === 'evses'}{isCpo(row) ? integer(row.evses, $language) : '—'}
    {:else if key === 'unsent'}{integer(row.unsent, $language)}
    {:else if row.problems > 0}
      <a href={connectionLink(row.name, 'problems')}>{integer(row.problems, $language)}</a>
    {:else}0{/if}
  {/snippet}
</Table>

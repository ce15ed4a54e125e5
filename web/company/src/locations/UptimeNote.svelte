<script lang="ts">
  // Above a table of charge points: their uptime may lack the outages before a restore.
  import { when } from '../world';
  import type { Evse } from './api';
  import { t } from './texts';

  const { evses }: { evses: Evse[] } = $props();

  const since = $derived(evses[0]?.uptimeSince);
</script>

{#if since}<p class="note">{$t('uptime.incomplete', { time: $when(since, 'minute') })}</p>{/if}

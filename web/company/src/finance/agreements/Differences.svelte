<script lang="ts">
  // The sessions for which the two nodes compute different rebates.
  import { short } from '../../../../shared/format';
  import { resource } from '../../../../shared/resource.svelte';
  import Loaded from '../../../../shared/ui/Loaded.svelte';
  import { cash, control } from '../../world';
  import { t } from './agreements.texts';

  const { reference, company }: { reference: string; company: string } = $props();

  // Each node reads the period's statement twice.
  const timeoutMs = 300_000;
  const lines = resource((signal) =>
    control.within(timeoutMs).get('/rebates/{reference}/differences', signal, { reference }));
</script>

<Loaded from={lines}>
  {#snippet children(all)}
    {#if all.length === 0}
      <p class="soft">{$t('same')}</p>
    {:else}
      <table aria-label={$t('compare')}>
        <thead>
          <tr>
            <th scope="col">{$t('session')}</th>
            <th scope="col" class="number">{$t('ours')}</th>
            <th scope="col" class="number">{company}</th>
          </tr>
        </thead>
        <tbody>
          {#each all as { id, own, partners } (id)}
            <tr>
              <td><code title={id}>{short(id)}</code></td>
              <td class="number">{own === null ? '–' : $cash(own)}</td>
              <td class="number">{partners === null ? '–' : $cash(partners)}</td>
            </tr>
          {/each}
        </tbody>
      </table>
    {/if}
  {/snippet}
</Loaded>

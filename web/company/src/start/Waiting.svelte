<script lang="ts">
  // Replaces the dashboard until the members have admitted this company.
  import Copy from '../../../shared/ui/Copy.svelte';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import type { Facts } from '../answers';
  import { t } from './start.texts';

  const { facts }: { facts: Facts } = $props();

  const { phase, self, identityKey, proposals } = $derived(facts.network);
  const proposal = $derived(proposals.find((each) => each.joiningIdentity === identityKey));
  const unreached = $derived(facts.status.health.filter((each) => each.action === 'connectForAdmission'));
</script>

<PageHeader title={$t('wait.title')} />
<div class="card stack">
  <p>{$t('wait.send')}</p>
  <p><strong>{$t('wait.key', { company: self })}</strong></p>
  <p><code>{identityKey}</code></p>
  <div class="actions"><Copy value={identityKey} what={$t('wait.key', { company: self })} labeled /></div>
  <p class="note" role="status">
    {#if phase !== 'RUNNING'}{$t('wait.connecting')}
    {:else if proposal === undefined}{$t('wait.noVote')}
    {:else if proposal.approved}{$t('wait.approved')}
    {:else}{$t('wait.votes', { n: proposal.votes.length, needed: proposal.votesNeeded })}{/if}
  </p>
  {#each unreached as { subject, partner } (subject)}
    <p class="note bad">{$t('wait.noConnection', { company: self, other: partner ?? '' })}</p>
  {/each}
  <p class="soft">{$t('wait.leave')}</p>
</div>

<style>
  code {
    overflow-wrap: anywhere;
    user-select: all;
  }
</style>

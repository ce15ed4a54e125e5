<script lang="ts">
  // Creates payment files, or imports bank statements and shows what they prove.
  import { resource } from '../../../../shared/resource.svelte';
  import Loaded from '../../../../shared/ui/Loaded.svelte';
  import { control } from '../../world';
  import type { Decide } from './api';
  import { t } from './bank.texts';
  import EntryItem from './EntryItem.svelte';
  import MatchItem from './MatchItem.svelte';
  import PaymentFiles from './PaymentFiles.svelte';
  import Ready from './Ready.svelte';
  import ToPay from './ToPay.svelte';
  import Upload from './Upload.svelte';

  const { step }: { step: 'pay' | 'bank' } = $props();

  const bank = resource((signal) => Promise.all([
    control.get('/bank/review', signal),
    control.get('/bank/payment-files', signal),
  ]));

  const doubts = $derived(bank.data?.[0].payments.filter((each) => each.needsReview) ?? []);

  const decide: Decide = async (action, subject, references, keptBy) => {
    await control.post('/bank/decisions', { action, subject, references, keptBy });
    bank.refresh();
  };
</script>

{#if step === 'bank'}<Upload changed={bank.refresh} />{/if}
<Loaded from={bank}>
  {#snippet children([review, files])}
    {#if step === 'pay'}
      <ToPay {review} {files} {decide} changed={bank.refresh} />
      {#if files.length > 0}<PaymentFiles {files} />{/if}
    {:else}
      {#if !review.checksAccount}
        <p class="note">{$t('noAccount')} <a href="#/finance/accounts">{$t('noAccount.add')}</a></p>
      {/if}
      <Ready {review} changed={bank.refresh} />
      {#if doubts.length > 0 || review.unmatched.length > 0}
        <section class="card stack" aria-label={$t('review')}>
          <h2>{$t('review')}</h2>
          <p class="soft">{$t('review.hint')}</p>
          {#each doubts as match (match.reference)}
            <MatchItem {match} {review} {decide} changed={bank.refresh} />
          {/each}
          {#each review.unmatched as entry (entry.id)}<EntryItem {entry} {review} {decide} />{/each}
          {#if review.omitted > 0}<p class="note">{$t('omitted', { n: review.omitted })}</p>{/if}
        </section>
      {/if}
      {#if review.decided.length > 0}
        <details class="card">
          <summary>{$t('decided', { n: review.decided.length })}</summary>
          <div class="stack">
            {#each review.decided as entry (entry.id)}<EntryItem {entry} {review} {decide} />{/each}
          </div>
        </details>
      {/if}
    {/if}
  {/snippet}
</Loaded>

<style>
  summary {
    cursor: pointer;
  }

  details[open] summary {
    margin-bottom: 0.75rem;
  }
</style>

<script lang="ts">
  // Explains why the details of a trip are missing, and shows the amounts that are public.
  import type { Withheld } from '../api';
  import { t } from '../world';
  import Amount from './Amount.svelte';

  const { amounts = [], more = '' }: { amounts?: Withheld['amounts']; more?: string } = $props();

  const labelOf = (kind: string) => {
    const key = `withheld.${kind}`;
    return t.has(key) ? $t(key) : kind;
  };
</script>

<p class="note">{$t('withheld.why')} {more} <a href="#/sign-in">{$t('access.signIn')}</a></p>
{#if amounts.length > 0}
  <section class="card">
    <dl class="facts">
      {#each amounts as { kind, amount }, i (i)}
        <dt>{labelOf(kind)}</dt>
        <dd><Amount value={amount} /></dd>
      {/each}
    </dl>
  </section>
{/if}

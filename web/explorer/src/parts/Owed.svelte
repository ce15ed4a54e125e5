<script lang="ts">
  // What is owed for a charge, with its original amount if a credit lowered it.
  import { money } from '../../../shared/format';
  import type { Money } from '../api';
  import { language, t } from '../world';
  import Amount from './Amount.svelte';

  const { charge }: { charge: { total: Money | null; remaining: Money | null } } = $props();
</script>

<span>
  <Amount value={charge.remaining ?? charge.total} />
  {#if charge.remaining && charge.total}
    <span class="soft small">{$t('cdrs.was', { amount: money(charge.total, $language) })}</span>
  {/if}
</span>

<script lang="ts">
  // A period as two matrices, each of which must leave every company with its position.
  import type { Settlement } from '../api';
  import type { Finding } from '../claims';
  import { makes, standing } from '../netting';
  import { t } from '../world';
  import DebtMatrix from './DebtMatrix.svelte';

  interface Props {
    settlement: Settlement;
    /** Of its positions and payments: false ones may add up as well as true ones. */
    finding: Finding | null;
  }
  const { settlement, finding }: Props = $props();

  const { debts, positions } = $derived(settlement);
  const payments = $derived(standing(settlement.payments));
</script>

<section class="card" aria-labelledby="before">
  <h2 id="before">{$t('matrix.before')}</h2>
  {#if debts === null}<p class="soft">{$t('matrix.missing')}</p>
  {:else}
    <DebtMatrix {debts} caption={$t('matrix.before')} />
    {#if !makes(debts, positions)}<p class="wrong" role="alert">{$t('matrix.beforeWrong')}</p>
    {:else if finding?.state !== 'lie'}<p class="soft">{$t('matrix.beforeSame')}</p>{/if}
  {/if}
</section>
<section class="card" aria-labelledby="after">
  <h2 id="after">{$t('matrix.after')}</h2>
  <DebtMatrix debts={payments} caption={$t('matrix.after')} />
  {#if !makes(payments, positions)}<p class="wrong" role="alert">{$t('matrix.afterWrong')}</p>
  {:else if finding?.state === 'checked'}<p class="good">{$t('matrix.afterSame')}</p>
  {:else if finding?.state !== 'lie'}<p class="soft">{$t('matrix.afterAsShown')}</p>{/if}
</section>

<style>
  p {
    margin-top: 0.6rem;
  }

  .good {
    color: var(--accent);
  }

  .wrong {
    padding: 0.6rem 0.9rem;
    border-left: 3px solid;
    background: var(--bad-wash);
    color: var(--bad);
    font-weight: 650;
  }
</style>

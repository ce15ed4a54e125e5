<script lang="ts">
  import type { Transaction } from '../api';
  import { t } from '../i18n/terms.texts';
  import { termsOf } from '../terms';

  interface Props {
    transaction: Transaction;
  }
  const { transaction }: Props = $props();
</script>

<section class="card" aria-labelledby="terms">
  <h2 id="terms">{$t('title')}</h2>
  <dl>
    {#each termsOf(transaction) as each (each)}
      <div>
        <dt>{$t(`term.${each}`)}</dt>
        <dd class="soft">{$t(`meaning.${each}`)}</dd>
      </div>
    {/each}
  </dl>
</section>

<style>
  dl {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(18rem, 100%), 1fr));
    gap: 0.6rem 1.8rem;
    margin: 0;
  }

  dt {
    font-weight: 600;
  }

  dd {
    margin: 0;
  }
</style>

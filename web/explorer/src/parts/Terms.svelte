<script lang="ts">
  import type { Transaction } from '../api';
  import { terms as en } from '../i18n/terms.en';
  import { terms as pt } from '../i18n/terms.pt';
  import { termsOf } from '../terms';
  import { language, t } from '../world';

  interface Props {
    transaction: Transaction;
  }
  const { transaction }: Props = $props();

  const words = $derived($language === 'en' ? en : pt);
</script>

<section class="card" aria-labelledby="terms">
  <h2 id="terms">{$t('transaction.terms')}</h2>
  <dl>
    {#each termsOf(transaction) as each (each)}
      <div>
        <dt>{words[each][0]}</dt>
        <dd class="soft">{words[each][1]}</dd>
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

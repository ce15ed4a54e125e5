<script lang="ts">
  import { integer, money } from '../shared/format';
  import { language } from '../shared/reader';
  import { t } from './demo.texts';
  import type { Forgery } from './state';

  const { forgery }: { forgery: Forgery } = $props();

  const amount = (cents: number) => money({ amount: cents, currency: forgery.currency }, $language);
</script>

<div class="note bad">
  <p>
    <strong>{$t('forgery.block', { height: integer(forgery.height, $language) })}</strong>
    <del>{amount(forgery.original)}</del> → <ins>{amount(forgery.forged)}</ins>
  </p>
  <ul>
    {#each forgery.reasons as reason (reason)}
      {const key = $derived(`reason.${reason}`)}
      <li>{$t(t.has(key) ? key : 'reason.other')}</li>
    {/each}
  </ul>
</div>

<style>
  strong {
    margin-right: 0.5rem;
  }

  ins {
    text-decoration: none;
  }

  ul {
    margin: 0.2rem 0 0;
    padding-left: 1.1rem;
  }
</style>

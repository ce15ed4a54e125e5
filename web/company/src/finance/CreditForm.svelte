<script lang="ts">
  // The creditor lowers its own charge without a dispute.
  import type { Money } from '../answers';
  import Action from '../parts/Action.svelte';
  import { cash, control } from '../world';
  import { parseAmount } from './amounts';
  import { t } from './disputes.texts';

  const { id, total, done }: { id: string; total: Money; done: () => void } = $props();

  let text = $state('');
  const amount = $derived(parseAmount(text, total.currency));
  const isValid = $derived(amount !== null && amount < total.amount);

  async function credit() {
    await control.submit('CreditCdr', { session: id, owed: { amount, currency: total.currency } });
    done();
  }
</script>

<Action
  label={$t('lower')}
  meaning={$t('lower.means', { total: $cash(total) })}
  needs="money"
  ready={isValid}
  act={credit}
>
  <label class="field">
    <span>{$t('lower.to', { currency: total.currency })}</span>
    <input inputmode="decimal" bind:value={text} aria-invalid={text !== '' && !isValid} />
    <small>{$t('admit.hint', { total: $cash(total) })}</small>
  </label>
</Action>

<script lang="ts">
  // The creditor lowers its own charge without a dispute.
  import { resource } from '../../../shared/resource.svelte';
  import type { Money } from '../answers';
  import Action from '../parts/Action.svelte';
  import { cash, control, may } from '../world';
  import { parseAmount } from './amounts';
  import { t } from './disputes.texts';

  const { id, total, done }: { id: string; total: Money; done: () => void } = $props();

  const isAllowed = $derived($may('money'));
  const charge = resource(
    async (signal) => (isAllowed ? control.get('/adjustments/charge', signal, { id }) : null), 60_000);
  const outside = $derived(charge.data?.isOnLedger === false ? charge.data.owed : null);
  const standing = $derived(outside ?? total);

  let text = $state('');
  const amount = $derived(parseAmount(text, total.currency));
  const isValid = $derived(amount !== null && amount < standing.amount);

  async function credit() {
    if (amount === null) {
      return;
    }
    const owed = { amount, currency: total.currency };
    await (outside === null
      ? control.submit('CreditCdr', { session: id, owed })
      : control.post('/adjustments', { charge: id, owed }))
      // The block of a rejected credit can be the one in which the charge leaves the ledger.
      .finally(() => charge.refresh());
    done();
  }
</script>

{#if standing.amount < total.amount}
  <a href="#/finance/agreements">{$t('lower.done', { amount: $cash(standing) })}</a>
{/if}
<Action
  label={$t('lower')}
  meaning={$t(outside === null ? 'lower.means' : 'lower.outside', { total: $cash(standing) })}
  needs="money"
  ready={isValid}
  act={credit}
>
  <label class="field">
    <span>{$t('lower.to', { currency: total.currency })}</span>
    <input inputmode="decimal" bind:value={text} aria-invalid={text !== '' && !isValid} />
    <small>{$t('admit.hint', { total: $cash(standing) })}</small>
  </label>
</Action>

<script lang="ts">
  // Records how much of a payment or a refund is settled.
  import { decimalDigits, exponent } from '../../../shared/format';
  import { parseAmount } from '../finance/amounts';
  import Action from '../parts/Action.svelte';
  import { cash, control } from '../world';
  import type { PartnerPayment } from './api';
  import { t } from './partners.texts';

  const { payment, changed }: { payment: PartnerPayment; changed: () => void } = $props();

  const currency = $derived(payment.total.currency);
  const whole = $derived(Math.abs(payment.total.amount));
  const isRefund = $derived(payment.total.amount < 0);
  const openLabel = $derived($t(isRefund ? 'settle.refund' : 'settle'));
  // A string stays equal across refreshes, so they do not undo an edit.
  const due = $derived(decimalDigits(whole - Math.abs(payment.setOff?.amount ?? 0), exponent(currency)));
  let typed = $derived(due);
  const amount = $derived(parseAmount(typed, currency));
  const isValid = $derived(amount !== null && amount <= whole);

  const settle = () => control.post('/outside/payments', {
    reference: payment.reference, paid: { amount: (amount ?? 0) * (isRefund ? -1 : 1), currency },
  }).then(changed);
</script>

<Action
  label={payment.state === 'PAID' ? $t('settle.correct') : openLabel}
  meaning={$t(isRefund ? 'means.refund' : 'means.settle', {
    party: payment.party, total: $cash({ amount: whole, currency }),
  })}
  needs="money"
  quiet
  ready={isValid}
  act={settle}
>
  <label class="field">
    <span>{$t('amount')} ({currency})</span>
    <input inputmode="decimal" bind:value={typed} aria-invalid={!isValid} />
    <small>{$t('settle.hint')}</small>
  </label>
</Action>

<script lang="ts">
  // A company does not owe a bill or a penalty, or not all of it.
  import { exponent, isDigest } from '../../../shared/format';
  import type { Money } from '../answers';
  import { readPrice } from '../tariffs/draft';
  import { cash, control, t } from '../world';
  import Action from './Action.svelte';
  import Evidence from './Evidence.svelte';

  interface Props {
    /** Of a bill its session; of a penalty the leg. */
    id: string;
    total: Money;
    isPenalty?: boolean;
    done: () => Promise<void>;
  }
  const { id, total, isPenalty = false, done }: Props = $props();

  const reasons = [
    'LESS_ENERGY', 'LESS_TIME', 'CABLE_LOCKED', 'OTHER_DRIVER', 'PAID_THERE',
  ] as const;
  let reason = $state<(typeof reasons)[number]>('LESS_ENERGY');
  let evidence = $state('');
  let text = $state('0');
  const admitted = $derived.by(() => {
    const micros = readPrice(text);
    const unit = 10 ** (6 - exponent(total.currency));
    return micros === null || micros % unit !== 0 || micros / unit >= total.amount
      ? null : micros / unit;
  });

  async function dispute() {
    await control.submit('DisputeCdr', {
      session: id, reason: isPenalty ? 'OTHER_SIDE' : reason, evidence,
      admitted: { amount: admitted, currency: total.currency },
    });
    await done();
  }
</script>

<Action
  label={$t('dispute.open')}
  meaning={$t(isPenalty ? 'penalty.openMeans' : 'dispute.openMeans', { total: $cash(total) })}
  needs="money"
  ready={admitted !== null && isDigest(evidence)}
  act={dispute}
  quiet
>
  <div class="fields">
    {#if !isPenalty}
      <label class="field"
        ><span>{$t('dispute.reason')}</span><select bind:value={reason}>
          {#each reasons as each (each)}<option value={each}>{$t(`reason.${each}`)}</option>{/each}
        </select></label
      >
    {/if}
    <label class="field"
      ><span>{$t('dispute.admit', { currency: total.currency })}</span><input
        inputmode="decimal"
        size="10"
        bind:value={text}
        aria-invalid={admitted === null}
      /></label
    >
  </div>
  <Evidence bind:hash={evidence} />
</Action>

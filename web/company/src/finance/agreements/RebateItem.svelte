<script lang="ts">
  import Badge from '../../../../shared/ui/Badge.svelte';
  import type { Tone } from '../../../../shared/ui/types';
  import type { components } from '../../api-types';
  import Action from '../../parts/Action.svelte';
  import { cash, control, named, when } from '../../world';
  import { paysRebate } from '../tasks';
  import { t } from './agreements.texts';
  import Differences from './Differences.svelte';

  interface Props { rebate: components['schemas']['Rebate']; self: string; changed: () => void }
  const { rebate, self, changed }: Props = $props();

  const tones: Record<string, Tone> = {
    PAID: 'good', LAPSED: 'calm', DIFFERS: 'bad', UNCLEAR: 'bad', OVERDUE: 'bad',
  };
  const { reference, period, cpo, emsp, total, partnersTotal, state: stage, due } = $derived(rebate);
  const key = $derived(`rebate.${stage}`);
  const company = $derived($named(cpo === self ? emsp : cpo));
  const pays = $derived(paysRebate(rebate, self));
  const amount = $derived($cash({ ...total, amount: Math.abs(total.amount) }));
  const isDue = $derived(stage === 'DUE' || stage === 'OVERDUE');
  const step = $derived(pays ? 'report' : 'confirm');

  let isComparing = $state(false);

  async function markPaid() {
    await control.post('/rebates/paid', { reference });
    changed();
  }
</script>

<li class="stack" aria-label={reference}>
  <div>
    <p class="row spread">
      <strong>{$t(pays ? 'to' : 'by', { amount, company })}</strong>
      <Badge text={t.has(key) ? $t(key) : stage} tone={tones[stage] ?? 'wait'} />
    </p>
    <p class="soft small">
      {$t('period', { n: period })} · <code>{reference}</code>
      {#if isDue && due !== null}· {$t('due', { time: $when(due, 'day') })}{/if}
    </p>
  </div>
  {#if stage === 'DIFFERS' && partnersTotal !== null}
    <p>
      {$t('partners', { company, amount: $cash(partnersTotal) })}
      <button type="button" class="link" onclick={() => (isComparing = true)}>{$t('compare')}</button>
    </p>
    {#if isComparing}<Differences {reference} {company} />{/if}
  {:else if stage === 'UNCLEAR'}
    <p>{$t('unclear', { company })}</p>
    <Action label={$t(step)} meaning={$t('means.unclear', { company })} needs="money" quiet act={markPaid} />
  {:else if isDue || (!pays && stage === 'REPORTED')}
    {@const meaning = $t(`means.${step}`, { amount, company, reference })}
    <Action label={$t(step)} {meaning} needs="money" quiet act={markPaid} />
  {/if}
</li>

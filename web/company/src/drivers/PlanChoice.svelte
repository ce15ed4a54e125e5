<script lang="ts">
  // Shows and changes the retail plan of a driver, of a card without a driver, or of several drivers.
  import { visible } from '../../../shared/format';
  import { connectionIn } from '../ocpi/model';
  import Action from '../parts/Action.svelte';
  import { control } from '../world';
  import type { Plan } from './api';
  import { t } from './plans.texts';

  type Holder = { driver: string } | { card: number } | { drivers: string[] };
  interface Props { plans: Plan[]; holder: Holder; changed: () => void }
  const { plans, holder, changed }: Props = $props();

  const current = $derived(plans.find((each) => ('driver' in holder
    ? each.drivers.includes(holder.driver)
    : 'card' in holder && each.cards.includes(holder.card)))?.name ?? '');
  // Several drivers can have different plans, so none is preselected for them.
  const preselected = $derived('drivers' in holder ? null : current);
  // It depends only on a string, so a refresh does not undo the choice.
  let chosen = $derived(preselected);
  // The default plan does not apply to payment providers and roaming partners.
  const usual = $derived(
    'driver' in holder && connectionIn(holder.driver) ? undefined : plans.find((each) => each.isDefault));
  const fallback = $derived(usual ? $t('default.named', { name: visible(usual.name) }) : $t('list'));

  const assign = () =>
    control.post('/plans/assigned', { plan: chosen === '' ? null : chosen, ...holder }).then(changed);
</script>

{#if !('drivers' in holder)}
  <span>{$t('plan')}: <strong>{current === '' ? fallback : visible(current)}</strong></span>
{/if}
<Action
  label={$t('choose')}
  meaning={$t('edit.means')}
  needs="money"
  ready={chosen !== null}
  act={assign}
  quiet={'card' in holder}
>
  <label class="field">
    <span>{$t('plan')}</span>
    <select bind:value={chosen}>
      <option value="">{fallback}</option>
      {#each plans as { name } (name)}<option value={name}>{visible(name)}</option>{/each}
    </select>
  </label>
</Action>

<script lang="ts">
  // Creates a retail plan, or changes the rules of one.
  import Plus from '@lucide/svelte/icons/plus';
  import Action from '../parts/Action.svelte';
  import RuleFields from '../prices/RuleFields.svelte';
  import { emptyRule, toDraft, toRule } from '../prices/rules';
  import { control, homeCurrency } from '../world';
  import type { Plan } from './api';
  import { t } from './plans.texts';

  interface Props { plan?: Plan; all: Plan[]; operators: string[]; changed: () => void }
  const { plan, all, operators, changed }: Props = $props();

  const initial = () => plan?.rules.map(toDraft) ?? [emptyRule(all[0]?.rules[0]?.currency ?? homeCurrency())];
  let name = $state('');
  let drafts = $state(initial());
  const rules = $derived(drafts.map(toRule).filter((each) => each !== null));
  const isTaken = $derived(all.some((each) => each.name === name.trim()));

  async function save() {
    await control.post('/plans', { name: plan?.name ?? name, rules });
    if (!plan) {
      [name, drafts] = ['', initial()];
    }
    changed();
  }
</script>

<Action
  label={$t(plan ? 'edit' : 'add')}
  meaning={$t(plan ? 'edit.means' : 'add.means')}
  needs="money"
  {...!plan && { icon: Plus, primary: true }}
  ready={rules.length === drafts.length && !isTaken}
  act={save}
>
  {#if !plan}
    <label class="field">
      <span>{$t('name')}</span><input required maxlength="30" aria-invalid={isTaken} bind:value={name} />
    </label>
    {#if isTaken}<p class="note">{$t('taken')}</p>{/if}
  {/if}
  <RuleFields bind:rules={drafts} retail={operators} />
</Action>

<script lang="ts">
  import Action from '../../parts/Action.svelte';
  import RuleFields from '../../prices/RuleFields.svelte';
  import { emptyRule, toRule } from '../../prices/rules';
  import { control, named, homeCurrency } from '../../world';
  import { t } from './agreements.texts';

  interface Props { self: string; others: string[]; changed: () => void }
  const { self, others, changed }: Props = $props();

  let chosen = $state('');
  let gives = $state(true);
  let drafts = $state([emptyRule(homeCurrency())]);
  const terms = $state({ reason: '', from: '', until: '', noticeDays: 30, paymentDays: 30 });
  const partner = $derived(chosen || (others[0] ?? ''));
  const rules = $derived(drafts.map(toRule).filter((each) => each !== null));

  const timeOf = (typed: string) => (typed === '' ? null : new Date(typed).toISOString());

  async function propose() {
    const [cpo, emsp] = gives ? [self, partner] : [partner, self];
    await control.post(
      '/agreements', { ...terms, cpo, emsp, rules, from: timeOf(terms.from), until: timeOf(terms.until) });
    changed();
  }
</script>

<Action
  label={$t('propose')}
  meaning={$t('propose.means')}
  needs="money"
  primary
  ready={rules.length === drafts.length && terms.reason.trim() !== ''}
  act={propose}
>
  <label class="field">
    <span>{$t('partner')}</span>
    <select value={partner} onchange={(event) => (chosen = event.currentTarget.value)}>
      {#each others as each (each)}<option value={each}>{$named(each)}</option>{/each}
    </select>
  </label>
  <label class="field">
    <span>{$t('direction')}</span>
    <select bind:value={gives}>
      <option value={true}>{$t('direction.gives')}</option>
      <option value={false}>{$t('direction.gets')}</option>
    </select>
  </label>
  <RuleFields bind:rules={drafts} cpo={gives ? self : partner} />
  <label class="field"><span>{$t('reason')}</span><input required maxlength="500" bind:value={terms.reason} /></label>
  <div class="grid" style:--column="11rem">
    <label class="field"><span>{$t('from')}</span><input type="datetime-local" bind:value={terms.from} /></label>
    <label class="field"><span>{$t('until')}</span><input type="datetime-local" bind:value={terms.until} /></label>
    <label class="field">
      <span>{$t('noticeDays')}</span><input type="number" min="0" max="366" required bind:value={terms.noticeDays} />
    </label>
    <label class="field">
      <span>{$t('paymentDays')}</span><input type="number" min="1" max="366" required bind:value={terms.paymentDays} />
    </label>
  </div>
</Action>

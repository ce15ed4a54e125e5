<script lang="ts">
  // Edits a list of price rules. As in a tariff, the prices include tax.
  import { named } from '../world';
  import { t } from './prices.texts';
  import { emptyRule, readEnergy, readOther, readPrice, withTax, type RuleDraft } from './rules';
  import Samples from './Samples.svelte';

  interface Props {
    rules: RuleDraft[];
    /** The operators to which a rule can be limited. With them, it has the fields of a retail plan. */
    retail?: string[];
    /** The operator that gives the discount of an agreement. */
    cpo?: string;
  }
  let { rules = $bindable(), retail, cpo }: Props = $props();

  const retailPrices = $derived(retail ? ['perKwh', 'perSession', 'listMax'] as const : []);
  const priceLabel = (rule: RuleDraft, label: string) =>
    $t(rule.isNet ? 'withoutTax' : 'withTax', { label });
</script>

{#each rules as rule, at (rule)}
  <div class="card stack" role="group" aria-label={$t('rule', { n: at + 1 })}>
    {#if rules.length > 1}
      <p class="row spread">
        <strong>{$t('rule', { n: at + 1 })}</strong>
        <button type="button" class="link" onclick={() => rules.splice(at, 1)}>{$t('remove')}</button>
      </p>
    {/if}
    <div class="grid" style:align-items="end" style:--column="11rem">
      {#if retail}
        <label class="field">
          <span>{$t('cpo')}</span>
          <select bind:value={rule.cpo}>
            <option value="">{$t('cpo.all')}</option>
            {#each retail as each (each)}<option value={each}>{$named(each)}</option>{/each}
          </select>
        </label>
      {/if}
      <label class="field">
        <span>{$t('current')}</span>
        <select bind:value={rule.current}>
          <option value="">{$t('both')}</option>
          <option>AC</option>
          <option>DC</option>
        </select>
      </label>
      <label class="field">
        <span>{$t('currency')}</span><input size="4" maxlength="3" required bind:value={rule.currency} />
      </label>
      <label class="field">
        <span>{$t('kind')}</span>
        <select bind:value={rule.isFixed} onchange={() => (rule.energy = '')}>
          <option value={false}>{$t('kind.share')}</option>
          <option value={true}>{$t('kind.fixed')}</option>
        </select>
      </label>
      <label class="field">
        <span>{rule.isFixed ? priceLabel(rule, $t('energy.fixed')) : $t('energy.share')}</span>
        <input
          inputmode="decimal"
          required
          disabled={rule.taxRate === undefined}
          aria-invalid={rule.energy !== '' && readEnergy(rule) === null}
          bind:value={rule.energy}
        />
      </label>
      <label class="field">
        <span>{$t('other')}</span>
        <input inputmode="decimal" required aria-invalid={readOther(rule) === null} bind:value={rule.other} />
      </label>
      {#each retailPrices as name (name)}
        <label class="field">
          <span>{priceLabel(rule, $t(name))}</span>
          <input
            inputmode="decimal"
            required={name === 'listMax' && rule.isFixed}
            disabled={rule.taxRate === undefined}
            aria-invalid={readPrice(rule[name]) === null}
            bind:value={rule[name]}
          />
        </label>
      {/each}
    </div>
    {#if retail && rule.isFixed}<p class="soft small">{$t('listMax.why')}</p>{/if}
    <Samples
      {rule}
      {cpo}
      found={(rate: number, isNet: boolean) => { Object.assign(rule, withTax(rule, rate), { isNet }); }}
    />
  </div>
{/each}
<p class="row">
  <button type="button" class="link" onclick={() => rules.push(emptyRule(rules[0]?.currency ?? ''))}>
    {$t('add')}
  </button>
  {#if rules.length > 1}<span class="soft small">{$t('order')}</span>{/if}
</p>

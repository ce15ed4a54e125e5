<script lang="ts">
  // Edits a list of price rules.
  import { t } from './prices.texts';
  import { emptyRule, readEnergy, readOther, type RuleDraft } from './rules';

  let { rules = $bindable() }: { rules: RuleDraft[] } = $props();
</script>

{#each rules as rule, at (rule)}
  <div class="card stack" role="group" aria-label={$t('rule', { n: at + 1 })}>
    {#if rules.length > 1}
      <p class="row spread">
        <strong>{$t('rule', { n: at + 1 })}</strong>
        <button type="button" class="link" onclick={() => rules.splice(at, 1)}>{$t('remove')}</button>
      </p>
    {/if}
    <div class="grid" style:--column="11rem">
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
        <select bind:value={rule.isFixed}>
          <option value={false}>{$t('kind.share')}</option>
          <option value={true}>{$t('kind.fixed')}</option>
        </select>
      </label>
      <label class="field">
        <span>{$t(rule.isFixed ? 'energy.fixed' : 'energy.share')}</span>
        <input
          inputmode="decimal"
          required
          aria-invalid={rule.energy !== '' && readEnergy(rule) === null}
          bind:value={rule.energy}
        />
      </label>
      <label class="field">
        <span>{$t('other')}</span>
        <input inputmode="decimal" required aria-invalid={readOther(rule) === null} bind:value={rule.other} />
      </label>
    </div>
  </div>
{/each}
<p class="row">
  <button type="button" class="link" onclick={() => rules.push(emptyRule(rules[0]?.currency ?? ''))}>
    {$t('add')}
  </button>
  {#if rules.length > 1}<span class="soft small">{$t('order')}</span>{/if}
</p>

<script lang="ts">
  // The rules in force, and a form that proposes new ones.
  import { go } from '../../../shared/router';
  import { changesOf, ruleName, ruleValue, type Rules } from '../../../shared/rules';
  import type { RulesAnswer } from '../answers';
  import Action from '../parts/Action.svelte';
  import { control, language, may } from '../world';
  import Changes from './Changes.svelte';
  import { label, t } from './network.texts';
  import { entryOf, fields, isDuration, unitMs, valueOf, type Entry, type Field } from './ruleFields';

  const { current }: { current: RulesAnswer } = $props();

  const rules: Rules = $derived(current.rules);
  /** The entries that the user changed; null while the form is closed. */
  let edits = $state<Record<string, Entry> | null>(null);

  const entry = (field: Field) => edits?.[field.name] ?? entryOf(field, rules[field.name]);
  const edit = (field: Field, change: object) =>
    (edits = { ...edits, [field.name]: { ...entry(field), ...change } });
  const invalid = $derived(fields.filter((field) => valueOf(field, entry(field)) === null));
  const proposed: Rules = $derived({
    ...rules,
    ...Object.fromEntries(fields.map((field) => [field.name, valueOf(field, entry(field))])),
    version: current.rules.version + 1,
  } as Rules);
  const changes = $derived(invalid.length > 0 ? [] : changesOf(rules, proposed, $language));
  const format = (field: Field, value: number) => ruleValue(field.name, value, $language);

  async function propose() {
    await control.submit('SetRules', { rules: proposed });
    edits = null;
    if (current.votesNeeded > 1) {
      go('#/network/votes');
    }
  }
</script>

<div class="actions spread">
  <p class="soft">
    {$t('rules.version', {
      version: current.rules.version, edition: current.rules.edition ?? 1, n: current.votesNeeded,
    })}
  </p>
  {#if edits === null && $may('govern')}
    <button type="button" class="button primary" onclick={() => (edits = {})}>{$t('rules.edit')}</button>
  {/if}
</div>

{#each ['reservations', 'billing', 'security'] as const as group (group)}
  <section class="card" aria-labelledby={group}>
    <h2 id={group}>{$t(`group.${group}`)}</h2>
    <ul class="rows">
      {#each fields.filter((each) => each.group === group) as field (field.name)}
        {@const name = ruleName(field.name, $language)}
        {@const value = rules[field.name]}
        <li class="row spread">
          <div class="name">
            <p>{name}</p>
            <p class="soft small">{$label(`help.${field.name}`)}</p>
            {#if invalid.includes(field)}
              <p class="bad small" role="alert">
                {$t('rules.range', { min: format(field, field.min), max: format(field, field.max) })}
              </p>
            {/if}
          </div>
          {#if edits === null}
            <strong>{value === undefined ? $t('notSet') : format(field, value)}</strong>
          {:else}
            <span class="actions">
              <input
                inputmode="decimal"
                size="9"
                aria-label={name}
                aria-invalid={invalid.includes(field)}
                placeholder={field.isOptional ? $t('notSet') : ''}
                value={entry(field).text}
                oninput={(event) => edit(field, { text: event.currentTarget.value })}
              />
              {#if isDuration(field)}
                <select
                  aria-label={$t('unitOf', { name })}
                  value={entry(field).unit}
                  onchange={(event) => edit(field, { unit: event.currentTarget.value })}
                >
                  {#each Object.keys(unitMs) as unit (unit)}
                    <option value={unit}>{$label(`unit.${unit}`)}</option>
                  {/each}
                </select>
              {:else}{field.name === 'creditLimit' ? $t('perCurrency') : '%'}{/if}
            </span>
          {/if}
        </li>
      {/each}
    </ul>
  </section>
{/each}

{#if edits !== null}
  <div class="actions">
    <Action
      label={$t('rules.submit')}
      meaning={$t('rules.means', { n: current.votesNeeded })}
      needs="govern"
      primary
      ready={changes.length > 0}
      act={propose}
    >
      {#if changes.length > 0}<Changes {changes} />
      {:else}<p class="note">{$t(invalid.length > 0 ? 'rules.invalid' : 'rules.unchanged')}</p>{/if}
    </Action>
    <button type="button" class="button" onclick={() => (edits = null)}>{$t('rules.discard')}</button>
  </div>
{/if}

<style>
  .name {
    flex: 1 1 18rem;
    max-width: 38rem;
  }
</style>

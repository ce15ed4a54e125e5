<script lang="ts">
  // The admitted auditors. While the rules are edited, it also adds and removes them.
  import { visible } from '../../../shared/format';
  import { ruleName, type Auditor } from '../../../shared/rules';
  import { language } from '../world';
  import { t } from './network.texts';
  import { withAuditor } from './ruleFields';

  interface Props {
    auditors: readonly Auditor[];
    /** Null while the form is closed. */
    change: ((auditors: Auditor[]) => void) | null;
  }
  const { auditors, change }: Props = $props();

  let name = $state('');
  let key = $state('');
  let isInvalid = $state(false);

  function add() {
    const next = withAuditor(auditors, name, key);
    isInvalid = next === null;
    if (next) {
      change?.(next);
      [name, key] = ['', ''];
    }
  }
</script>

<li class="stack">
  <div>
    <p>{ruleName('auditors', $language)}</p>
    <p class="soft small">{$t('help.auditors')}</p>
  </div>
  {#each auditors as auditor (auditor.key)}
    <p class="row spread">
      <span><strong>{visible(auditor.name)}</strong> <code>{auditor.key}</code></span>
      {#if change}
        <button
          type="button"
          class="button"
          onclick={() => change(auditors.filter((each) => each.key !== auditor.key))}
        >{$t('auditor.remove')}</button>
      {/if}
    </p>
  {:else}<p><strong>{$t('auditor.none')}</strong></p>{/each}
  {#if change}
    <div class="actions">
      <input aria-label={$t('auditor.name')} placeholder={$t('auditor.name')} bind:value={name} />
      <input
        autocapitalize="off"
        spellcheck="false"
        aria-label={$t('auditor.key')}
        placeholder={$t('auditor.key')}
        bind:value={key}
      />
      <button type="button" class="button" onclick={add}>{$t('auditor.add')}</button>
    </div>
    {#if isInvalid}<p class="bad small" role="alert">{$t('auditor.invalid')}</p>{/if}
  {/if}
</li>

<style>
  code {
    overflow-wrap: anywhere;
  }
</style>

<script lang="ts">
  import { visible } from '../../../shared/format';
  import { ruleName, ruleValue } from '../../../shared/rules';
  import { language } from '../world';

  const { rules }: { rules: object } = $props();
</script>

<dl class="facts">
  {#each Object.entries(rules) as [name, value] (name)}
    {#if name !== 'version' && value !== undefined}
      <dt>{visible(ruleName(name, $language))}</dt>
      <dd>{ruleValue(name, value, $language)}</dd>
    {/if}
  {/each}
</dl>

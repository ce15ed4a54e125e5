<script lang="ts">
  import type { Change } from '../../../shared/rules';
  import { t } from './network.texts';

  const { changes }: { changes: Change[] } = $props();
</script>

<ul class="rows">
  {#each changes as { name, label, from, to } (name)}
    <li class="row spread">
      {label}
      <span>{from ?? $t('notSet')} → <strong>{to ?? $t('notSet')}</strong></span>
    </li>
  {/each}
</ul>

<script lang="ts">
  // Bank entries name third parties, so even reading them needs the role.
  import { may } from '../../world';
  import { t } from './bank.texts';
  import Journal from './Journal.svelte';

  const { step }: { step: 'pay' | 'bank' } = $props();
</script>

{#if $may('money')}<Journal {step} />{:else}<p class="card">{$t('noRole')}</p>{/if}

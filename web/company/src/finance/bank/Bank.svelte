<script lang="ts">
  // Bank entries name third parties, so even reading them needs the role.
  import { may } from '../../world';
  import { t } from './bank.texts';
  import Journal from './Journal.svelte';
</script>

{#if $may('money')}<Journal />{:else}<p class="card">{$t('noRole')}</p>{/if}

<script lang="ts">
  import Badge from '../../../shared/ui/Badge.svelte';
  import { label, t } from './settings.texts';

  const { roles, isConfirmed }: { roles: string[]; isConfirmed: boolean } = $props();
</script>

{#each roles.filter((role) => role !== 'look' || roles.length === 1) as role (role)}
  <Badge text={$label(`role.${role}`)} />
{/each}
{#if !isConfirmed}<Badge text={$t('unconfirmed')} tone="bad" />{/if}

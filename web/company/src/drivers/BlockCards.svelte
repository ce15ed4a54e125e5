<script lang="ts">
  // The buttons that block or unblock the selected cards, or all cards of the selected drivers.
  import Action from '../parts/Action.svelte';
  import { control } from '../world';
  import { t } from './drivers.texts';

  interface Props { cards: { numbers: number[] } | { drivers: string[] }; n: number; changed: () => void }
  const { cards, n, changed }: Props = $props();

  // A driver may have a lost card, so cards are unblocked only where they are listed.
  const paths = $derived('numbers' in cards ? ['blocked', 'unblocked'] as const : ['blocked'] as const);
  const change = (path: 'blocked' | 'unblocked') => () => control.post(`/cards/${path}`, cards).then(changed);
</script>

{#if n > 0}
  {#each paths as path (path)}
    <Action label={$t(`bulk.${path}`)} meaning={$t(`bulk.${path}.means`, { n })} needs="operate" act={change(path)} />
  {/each}
{/if}

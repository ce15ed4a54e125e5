<script lang="ts">
  import { t } from '../world';
  import Copy from '../../../shared/ui/Copy.svelte';

  interface Props {
    text: string;
  }
  const { text }: Props = $props();
</script>

<p class="command"><code>{text}</code><Copy value={text} what={$t('copy.command')} /></p>

<style>
  .command {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 0.5rem;
    padding: 0.35rem 0.6rem;
    border-radius: 4px;
    background: var(--faint);
  }

  code {
    overflow-wrap: anywhere;
  }
</style>

<script lang="ts" generics="T">
  // Loads a script on demand, so that the first load stays small.
  import type { Snippet } from 'svelte';
  import { t } from './texts';

  interface Props {
    script: () => Promise<{ default: T }>;
    children: Snippet<[T]>;
  }
  const { script, children }: Props = $props();
</script>

{#await script()}
  <p class="soft" role="status">{$t('loading')}</p>
{:then { default: View }}
  {@render children(View)}
{:catch}
  <!-- Only a reload makes a browser request a failed script again. -->
  <p class="note row spread" role="alert">
    {$t('error.offline')}
    <button type="button" class="button" onclick={() => location.reload()}>{$t('retry')}</button>
  </p>
{/await}

<script lang="ts" generics="T">
  // Shows a resource's data, or that it is loading, or why it failed.
  import type { Snippet } from 'svelte';
  import type { Resource } from '../resource.svelte';
  import { errorText } from './errors';
  import { t } from './texts';

  const { from, children }: { from: Resource<T>; children: Snippet<[T]> } = $props();
</script>

{#if from.error !== null}
  <p class="note row spread" role="alert">
    <span>{$errorText(from.error)} {from.data === undefined ? '' : $t('stale')}</span>
    <button type="button" class="button" onclick={from.refresh}>{$t('retry')}</button>
  </p>
{/if}
{#if from.data !== undefined}
  {@render children(from.data)}
{:else if from.error === null}
  <p class="soft" role="status">{$t('loading')}</p>
{/if}

<script lang="ts" generics="T">
  // Adapts the explorer's cached requests to the shared loading and error states.
  import type { Snippet } from 'svelte';
  import { HttpError } from '../../../shared/http';
  import Shown from '../../../shared/ui/Loaded.svelte';
  import type { Loaded } from '../load.svelte';
  import { live, t } from '../world';
  import Withheld from './Withheld.svelte';

  const { from, children }: { from: Loaded<T>; children: Snippet<[T]> } = $props();

  const error = $derived.by(() => {
    const cause = from.error;
    if (cause === null) {
      return null;
    }
    if (cause.failure === 'unreachable') {
      // One notice at the top of the page covers all cached data.
      return from.data !== null && 'sinceMs' in $live.connection ? null : new HttpError(0, '');
    }
    // The public API describes its errors only in English.
    const { failure, status } = cause;
    const key = `problem.${failure === 'refused' ? String(status) : failure}`;
    return new Error($t(t.has(key) ? key : 'problem.refused', { status: String(status) }));
  });
</script>

{#if from.error?.status === 401}<Withheld />
{:else}<Shown from={{ data: from.data ?? undefined, error, refresh: from.again }} {children} />{/if}

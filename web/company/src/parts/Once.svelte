<script lang="ts">
  // Wraps a displayed secret. Copying it, or using a button or link inside, counts as saving it.
  import type { Snippet } from 'svelte';
  import { displayed, forgetSecret } from './secrets';

  interface Props {
    value: string;
    /** For a secret that is too important to trust the clipboard with. */
    isConfirmedElsewhere?: boolean;
    children: Snippet;
  }
  const { value, isConfirmedElsewhere = false, children }: Props = $props();

  $effect(() => {
    const own = value;
    displayed.update((all) => [...all, own]);
    return () => displayed.update((all) => all.filter((each) => each !== own));
  });

  function note({ type, target }: Event) {
    if (!isConfirmedElsewhere && (type === 'copy' || (target as Element).closest('a, button'))) {
      forgetSecret(value);
    }
  }
</script>

<div role="presentation" onclickcapture={note} oncopy={note}>{@render children()}</div>

<style>
  div {
    display: contents;
  }
</style>

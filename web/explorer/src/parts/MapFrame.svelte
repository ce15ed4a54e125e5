<script lang="ts">
  // A map that fills its parent. The map's script loads after the page is shown.
  import type { ComponentProps } from 'svelte';
  import type MapView from '../../../shared/map/Map.svelte';
  import Lazy from '../../../shared/ui/Lazy.svelte';

  const props: ComponentProps<typeof MapView> = $props();

  const script = () => import('../../../shared/map/Map.svelte');
</script>

<div>
  <Lazy {script}>{#snippet children(Map)}<Map {...props} />{/snippet}</Lazy>
</div>

<style>
  div {
    height: 100%;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--faint);
    isolation: isolate;
  }

  div > :global(p) {
    padding: 1rem;
  }
</style>

<script lang="ts">
  // A page with a route map: beside the content on a desktop, and below the first part on a phone.
  import type { Snippet } from 'svelte';
  import Lazy from '../../shared/ui/Lazy.svelte';
  import type { Scene } from './places';
  import { t } from './trips.texts';

  interface Props {
    scene: Scene;
    /** Hides the map on a phone. */
    isOptional?: boolean;
    first: Snippet;
    children?: Snippet;
    /** The main action. It stays on the screen while the page scrolls. */
    action?: Snippet | undefined;
  }
  const { scene, isOptional = false, first, children, action }: Props = $props();

  let width = $state(0);
  // The map refits when its lines change, so equal content must keep the same object.
  const json = $derived(JSON.stringify(scene));
  const shown = $derived(JSON.parse(json) as Scene);
</script>

<svelte:window bind:innerWidth={width} />

<div class="page">
  <div class="stack">{@render first()}</div>
  {#if width >= 900 || (!isOptional && shown.points.length > 0)}
    <div class="map">
      <Lazy script={() => import('../../shared/map/Map.svelte')}>
        {#snippet children(Map)}<Map {...shown} label={$t('map')} />{/snippet}
      </Lazy>
    </div>
  {/if}
  <div class="stack">{@render children?.()}</div>
  {#if action}<div class="action">{@render action()}</div>{/if}
</div>

<style>
  .page {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 1rem;
    width: 100%;
    max-width: 38rem;
    margin: 0 auto;
    padding: 1rem;
  }

  .stack {
    align-content: start;
  }

  .map {
    height: 240px;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    isolation: isolate;
  }

  .action {
    position: sticky;
    bottom: calc(62px + env(safe-area-inset-bottom));
    display: grid;
    gap: 0.4rem;
    margin: -0.6rem 0;
    padding: 0.6rem 0;
    background: var(--paper);
  }

  @media (min-width: 900px) {
    .action {
      bottom: 0;
    }

    .page {
      grid-template: auto 1fr auto / 27rem minmax(0, 1fr);
      max-width: none;
    }

    .map {
      position: sticky;
      top: 1rem;
      grid-area: 1 / 2 / span 3;
      height: calc(100vh - var(--frame) - 2rem);
    }
  }
</style>

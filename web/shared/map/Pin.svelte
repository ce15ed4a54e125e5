<script lang="ts">
  // Places its content on a map. Leaflet moves the inner element, and Svelte keeps the outer one.
  import L from 'leaflet';
  import type { Snippet } from 'svelte';
  import type { Position } from './geo';

  interface Props {
    map: L.Map;
    at: Position;
    /** Pins of a higher layer cover those of a lower one. */
    layer?: number;
    children: Snippet;
  }
  const { map, at, layer = 0, children }: Props = $props();

  let marker = $state.raw<L.Marker>();

  function place(html: HTMLElement) {
    const icon = L.divIcon({ html, className: '', iconSize: [0, 0] });
    const added = L.marker([0, 0], { icon, keyboard: false, interactive: false }).addTo(map);
    marker = added;
    return () => void added.remove();
  }

  $effect(() => {
    marker?.setLatLng([at.latitude, at.longitude]).setZIndexOffset(layer * 10_000);
  });
</script>

<div hidden><div class="pin" {@attach place}>{@render children()}</div></div>

<style>
  .pin {
    width: max-content;
    transform: translate(-50%, -50%);
    pointer-events: auto;
  }
</style>

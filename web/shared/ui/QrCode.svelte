<script lang="ts">
  import { encode } from 'uqr';

  const { value, label }: { value: string; label: string } = $props();

  const code = $derived(encode(value, { border: 2 }));
  const path = $derived(
    code.data.flatMap((row, y) => row.flatMap((dark, x) => (dark ? [`M${x} ${y}h1v1h-1z`] : [])))
      .join(''),
  );
</script>

<!-- Cameras need dark on light, in either theme. -->
<svg viewBox="0 0 {code.size} {code.size}" role="img" aria-label={label}>
  <rect width={code.size} height={code.size} fill="#fff" />
  <path d={path} fill="#000" />
</svg>

<style>
  svg {
    flex: none;
    width: 12rem;
    shape-rendering: crispEdges;
  }
</style>

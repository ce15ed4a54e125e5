<script lang="ts">
  import Facts from './Facts.svelte';
  import type { ShownStop } from './model';

  const { stop }: { stop: ShownStop } = $props();
</script>

<Facts
  window={stop.window}
  energyWh={stop.energyWh}
  priceCap={stop.priceCap}
  estimate={stop.planned?.price}
  targetPermille={stop.planned?.departureSocPermille}
  noShowFee={stop.costs?.notCome}
  freeUntil={stop.costs?.freeUntil}
/>

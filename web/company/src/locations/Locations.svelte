<script lang="ts">
  import { address } from '../../../shared/router';
  import type { Facts } from '../answers';
  import Stations from '../views/Stations.svelte';

  const { facts }: { facts: Facts } = $props();

  const [first, id] = $derived($address.parts);
</script>

<Stations {facts} chosen={first === 'locations' ? id : undefined} />

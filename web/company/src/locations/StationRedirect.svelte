<script lang="ts">
  // Opens the first charge point of an OCPP charging station that the address names by identity.
  import { resource } from '../../../shared/resource.svelte';
  import { go } from '../../../shared/router';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import { control } from '../world';
  import NotFound from './NotFound.svelte';
  import { evseLink } from './status';

  const { id }: { id: string } = $props();

  const all = resource((signal) => control.get('/ocpp/chargers', signal));
  const evse = $derived(
    all.data?.find((each) => each.charger.toLowerCase() === id.toLowerCase())?.evses[0]);

  $effect(() => {
    if (evse !== undefined) {
      go(evseLink(evse), { replace: true });
    }
  });
</script>

<Loaded from={all}>{#if evse === undefined}<NotFound {id} />{/if}</Loaded>

<script lang="ts">
  // The page that adds a location (#/locations/new) or edits one (#/locations/ID/edit).
  import { resource } from '../../../shared/resource.svelte';
  import { address, link } from '../../../shared/router';
  import Empty from '../../../shared/ui/Empty.svelte';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import type { Facts } from '../answers';
  import { readList } from '../locations/api';
  import ManagedNote from '../ocpi/ManagedNote.svelte';
  import LocationEditor from './LocationEditor.svelte';
  import { readLocations } from './published';
  import { t } from './setup.texts';

  const { facts }: { facts: Facts } = $props();

  const id = $derived($address.parts[2] === 'edit' ? $address.parts[1] ?? null : null);
  const back = $derived(id === null ? '#/locations' : link(['locations', id]));
  const found = resource(async (signal) => {
    if (id === null) {
      return { id, location: undefined, backend: null };
    }
    const [{ locations }, list] = await Promise.all([readLocations(id, signal), readList(signal, id)]);
    return { id, location: locations[0], backend: list.locations[0]?.backend };
  });
</script>

<PageHeader
  title={$t(id === null ? 'location.add' : 'location.edit')}
  back={{ href: back, label: $t('back') }}
/>
<Loaded from={found}>
  {#snippet children(data)}
    {#if data.id !== null && data.location === undefined}
      <Empty title={$t('location.missing')} />
    {:else if data.backend}
      <ManagedNote what="location" backend={data.backend} />
    {:else}
      {#key data}
        <LocationEditor
          company={facts.status.company}
          before={data.location}
          networkZone={facts.rules?.rules.periodTimeZone}
          {back}
        />
      {/key}
    {/if}
  {/snippet}
</Loaded>

<script lang="ts">
  // Stands in for a location or EVSE that the stored copy lacks, while it is loaded.
  import SearchX from '@lucide/svelte/icons/search-x';
  import { isOwnedId } from '../../shared/map/locationQuery';
  import { resource } from '../../shared/resource.svelte';
  import Empty from '../../shared/ui/Empty.svelte';
  import { errorText } from '../../shared/ui/errors';
  import PageHeader from '../../shared/ui/PageHeader.svelte';
  import { network } from '../network.svelte';
  import { t } from './find.texts';
  import { ChargeLimits } from './limits';

  const { id }: { id: string } = $props();

  const checked = resource(async (signal) => {
    // A location cannot be shown without the tariffs and companies.
    await network.read(ChargeLimits.catalogAgeMaxMs);
    return isOwnedId(id) ? network.find({ id }, signal) : null;
  });
  const error = $derived(checked.error ?? (network.isLoaded ? null : network.error));
</script>

{#if checked.data === undefined && error === null}
  <p class="soft" role="status">{$t('loading')}</p>
{:else}
  <PageHeader title={$t('notFound')} back={{ href: '#/map', label: $t('map') }} />
  {#if error === null}
    <Empty icon={SearchX} title={$t('notFoundHint')}>
      <a class="button primary" href="#/scan">{$t('scan')}</a>
    </Empty>
  {:else}
    <Empty icon={SearchX} title={$errorText(error)}>
      <button type="button" class="button" onclick={checked.refresh}>{$t('retry')}</button>
    </Empty>
  {/if}
{/if}

<script lang="ts">
  // Stands in for a location or EVSE that the stored list lacks. It may have been added since.
  import SearchX from '@lucide/svelte/icons/search-x';
  import { onMount } from 'svelte';
  import Empty from '../../shared/ui/Empty.svelte';
  import { errorText } from '../../shared/ui/errors';
  import PageHeader from '../../shared/ui/PageHeader.svelte';
  import { network } from '../network.svelte';
  import { t } from './find.texts';

  let isChecked = $state(false);
  onMount(() => void network.read().then(() => (isChecked = true)));
</script>

{#if !isChecked || network.isReading}
  <p class="soft" role="status">{$t('loading')}</p>
{:else}
  <PageHeader title={$t('notFound')} back={{ href: '#/map', label: $t('map') }} />
  {#if network.error === null}
    <Empty icon={SearchX} title={$t('notFoundHint')}>
      <a class="button primary" href="#/scan">{$t('scan')}</a>
    </Empty>
  {:else}
    <Empty icon={SearchX} title={$errorText(network.error)}>
      <button type="button" class="button" onclick={() => network.read()}>{$t('retry')}</button>
    </Empty>
  {/if}
{/if}

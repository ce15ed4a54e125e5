<script lang="ts">
  // The operator, printed number and power of a charger. They tell apart chargers at one location.
  import { power, visible } from '../../shared/format';
  import { language } from '../../shared/reader';
  import { network } from '../network.svelte';
  import { t } from './trips.texts';

  const { evse }: { evse: string } = $props();

  const found = $derived(network.evse(evse)?.evse);
  const parts = $derived(found
    ? [
      network.ownerOf(evse),
      $t('charger', { label: visible(network.labelOf(evse)) }),
      power(Math.max(...found.connectors.map((each) => each.maxPowerW)), $language).replace(' ', '\u00a0'),
    ]
    : []);
</script>

<span class="soft small">{parts.join(' · ')}</span>
{#if found?.keeps === 'PROMISED'}<span class="soft small">{$t('promised')}</span>{/if}

<style>
  span {
    display: block;
  }
</style>

<script lang="ts">
  // Shows why the terms of a reservation are missing, if they are.
  import { errorText } from '../../shared/ui/errors';
  import { rejectionText } from '../rejections';
  import type { Preview } from './terms';
  import { t } from './trips.texts';

  const { data, error }: { data: Preview | undefined; error: unknown } = $props();
</script>

{#if error}
  <p class="note bad" role="alert">{$errorText(error)}</p>
{:else if !data}
  <p class="soft" role="status">{$t('prices.loading')}</p>
{:else if 'rejection' in data}
  <p class="note bad" role="alert">{$rejectionText(data.rejection)}</p>
{/if}

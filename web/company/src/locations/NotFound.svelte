<script lang="ts">
  import { visible } from '../../../shared/format';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import { t } from './texts';

  const { id }: { id: string } = $props();
</script>

<PageHeader title={$t('notFound')} back={{ href: '#/locations', label: $t('locations') }} />
<p class="card">{$t('notFound.text', { id: visible(id) })}</p>

<script lang="ts">
  import Navigation from '../../shared/ui/Navigation.svelte';
  import { t } from './trips.texts';

  const { current }: { current: 'trips' | 'receipts' } = $props();
</script>

<Navigation
  label={$t('activity')}
  items={[
    { href: '#/activity', label: $t('trips'), isCurrent: current === 'trips' },
    { href: '#/receipts', label: $t('receipts'), isCurrent: current === 'receipts' },
  ]}
/>

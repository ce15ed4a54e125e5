<script lang="ts">
  // Explains why a location, charge point or tariff cannot be edited here.
  import { connectionLink } from './api';
  import { t } from './managed.texts';

  const { what, backend }: { what: 'location' | 'evse' | 'tariff'; backend: string } = $props();
</script>

<p class="note good">
  {$t(`managed.${what}`)}
  <a href={connectionLink(backend)}>{$t('open', { name: backend })}</a>
</p>

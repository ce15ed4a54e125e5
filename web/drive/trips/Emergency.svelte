<script lang="ts">
  import { t } from './change.texts';

  let { priority = $bindable() }: { priority: 'EMERGENCY' | undefined } = $props();
</script>

<div>
  <label class="row">
    <input
      type="checkbox"
      bind:checked={() => priority !== undefined, (isOn) => (priority = isOn ? 'EMERGENCY' : undefined)}
    />
    {$t('emergency')}
  </label>
  <p class="soft small">{$t('emergency.how')}</p>
</div>

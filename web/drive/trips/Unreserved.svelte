<script lang="ts">
  import Badge from '../../shared/ui/Badge.svelte';
  import { tones } from './model';
  import { t } from './trips.texts';
</script>

<span class="soft small">
  <Badge text={$t('status.unreserved')} tone={tones.unreserved} />
  {$t('unreserved.how')}
</span>

<style>
  span {
    display: block;
  }
</style>

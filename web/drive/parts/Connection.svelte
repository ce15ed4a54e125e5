<script lang="ts">
  // Shows why the app is not connected. The notice stays during each attempt to reconnect.
  import { t } from '../app.texts';
  import { driver } from '../driver.svelte';

  let loss = $state<'away' | 'elsewhere' | null>(null);
  $effect(() => {
    if (driver.state !== 'connecting' && driver.state !== 'asleep') {
      loss = driver.state === 'away' || driver.state === 'elsewhere' ? driver.state : null;
    }
  });
</script>

{#if loss}
  <p class="note small" role="status">
    {$t(`link.${loss}`)}
    <button type="button" class="link" onclick={driver.wake}>
      {$t(driver.state === 'connecting' ? 'connecting' : 'retry')}
    </button>
  </p>
{/if}

<style>
  button {
    text-decoration: underline;
  }
</style>

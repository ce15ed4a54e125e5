<script lang="ts">
  // Shows why the app is not connected. The notice stays during each attempt to reconnect.
  import { t } from '../app.texts';
  import { driver } from '../driver.svelte';
  import type { Loss } from '../wire';

  let loss = $state<Loss | null>(null);
  $effect(() => {
    if (driver.state !== 'connecting') {
      loss = driver.state === 'online' ? null : driver.state;
    }
  });
</script>

{#if loss}
  <p class="note small" class:bad={loss === 'refused'} role="status">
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

<script lang="ts">
  import Download from '@lucide/svelte/icons/download';
  import LockOpen from '@lucide/svelte/icons/lock-open';
  import Play from '@lucide/svelte/icons/play';
  import Power from '@lucide/svelte/icons/power';
  import RotateCw from '@lucide/svelte/icons/rotate-cw';
  import Square from '@lucide/svelte/icons/square';
  import { visible } from '../../../shared/format';
  import Action from '../parts/Action.svelte';
  import { control } from '../world';
  import type { Charger, Evse } from './api';
  import { t } from './charger.texts';
  import { order } from './ocpp';

  const { charger, evse, changed }: { charger: Charger; evse: Evse; changed: () => void } = $props();

  const own = $derived(charger.connectors.filter((each) => each.evse === evse.id));
  const numbers = $derived([...new Set(own.map((each) => each.connector))]);
  let chosen = $state<number>();
  const connector = $derived(chosen ?? numbers[0]);
  let force = $state(false);
  let url = $state('');

  const to = $derived({ charger: charger.charger });

  async function send(sent: Parameters<typeof order>[0]) {
    await order(sent);
    force = false;
    changed();
  }
</script>

{#snippet connectorField()}
  {#if numbers.length > 1}
    <label class="field">
      <span>{$t('connector')}</span>
      <select bind:value={chosen}>
        {#each numbers as each (each)}<option value={each}>{each}</option>{/each}
      </select>
    </label>
  {/if}
{/snippet}

{#snippet forceField()}
  <label><input type="checkbox" bind:checked={force} /> {$t('force')}</label>
{/snippet}

{#if !charger.isConnected}
  <p class="soft">{$t('remote.offline')}</p>
{:else}
  <div class="actions">
    {#if own.some((each) => each.isSwitchedOff)}
      <Action
        label={$t('switchOn')} meaning={$t('switchOn.meaning')} needs="operate" icon={Power} primary
        act={() => send(control.post('/ocpp/availability', { ...to, connector, operative: true }))}
      >{@render connectorField()}</Action>
    {/if}
    <Action
      label={$t('reset')} meaning={$t('reset.meaning', { name: visible(charger.charger) })}
      needs="operate" icon={RotateCw} act={() => send(control.post('/ocpp/reset', { ...to, force }))}
    >{@render forceField()}</Action>
    <Action
      label={$t('unlock')} meaning={$t('unlock.meaning')} needs="operate" icon={LockOpen}
      act={() => send(control.post('/ocpp/unlock', { ...to, connector, force }))}
    >{@render connectorField()}{@render forceField()}</Action>
    <Action
      label={$t('start')} meaning={$t('start.meaning')} needs="operate" icon={Play}
      act={() => send(control.post('/ocpp/start', { ...to, connector, free: true }))}
    >{@render connectorField()}</Action>
    <Action
      label={$t('stop')} meaning={$t('stop.meaning')} needs="operate" icon={Square}
      act={() => send(control.post('/ocpp/stop', { ...to, connector }))}
    >{@render connectorField()}</Action>
    <Action
      label={$t('update')} meaning={$t('update.meaning')} needs="operate" icon={Download}
      act={() => send(control.post('/ocpp/firmware', { ...to, url, force }))}
    >
      <label class="field">
        <span>{$t('update.url')}</span><input type="url" required bind:value={url} />
      </label>
      {@render forceField()}
    </Action>
  </div>
{/if}

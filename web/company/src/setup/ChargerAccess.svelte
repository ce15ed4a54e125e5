<script lang="ts">
  // The settings to enter in an OCPP charging station, and whether it has connected.
  import { visible } from '../../../shared/format';
  import { resource } from '../../../shared/resource.svelte';
  import Badge from '../../../shared/ui/Badge.svelte';
  import Copy from '../../../shared/ui/Copy.svelte';
  import Once from '../parts/Once.svelte';
  import { forgetSecret } from '../parts/secrets';
  import { control } from '../world';
  import type { Schemas } from './api';
  import { t } from './setup.texts';
  import { simulationOf } from './simulation';

  const { access, evse }: { access: Schemas['ChargerAccess']; evse: string } = $props();

  const periodMs = 2_000;
  const chargers = resource(
    (signal) => control.get('/ocpp/chargers', signal, { charger: access.name }), periodMs);
  const charger = $derived(chargers.data?.find((each) => each.charger === access.name));
  const password = $derived(access.password ?? '');
  const settings = $derived([
    [$t('access.url'), access.address],
    [$t('access.user'), access.name],
  ] as const);

  // A station that connects has the password. An older connection proves nothing.
  let wasAway = false;
  $effect(() => {
    if (wasAway && charger?.isConnected) {
      forgetSecret(password);
    }
    wasAway ||= charger?.isConnected === false;
  });
</script>

<p>{$t('access.how')}</p>
<dl class="facts">
  {#each settings as [name, value] (name)}
    <dt>{name}</dt>
    <dd><code>{visible(value)}</code> <Copy {value} what={name} /></dd>
  {/each}
  <dt>{$t('access.password')}</dt>
  <dd>
    <Once value={password}>
      <code>{visible(password)}</code> <Copy value={password} what={$t('access.password')} />
    </Once>
  </dd>
  <dt>{$t('access.protocol')}</dt>
  <dd>OCPP 1.6-J, OCPP 2.0.1</dd>
  <dt>{$t('access.status')}</dt>
  <dd aria-live="polite">
    {#if charger?.isConnected}
      <Badge tone="good" text={$t('access.connected')} /> {visible(charger.model)}
    {:else}
      <Badge tone="wait" text={$t('access.waiting')} />
    {/if}
  </dd>
</dl>
<p class="note">{$t('access.once')}</p>
{#if access.address.startsWith('ws:')}<p class="soft small">{$t('access.plain')}</p>{/if}
<details>
  <summary>{$t('access.simulate')}</summary>
  <div class="stack">
    {#each simulationOf(access, evse) as command, i (command)}
      <p>{$t(i === 0 ? 'access.simulate.station' : 'access.simulate.car')}</p>
      <p><code>{visible(command)}</code> <Copy value={command} what={$t('access.command')} /></p>
    {/each}
  </div>
</details>

<style>
  details code {
    overflow-wrap: anywhere;
  }
</style>

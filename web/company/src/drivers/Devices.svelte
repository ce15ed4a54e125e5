<script lang="ts">
  // The credentials of charging stations that use the MQTT API instead of OCPP.
  import Plus from '@lucide/svelte/icons/plus';
  import { resource } from '../../../shared/resource.svelte';
  import Badge from '../../../shared/ui/Badge.svelte';
  import Copy from '../../../shared/ui/Copy.svelte';
  import Dialog from '../../../shared/ui/Dialog.svelte';
  import Empty from '../../../shared/ui/Empty.svelte';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import QrCode from '../../../shared/ui/QrCode.svelte';
  import Table from '../../../shared/ui/Table.svelte';
  import Action from '../parts/Action.svelte';
  import Once from '../parts/Once.svelte';
  import { keepSecret } from '../parts/secrets';
  import type { Schemas } from '../setup/api';
  import { control } from '../world';
  import { readMqttStations } from './api';
  import { t } from './drivers.texts';

  const { company }: { company: string } = $props();

  type Device = Schemas['Device'];
  const devices = resource(readMqttStations);

  const form = $state({ kind: 'station', id: '', sameDriver: false });
  let token = $state.raw<Schemas['Enrol'] | null>(null);

  async function enroll() {
    token = await control.post('/devices/tokens', form);
    keepSecret('token', `${token.kind}/${token.id}`, token.secret);
    form.id = '';
    form.sameDriver = false;
    devices.refresh();
  }

  const revoke = ({ kind, id }: Device) => () =>
    control.post('/devices/revoked', { kind, id }).then(devices.refresh);
  const credentialOf = (device: Device) => device.credential as 'SECRET' | 'CERTIFICATE' | 'TOKEN';
  const columns = $derived([
    { key: 'id', label: $t('device.id'), sortBy: (row: Device) => row.id },
    { key: 'credential', label: $t('credential'), sortBy: (row: Device) => row.credential },
    { key: 'actions', label: $t('actions') },
  ]);
</script>

<div class="actions spread">
  <p class="soft">{$t('devices.hint')}</p>
  <Action
    label={$t('token.create')}
    meaning={$t('token.means')}
    needs="operate"
    act={enroll}
    icon={Plus}
  >
    <label class="field">
      <span>{$t('device.kind')}</span>
      <select bind:value={form.kind}>
        <option value="station">{$t('device.station')}</option>
        <option value="car">{$t('device.car')}</option>
      </select>
    </label>
    <label class="field">
      <span>{$t('device.id')}</span>
      <input
        required
        pattern="[a-z0-9\-]+"
        maxlength="40"
        autocapitalize="off"
        bind:value={form.id}
      />
      <small>{$t('device.id.hint')}</small>
    </label>
    {#if form.kind === 'car'}
      <label>
        <input type="checkbox" bind:checked={form.sameDriver} />
        {$t('device.sameDriver')}
      </label>
    {/if}
  </Action>
</div>
<Loaded from={devices}>
  {#snippet children(rows)}
    {#if rows.length === 0}
      <Empty title={$t('devices.none')} text={$t('devices.noneWhy')} />
    {:else}
      <Table
        label={$t('tab.devices')}
        {rows}
        {columns}
        idOf={(row) => `${row.id} ${row.credential}`}
        searchText={(row) => row.id}
      >
        {#snippet cell(row, key)}
          {#if key === 'id'}
            {row.id}
          {:else if key === 'credential'}
            <Badge
              tone={row.credential === 'TOKEN' ? 'wait' : 'calm'}
              text={$t(`credential.${credentialOf(row)}`)}
            />
          {:else}
            <Action
              label={$t('revoke')}
              meaning={$t('revoke.means', { id: row.id })}
              needs="operate"
              act={revoke(row)}
              quiet
            />
          {/if}
        {/snippet}
      </Table>
    {/if}
  {/snippet}
</Loaded>
{#if token}
  <Dialog title={$t('token')} close={() => (token = null)}>
    <p>{$t('token.once')}</p>
    <QrCode value={token.secret} label={$t('token.qr')} />
    <dl class="facts">
      <dt>{$t('device.company')}</dt>
      <dd><code>{company}</code></dd>
      <dt>{$t('device.user')}</dt>
      <dd><code>{token.kind}/{token.id}</code></dd>
      <dt>{$t('token')}</dt>
      <dd>
        <Once value={token.secret}><code>{token.secret}</code> <Copy value={token.secret} what={$t('token')} /></Once>
      </dd>
    </dl>
  </Dialog>
{/if}

<script lang="ts">
  // The address on which the OCPP gateway listens, as "HOST:PORT".
  import { t } from './setup.texts';

  let { listen = $bindable() }: { listen: string } = $props();

  const [host = '', port = ''] = $derived(listen.split(':'));
</script>

<div class="grid" style:--column="14rem">
  <label class="field">
    <span>{$t('gateway.reach')}</span>
    <select
      value={host}
      onchange={({ currentTarget }) => (listen = `${currentTarget.value}:${port}`)}
    >
      <option value="0.0.0.0">{$t('gateway.network')}</option>
      <option value="127.0.0.1">{$t('gateway.local')}</option>
      {#if !['0.0.0.0', '127.0.0.1'].includes(host)}<option>{host}</option>{/if}
    </select>
  </label>
  <label class="field">
    <span>{$t('gateway.port')}</span>
    <input
      type="number"
      required
      min="1024"
      max="65535"
      value={port}
      oninput={({ currentTarget }) => (listen = `${host}:${currentTarget.value}`)}
    />
  </label>
</div>

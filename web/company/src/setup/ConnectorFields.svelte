<script lang="ts">
  // The type, current and power of one connector.
  import { language } from '../../../shared/reader';
  import { plugName } from '../../../shared/station';
  import { commonConnectors, type ConnectorDraft } from './chargePoints';
  import { t } from './setup.texts';

  let { connector = $bindable() }: { connector: ConnectorDraft } = $props();

  const standards = $derived([...new Set([...Object.keys(commonConnectors), connector.standard])]);
  const currents = $derived([...new Set(['DC', 'AC_3_PHASE', 'AC_1_PHASE', connector.powerType])]);
  const currentName = $derived((type: string) => {
    const key = `current.${type}`;
    return t.has(key) ? $t(key) : type;
  });
</script>

<label class="field">
  <span>{$t('connector.type')}</span>
  <select
    bind:value={connector.standard}
    onchange={({ currentTarget }) =>
      Object.assign(connector, commonConnectors[currentTarget.value])}
  >
    {#each standards as standard (standard)}
      <option value={standard}>{plugName(standard, $language)}</option>
    {/each}
  </select>
</label>
<label class="field">
  <span>{$t('connector.current')}</span>
  <select bind:value={connector.powerType}>
    {#each currents as type (type)}<option value={type}>{currentName(type)}</option>{/each}
  </select>
</label>
<label class="field">
  <span>{$t('connector.power')}</span>
  <input type="number" required min="0.1" max="10000" step="any" bind:value={connector.powerKw} />
</label>

<script lang="ts">
  // A dialog that changes the tariff, printed number and connectors of an EVSE.
  import { untrack } from 'svelte';
  import { resource } from '../../../shared/resource.svelte';
  import Dialog from '../../../shared/ui/Dialog.svelte';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import type { PutEvse } from '../answers';
  import { maxBytes } from '../parts/maxBytes';
  import { control } from '../world';
  import { nameOf } from './api';
  import { fromDraft, toDraft } from './chargePoints';
  import ConnectorFields from './ConnectorFields.svelte';
  import { readTariffIds } from './published';
  import { t } from './setup.texts';

  const { evse, close }: { evse: PutEvse; close: (isDone: boolean) => void } = $props();

  const tariffs = resource(readTariffIds);
  const form = $state(untrack(() => ({
    tariff: evse.tariff,
    label: evse.label ?? '',
    connectors: evse.connectors.map((each) => ({ draft: toDraft(each) })),
  })));

  function save() {
    const { label: _, ...rest } = evse;
    const label = form.label.trim();
    return control.submit('PutEvse', {
      ...rest,
      tariff: form.tariff,
      connectors: form.connectors.map(({ draft }) => fromDraft(draft)),
      ...(label === '' ? {} : { label }),
    });
  }
</script>

<Dialog title={$t('point.edit')} confirm={$t('save')} act={save} {close}>
  <Loaded from={tariffs}>
    {#snippet children(ids)}
      <label class="field">
        <span>{$t('tariff')}</span>
        <select bind:value={form.tariff}>
          {#each ids as id (id)}<option value={id}>{nameOf(id)}</option>{/each}
        </select>
        <small>{$t('point.tariff.hint')}</small>
      </label>
    {/snippet}
  </Loaded>
  <label class="field">
    <span>{$t('point.label')}</span>
    <input maxlength="64" {@attach maxBytes(64)} placeholder={$t('optional')} bind:value={form.label} />
  </label>
  {#each form.connectors as each (each.draft.number)}
    <div class="grid" style:--column="8rem"><ConnectorFields bind:connector={each.draft} /></div>
    {#if each.draft.tariff}
      <p class="soft small">{$t('connector.tariff', { name: nameOf(each.draft.tariff) })}</p>
    {/if}
  {/each}
</Dialog>

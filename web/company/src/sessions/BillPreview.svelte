<script lang="ts">
  // The amount that the node would bill with the values in the form, or its objection.
  import { visible } from '../../../shared/format';
  import { resource } from '../../../shared/resource.svelte';
  import { errorText } from '../../../shared/ui/errors';
  import type { Body } from '../routes';
  import { cash, control, named } from '../world';
  import type { Row } from './history';
  import { t } from './review.texts';

  const { id, row, request }: { id: string; row: Row; request: Body<'/cpo-sessions/{id}/preview'> } = $props();

  const nameOf = $derived((payer: string) =>
    (payer === row.driver ? visible(row.driverName ?? payer.replace(/^ocpi:/, '')) : $named(payer)));

  const typingMs = 300;
  const key = $derived(JSON.stringify(request));
  const preview = resource(async (signal) => {
    const asked = key;
    await new Promise((resolve) => { setTimeout(resolve, typingMs); });
    signal.throwIfAborted();
    return { asked, ...await control.post('/cpo-sessions/{id}/preview', request, { id }) };
  });
</script>

<p class="note" role="status">
  {#if preview.error !== null}
    {$errorText(preview.error)}
  {:else if preview.data?.asked === key}
    {const { owed } = $derived(preview.data)}
    {const amount = $derived(owed?.amount ?? preview.data.amount)}
    {const cost = $derived(owed?.uncapped ?? preview.data.cost)}
    <strong>{$t('preview', { amount: $cash(amount) })}</strong><br />
    {#if owed}
      {$t(owed.plan ? 'preview.plan' : 'preview.payer', {
        payer: nameOf(owed.payer), plan: visible(owed.plan ?? ''),
      })}
    {:else}
      {$t('preview.list')}
    {/if}
    {#if cost.amount !== amount.amount}{$t('preview.capped', { cost: $cash(cost) })}{/if}
  {:else}
    {$t('preview.wait')}
  {/if}
</p>

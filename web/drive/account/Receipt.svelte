<script lang="ts">
  import Printer from '@lucide/svelte/icons/printer';
  import { exactEnergy, money, visible } from '../../shared/format';
  import { language } from '../../shared/reader';
  import { resource } from '../../shared/resource.svelte';
  import { link } from '../../shared/router';
  import Badge from '../../shared/ui/Badge.svelte';
  import Copy from '../../shared/ui/Copy.svelte';
  import Loaded from '../../shared/ui/Loaded.svelte';
  import PageHeader from '../../shared/ui/PageHeader.svelte';
  import { datedMoment } from '../../shared/zones';
  import { network } from '../network.svelte';
  import { zoneOf } from '../trips/places';
  import { call } from './api';
  import Breakdown from './Breakdown.svelte';
  import { company } from './company.svelte';
  import { referenceOf } from './receiptRows';
  import { t } from './receipts.texts';
  import ReportFault from './ReportFault.svelte';

  const { id }: { id: string } = $props();

  const found = resource(
    (signal) => call('GET receipt', { query: { id }, signal }), 5_000);
  const names = $derived({ company: visible(company.name) });
</script>

<PageHeader title={$t('receipt')} back={{ href: '#/receipts', label: $t('title') }} />

<Loaded from={found}>
  {#snippet children(receipt)}
    {const { place, state, cdr, cost, retail, isFee, details } = $derived(receipt)}
    {const reason = $derived([`why.${details?.feeReason ?? ''}`].find(t.has))}
    {const zone = $derived(zoneOf(place))}
    <article class="card stack">
      <div class="head">
        <Badge text={$t(state)} tone={state === 'BILLED' ? 'good' : 'wait'} />
        <strong>{cost ? money(cost, $language) : '—'}</strong>
        <h2>{visible(place.location ?? place.operator)}</h2>
        {#if place.address}<p class="soft">{visible(place.address)}</p>{/if}
      </div>
      {#if state !== 'BILLED'}<p class="note">{$t(cost ? `how.${state}` : 'how.checking', names)}</p>{/if}
      {#if reason}<p>{$t(reason, { time: $datedMoment(details?.feeUntil ?? '', zone) })}</p>{/if}
      <dl class="facts">
        {#if !isFee}<dt>{$t('energy')}</dt><dd>{exactEnergy(receipt.energyWh, $language)}</dd>{/if}
        <dt>{$t(isFee ? 'reservedFrom' : 'start')}</dt><dd>{$datedMoment(receipt.from, zone)}</dd>
        {#if state !== 'CHARGING' && !isFee}<dt>{$t('end')}</dt><dd>{$datedMoment(receipt.until, zone)}</dd>{/if}
        <dt>{$t('operator')}</dt><dd>{visible(place.operator)}</dd>
        {#if place.label}<dt>{$t('charger')}</dt><dd>{visible(place.label)}</dd>{/if}
        <dt>{$t('type')}</dt><dd>{$t(isFee ? 'fee' : receipt.isReserved ? 'reserved' : 'adHoc')}</dd>
        {#if receipt.card}<dt>{$t('card')}</dt><dd>{visible(receipt.card)}</dd>{/if}
        <dt>{$t('provider')}</dt><dd>{names.company}</dd>
        {#if retail}<dt>{$t('plan')}</dt><dd>{visible(retail.plan)}</dd>{/if}
        <dt>{$t('reference')}</dt>
        <dd>
          <span class="mono">{referenceOf(receipt.id)}</span>
          <Copy value={referenceOf(receipt.id)} what={$t('reference')} />
        </dd>
      </dl>
      {#if cost}<Breakdown {receipt} total={cost} />{/if}
      <p class="soft small">{$t('noInvoice')}</p>
    </article>
    <div class="actions">
      <button type="button" class="button" onclick={() => print()}>
        <Printer aria-hidden="true" />{$t('print')}
      </button>
      <ReportFault evse={place.evse} />
      {#if cdr !== undefined && !retail && !network.isRestricted}
        <a href="/{link(['bills', cdr])}" target="_blank">{$t('record')}</a>
      {/if}
    </div>
  {/snippet}
</Loaded>

<style>
  .head {
    display: grid;
    justify-items: center;
    gap: 0.2rem;
    padding-bottom: 1rem;
    border-bottom: 1px dashed var(--line);
    text-align: center;
    overflow-wrap: anywhere;
  }

  .head strong {
    font-size: 2.1rem;
    letter-spacing: -0.02em;
  }

  dl.facts {
    grid-template-columns: max-content minmax(0, 1fr);
  }

  dd {
    text-align: right;
  }

  @media print {
    .actions,
    :global(body:has(article.card) nav) {
      display: none;
    }
  }
</style>

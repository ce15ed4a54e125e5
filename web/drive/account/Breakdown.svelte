<script lang="ts">
  // The priced lines of a CDR. They add up to what the driver owes, also after a credit.
  import { exactEnergy, exponent, integer, money, unitPrice } from '../../shared/format';
  import { request } from '../../shared/http';
  import { language } from '../../shared/reader';
  import { resource } from '../../shared/resource.svelte';
  import type { Receipt } from './api';
  import { t } from './receipts.texts';

  interface Line {
    type: string;
    volume: number;
    priceMicros: number;
    costMicros: number;
    reservation?: string;
  }

  /** A tariff with restrictions or taxes has `price`, which measures time in ms, not seconds. */
  interface Cdr {
    lines: Line[];
    price?: { lines: (Line & { billed: number })[] };
  }

  const props: { cdr: string; total: Receipt['cost'] } = $props();

  const cdr = $derived(props.cdr);
  const currency = $derived(props.total.currency);
  // A node that has pruned the CDR has no lines. The receipt is complete without them.
  const found = resource((signal) => request<Cdr>(`/v1/cdrs/${cdr}`, { signal }));
  const lines = $derived(found.data?.price?.lines.map((line) =>
    ({ ...line, volume: line.type === 'ENERGY' ? line.billed : line.billed / 1000 }))
    ?? found.data?.lines ?? []);

  const amountOf = (line: Line) => Math.round(line.costMicros / 10 ** (6 - exponent(currency)));
  const rest = $derived(lines.reduce((left, line) => left - amountOf(line), props.total.amount));

  function nameOf({ type, reservation }: Line): string {
    const key = `line.${type}`;
    return $t(reservation === undefined ? (t.has(key) ? key : 'other') : 'reservation');
  }

  function rateOf({ type, volume, priceMicros }: Line): string {
    const price = unitPrice(priceMicros, currency, $language);
    const seconds = Math.round(volume);
    const minutes = `${integer(Math.floor(seconds / 60), $language)} min`;
    return type === 'ENERGY'
      ? `${exactEnergy(volume, $language)} × ${price}/kWh`
      : `${minutes}${seconds % 60 === 0 ? '' : ` ${seconds % 60} s`} × ${price}/h`;
  }
</script>

{#if lines.length > 0}
  <section aria-label={$t('breakdown')}>
    {#each lines as line, at (at)}
      <p>
        <span>
          {nameOf(line)}
          {#if line.type !== 'FLAT'}<small class="soft">{rateOf(line)}</small>{/if}
        </span>
        <span>{money({ amount: amountOf(line), currency }, $language)}</span>
      </p>
    {/each}
    {#if rest !== 0}
      <p><span>{$t('adjustment')}</span><span>{money({ amount: rest, currency }, $language)}</span></p>
    {/if}
    <p><strong>{$t('total')}</strong><strong>{money(props.total, $language)}</strong></p>
  </section>
{/if}

<style>
  section {
    display: grid;
    gap: 0.4rem;
    padding-top: 1rem;
    border-top: 1px dashed var(--line);
  }

  p {
    display: flex;
    justify-content: space-between;
    gap: 1rem;
  }

  small {
    display: block;
  }
</style>

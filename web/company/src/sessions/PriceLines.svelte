<script lang="ts">
  // How the tariff leads to the total of a CDR.
  import { exactEnergy, exponent, unitPrice } from '../../../shared/format';
  import { duration } from '../../../shared/rules';
  import type { components } from '../api-types';
  import { cash, language } from '../world';
  import { label, t } from './sessions.texts';

  interface Props {
    cdr: components['schemas']['LedgerCdr'];
    price: components['schemas']['LedgerCdrPrice'] | null;
  }
  const { cdr, price }: Props = $props();

  const currency = $derived(cdr.total.currency);
  const minor = $derived((micros: number) => Math.round(micros / 10 ** (6 - exponent(currency))));
  // A simple tariff bills seconds, and an OCPI tariff milliseconds.
  const lines = $derived(price
    ? price.lines.map((line) => ({ ...line, name: line.reservation ?? line.type }))
    : cdr.lines.map((line) => (
        { ...line, name: line.type, billed: line.volume * (line.type === 'TIME' ? 1_000 : 1) })));
  /** What taxes, price limits and rounding add to the lines. */
  const adjustment = $derived(cdr.total.amount + (cdr.reverseChargedTax?.amount ?? 0)
    - lines.reduce((sum, line) => sum + minor(line.costMicros), 0));

  const quantity = $derived(({ type, billed, priceMicros }: (typeof lines)[number]) => {
    const each = unitPrice(priceMicros, currency, $language);
    return type === 'ENERGY'
      ? `${exactEnergy(billed, $language)} × ${each}/kWh`
      : `${duration(billed, $language)} × ${each}/h`;
  });
</script>

<section class="card" aria-labelledby="price">
  <h2 id="price">{$t('price')}</h2>
  <ul class="rows">
    {#each lines as line, index (index)}
      <li class="row spread">
        <span>
          {$label(`line.${line.name}`)}
          {#if line.type !== 'FLAT'}<span class="soft small">{quantity(line)}</span>{/if}
        </span>
        {$cash({ amount: minor(line.costMicros), currency })}
      </li>
    {/each}
    {#if adjustment !== 0}
      <li class="row spread">
        <span>{$t('price.adjustment')}</span>{$cash({ amount: adjustment, currency }, true)}
      </li>
    {/if}
    {#if cdr.reverseChargedTax}
      <li class="row spread">
        <span>{$t('price.reverseCharge')}</span>
        {$cash({ amount: 0 - cdr.reverseChargedTax.amount, currency })}
      </li>
    {/if}
    <li class="row spread"><strong>{$t('price.total')}</strong><strong>{$cash(cdr.total)}</strong></li>
  </ul>
</section>

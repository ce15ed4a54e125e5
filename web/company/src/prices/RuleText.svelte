<script lang="ts">
  // One price rule as a line of text.
  import { unitPrice } from '../../../shared/format';
  import { language, named } from '../world';
  import { t } from './prices.texts';
  import type { PriceRule } from './rules';

  const { rule }: { rule: PriceRule } = $props();

  const percent = (basisPoints: number) =>
    (basisPoints / 10_000).toLocaleString($language, { style: 'percent', maximumFractionDigits: 2 });
  const energy = $derived(rule.energyPriceMicros === undefined
    ? $t('text.share', { share: percent(rule.energyBasisPoints ?? 0) })
    : $t('text.fixed', { price: unitPrice(rule.energyPriceMicros, rule.currency, $language) }));
  const retail = $derived(([
    ['text.perKwh', rule.plusPerKwhMicros], ['text.perSession', rule.plusPerSessionMicros],
    ['text.listMax', rule.listMaxPerKwhMicros],
  ] as const).map(([key, micros]) =>
    (micros === undefined ? '' : `, ${$t(key, { price: unitPrice(micros, rule.currency, $language) })}`)).join(''));
</script>

<p>
  {rule.cpo === undefined ? '' : `${$named(rule.cpo)}, `}{rule.current ?? $t('both')}, {rule.currency}: {energy},
  {$t('text.other', { share: percent(rule.otherBasisPoints) })}{retail}
</p>

import { money, type Language } from '../../shared/format';
import { fromBilled, itemize } from '../../shared/priceLines';
import type { Amount, Receipt } from './api';
import { t } from './receipts.texts';

/** Staff find the session by this text. All stops of a trip have its id, so their numbers stay. */
export const referenceOf = (id: string) => id.replace(/^(\w{8})\w+/, '$1').toUpperCase();

/** Returns the lines of a receipt. They include tax, and add up to the total, also after a refund. */
export function rowsOf({ details, retail, original, energyWh }: Receipt, total: Amount, language: Language) {
  const text = t.in(language);
  const row = (name: string, amount: number, rate = '') => ({ name, rate, cost: { ...total, amount } });
  const refund = original ? [row(text('refund'), total.amount - original.amount)] : [];
  const lines = (original ?? total).amount > 0 ? details?.lines ?? [] : [];
  if (lines.length > 0) {
    const rows = itemize(lines.map(fromBilled), original ?? total, language);
    return [...rows.map((each, i) => (i < lines.length ? each : { ...each, name: text('rest') })), ...refund];
  }
  if (original) {
    return [row(text('original'), original.amount), ...refund];
  }
  if (!retail || !details) {
    return [];
  }
  // This is an average, because a tariff can have several prices per kWh.
  const perKwh = { ...total, amount: Math.round(details.energy * 1_000 / energyWh) };
  return [
    row(text('part.energy'), details.energy, energyWh > 0 ? `${money(perKwh, language)}/kWh` : ''),
    row(text('part.fees'), total.amount - details.energy),
  ].filter(({ cost }) => cost.amount !== 0);
}

// Price rules as staff type them, and as the control API takes them.
import { decimalDigits } from '../../../shared/format';
import type { components } from '../api-types';
import { parseDecimal } from '../finance/amounts';

export type PriceRule = components['schemas']['PriceRule'];

export interface RuleDraft {
  currency: string;
  current: '' | 'AC' | 'DC';
  isFixed: boolean;
  /** A price per kWh if `isFixed`, and otherwise a percentage of the list price. */
  energy: string;
  other: string;
  /** The fields of a retail plan. Each may be empty. */
  cpo: string;
  perKwh: string;
  perSession: string;
  listMax: string;
}

export const emptyRule = (currency: string): RuleDraft =>
  toDraft({ currency, otherBasisPoints: 10_000 });

/** Returns undefined for an empty field, and null for one that is not a price. */
export const readPrice = (text: string): number | null | undefined =>
  (text.trim() === '' ? undefined : parseDecimal(text, 6));

const typed = (value: number | undefined, decimals: number) =>
  (value === undefined ? '' : decimalDigits(value, decimals).replace(/\.?0+$/, ''));

export const toDraft = (rule: PriceRule): RuleDraft => ({
  currency: rule.currency,
  current: (rule.current ?? '') as RuleDraft['current'],
  isFixed: rule.energyPriceMicros !== undefined,
  energy: typed(rule.energyPriceMicros, 6) || typed(rule.energyBasisPoints, 2),
  other: typed(rule.otherBasisPoints, 2),
  cpo: rule.cpo ?? '',
  perKwh: typed(rule.plusPerKwhMicros, 6),
  perSession: typed(rule.plusPerSessionMicros, 6),
  listMax: typed(rule.listMaxPerKwhMicros, 6),
});

/** Returns basis points for a percentage, and millionths for a price. */
export const readEnergy = ({ isFixed, energy }: RuleDraft): number | null =>
  parseDecimal(energy, isFixed ? 6 : 2);

export const readOther = ({ other }: RuleDraft): number | null => parseDecimal(other, 2);

/** Returns null while a field is missing or is not a number. */
export function toRule(draft: RuleDraft): PriceRule | null {
  const [energy, otherBasisPoints] = [readEnergy(draft), readOther(draft)];
  const currency = draft.currency.toUpperCase();
  const [perKwh, perSession, listMax] = [draft.perKwh, draft.perSession, draft.listMax].map(readPrice);
  if (energy === null || otherBasisPoints === null || !/^[A-Z]{3}$/.test(currency)
    || perKwh === null || perSession === null || listMax === null) {
    return null;
  }
  return {
    currency,
    otherBasisPoints,
    ...(draft.current !== '' && { current: draft.current }),
    ...(draft.isFixed ? { energyPriceMicros: energy } : { energyBasisPoints: energy }),
    ...(draft.cpo !== '' && { cpo: draft.cpo }),
    ...(perKwh !== undefined && { plusPerKwhMicros: perKwh }),
    ...(perSession !== undefined && { plusPerSessionMicros: perSession }),
    ...(listMax !== undefined && { listMaxPerKwhMicros: listMax }),
  };
}

// Price rules as staff type them, and as the control API takes them.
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
}

export const emptyRule = (currency: string): RuleDraft =>
  ({ currency, current: '', isFixed: false, energy: '', other: '100' });

/** Returns basis points for a percentage, and millionths for a price. */
export const readEnergy = ({ isFixed, energy }: RuleDraft): number | null =>
  parseDecimal(energy, isFixed ? 6 : 2);

export const readOther = ({ other }: RuleDraft): number | null => parseDecimal(other, 2);

/** Returns null while a field is missing or is not a number. */
export function toRule(draft: RuleDraft): PriceRule | null {
  const [energy, otherBasisPoints] = [readEnergy(draft), readOther(draft)];
  const currency = draft.currency.toUpperCase();
  if (energy === null || otherBasisPoints === null || !/^[A-Z]{3}$/.test(currency)) {
    return null;
  }
  return {
    currency,
    otherBasisPoints,
    ...(draft.current !== '' && { current: draft.current }),
    ...(draft.isFixed ? { energyPriceMicros: energy } : { energyBasisPoints: energy }),
  };
}

import { exponent } from '../../../shared/format';

/**
 * Parses a number with a decimal point or comma into units of 10^-decimals. Returns null if it has
 * more decimals, so that "1.000" is never taken for one real.
 */
export function parseDecimal(text: string, decimals: number): number | null {
  const [, whole, fraction = ''] = /^(\d{1,14})(?:[.,](\d+))?$/.exec(text.trim()) ?? [];
  return whole === undefined || fraction.length > decimals
    ? null
    : Number(whole + fraction.padEnd(decimals, '0'));
}

/** Parses an amount into minor units, or returns null. */
export const parseAmount = (text: string, currency: string): number | null =>
  parseDecimal(text, exponent(currency));

import { energy, integer, money, type Language } from '../shared/format';
import { t } from './checks.texts';
import type { Check } from './state';

/** The units of the values that are not counts, by their names. */
const units: Partial<Record<string, string>> = {
  ms: 'ms', wh: 'Wh', amount: 'cents', due: 'cents', forged: 'cents',
};

export function quantity(value: number, unit: string | undefined, language: Language): string {
  switch (unit) {
    case 'ms':
      return `${integer(Math.round(value), language)}\u00a0ms`;
    case 'Wh':
      return energy(value, language);
    case 'cents':
      return money({ amount: value, currency: 'BRL' }, language);
    default:
      return integer(value, language);
  }
}

/** Describes what a check has measured. */
export function measuredOf({ id, unit, values }: Check, language: Language): string {
  const key = `measured.${id}`;
  return t.in(language)(t.has(key) ? key : 'measured', Object.fromEntries(
    Object.entries(values).map(([name, value]) =>
      [name, quantity(value, name === 'n' || name === 'of' ? unit : units[name], language)])));
}

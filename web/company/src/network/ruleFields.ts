// The network rules that staff can propose, and how their values are typed.
import { decimalDigits } from '../../../shared/format';
import type { Auditor } from '../../../shared/rules';
import { parseDecimal } from '../finance/amounts';

export const unitMs = { second: 1_000, minute: 60_000, hour: 3_600_000, day: 86_400_000 };
export type Unit = keyof typeof unitMs;
const { second, minute, hour, day } = unitMs;

export interface Field {
  name: string;
  group: 'reservations' | 'billing' | 'security';
  /** The limits of the ledger's encoding. */
  min: number;
  max: number;
  isOptional?: true;
}

export const fields: Field[] = [
  { name: 'horizonMs', group: 'reservations', min: day, max: 366 * day },
  { name: 'gridMs', group: 'reservations', min: minute, max: hour },
  { name: 'leadMs', group: 'reservations', min: 0, max: day },
  { name: 'decisionMaxMs', group: 'reservations', min: second, max: hour },
  { name: 'breakPenaltyPermille', group: 'reservations', min: 1, max: 1_000, isOptional: true },
  { name: 'idleCapPermille', group: 'reservations', min: 1, max: 10_000, isOptional: true },
  { name: 'acceptanceMs', group: 'billing', min: minute, max: 90 * day },
  { name: 'periodMs', group: 'billing', min: minute, max: 366 * day, isOptional: true },
  { name: 'paymentMs', group: 'billing', min: minute, max: 90 * day, isOptional: true },
  { name: 'creditLimit', group: 'billing', min: 0, max: 10 ** 15 },
  { name: 'sessionGraceMs', group: 'billing', min: minute, max: 30 * day },
  { name: 'reportMs', group: 'billing', min: day, max: 90 * day, isOptional: true },
  { name: 'validityMaxMs', group: 'security', min: minute, max: day },
  { name: 'keyDelayMs', group: 'security', min: second, max: 6 * day, isOptional: true },
];

/** A value as it is typed. Only a duration uses the unit. */
export interface Entry { text: string; unit: Unit }

export const isDuration = ({ name }: Field): boolean => name.endsWith('Ms');

/** Thousandths are typed as a percentage, and minor units as an amount. */
function decimalsOf(field: Field): number {
  if (isDuration(field)) {
    return 3;
  }
  return field.name.endsWith('Permille') ? 1 : 2;
}

export function entryOf(field: Field, value: number | undefined): Entry {
  if (value === undefined) {
    return { text: '', unit: 'day' };
  }
  if (!isDuration(field)) {
    return { text: decimalDigits(value, decimalsOf(field)).replace(/\.0+$/, ''), unit: 'day' };
  }
  const unit = (['day', 'hour', 'minute'] as const).find((each) => value % unitMs[each] === 0);
  return { text: String(value / unitMs[unit ?? 'second']), unit: unit ?? 'second' };
}

/** Returns the rule's value: undefined if it is not set, and null if the entry is invalid. */
export function valueOf(field: Field, { text, unit }: Entry): number | null | undefined {
  if (text.trim() === '' && field.isOptional) {
    return undefined;
  }
  const typed = parseDecimal(text, decimalsOf(field));
  if (typed === null) {
    return null;
  }
  const value = isDuration(field) ? typed * (unitMs[unit] / 1_000) : typed;
  return value >= field.min && value <= field.max ? value : null;
}

/** Returns the auditors with one more, in the ledger's order; null if the ledger would reject it. */
export function withAuditor(all: readonly Auditor[], typedName: string, typedKey: string): Auditor[] | null {
  const [name, key] = [typedName.trim(), typedKey.trim().toLowerCase()];
  const isValid = /^\P{Cc}+$/u.test(name) && new TextEncoder().encode(name).length <= 64
    && /^[0-9a-f]{64}$/.test(key) && all.length < 32
    && all.every((each) => each.name !== name && each.key !== key);
  return isValid ? [...all, { name, key }].sort((a, b) => (a.key < b.key ? -1 : 1)) : null;
}

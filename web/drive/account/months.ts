// Calendar months in the driver's time zone, written as "2026-12".
import type { Language } from '../../shared/format';
import type { Receipt } from './api';

export function monthOf(ms: number): string {
  const date = new Date(ms);
  return `${date.getFullYear()}-${String(date.getMonth() + 1).padStart(2, '0')}`;
}

export const isMonth = (text: string): boolean => /^2\d{3}-(0[1-9]|1[0-2])$/.test(text);

/** Returns the start of a month, or of the one `offset` months later, in ms. */
export function startOf(month: string, offset = 0): number {
  return new Date(Number(month.slice(0, 4)), Number(month.slice(5)) - 1 + offset).getTime();
}

export function monthName(month: string, language: Language): string {
  const name = new Intl.DateTimeFormat(language, { month: 'long', year: 'numeric' })
    .format(startOf(month));
  return name.charAt(0).toUpperCase() + name.slice(1);
}

/** Counts the charges that have ended. The node adds up the amounts. */
export function totalOf(receipts: Receipt[]) {
  const ended = receipts.filter((each) => each.state !== 'CHARGING');
  return {
    count: ended.filter((each) => !each.isFee).length,
    energyWh: ended.reduce((sum, each) => sum + each.energyWh, 0),
    isProvisional: ended.some((each) => each.state === 'PENDING' || each.state === 'DISPUTED'),
  };
}

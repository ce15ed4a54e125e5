import { derived } from 'svelte/store';
import { money } from '../../shared/format';
import { language } from '../../shared/reader';
import { moment, period as plainPeriod } from '../../shared/zones';
import type { Money, Window } from '../contract';
import { t } from './trips.texts';

/** Amounts in different currencies are listed, and never added. */
export const amounts = derived(language, ($language) => (totals: readonly Money[]) =>
  totals.map((each) => money(each, $language)).join(' + '));

/** A window whose two times stay on one line. */
export const period = derived(plainPeriod, ($period) => (window: Window, zone?: string) =>
  $period(window, zone).replace(/(\d)–(\d)/, '$1\u2060–\u2060$2'));

export const percent = (permille: number) => `${Math.round(permille / 10)}%`;

/** "1 h 05 min". The units are the same in both languages. */
export function duration(ms: number): string {
  const minutes = Math.round(Math.abs(ms) / 60_000);
  const [hours, rest] = [Math.floor(minutes / 60), minutes % 60];
  if (hours === 0) {
    return `${rest} min`;
  }
  return rest === 0 ? `${hours} h` : `${hours} h ${String(rest).padStart(2, '0')} min`;
}

/**
 * Describes what a cancellation can cost. It names the later fee even while cancellation is free,
 * because a request from an offline phone can arrive after the deadline.
 */
export const cancellationText = derived([t, language, moment], ([$t, $language, $moment]) =>
  (noShowFee: Money | undefined, freeUntil: string | undefined, nowMs: number, zone?: string): string => {
    if (!noShowFee) {
      return $t('cancellation.unknown');
    }
    if (noShowFee.amount === 0) {
      return $t('fee.none');
    }
    const price = money(noShowFee, $language);
    return freeUntil && nowMs < Date.parse(freeUntil)
      ? $t('cancellation.free', { time: $moment(freeUntil, zone), price })
      : $t('cancellation.late', { price });
  });

import { derived } from 'svelte/store';
import { money } from '../../shared/format';
import { language, when } from '../../shared/reader';
import type { Money } from '../contract';
import { t } from './trips.texts';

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

/** "27 Dec, 08:10" in the phone's time zone. */
export const moment = derived(when, ($when) => (at: string) =>
  `${$when(at, 'date')}, ${$when(at, 'hour')}`);

/** The value of a datetime-local input. */
export const localInput = (ms: number) =>
  new Date(ms - new Date(ms).getTimezoneOffset() * 60_000).toISOString().slice(0, 16);

export const period = derived([when, moment], ([$when, $moment]) =>
  ({ from, until }: { from: string; until: string }) => $when(from, 'date') === $when(until, 'date')
    ? `${$moment(from)}–${$when(until, 'hour')}`
    : `${$moment(from)} – ${$moment(until)}`);

/**
 * Describes what a cancellation can cost. It names the later fee even while cancellation is free,
 * because a request from an offline phone can arrive after the deadline.
 */
export const cancellationText = derived([t, language, moment], ([$t, $language, $moment]) =>
  (noShowFee: Money | undefined, freeUntil: string | undefined, nowMs: number): string => {
    if (!noShowFee) {
      return $t('cancellation.unknown');
    }
    if (noShowFee.amount === 0) {
      return $t('fee.none');
    }
    const price = money(noShowFee, $language);
    return freeUntil && nowMs < Date.parse(freeUntil)
      ? $t('cancellation.free', { time: $moment(freeUntil), price })
      : $t('cancellation.late', { price });
  });

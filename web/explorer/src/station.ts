// What an EVSE shows, how fresh that is, and when its site is open.
import type { Evse, OpenSpan } from './api';
import type { Language } from '../../shared/format';
import { clockAt, isOver, weekdays } from '../../shared/station';
import type { Key } from './i18n/translate';

export interface Shown {
  status: string;
  /** By whose word, or why nobody knows. */
  why: Key | null;
  /** Until when it holds by itself. */
  until: string | null;
}

const sources: Record<string, Key> = {
  STATION: 'fresh.STATION',
  OWNER: 'fresh.OWNER',
  BOOKING: 'fresh.BOOKING',
  SESSION: 'fresh.SESSION',
  NOBODY: 'fresh.NOBODY',
  OFFLINE: 'fresh.OFFLINE',
  SILENCE: 'fresh.SILENCE',
  EXPIRED: 'fresh.EXPIRED',
};

export function shownBy(
  evse: Pick<Evse, 'status' | 'statusSource' | 'statusValidUntil'>, ledgerMs: number,
): Shown {
  const until = evse.statusValidUntil;
  return isOver(until, ledgerMs)
    ? { status: 'UNKNOWN', why: 'fresh.EXPIRED', until: null }
    : { status: evse.status ?? 'UNKNOWN', why: sources[evse.statusSource] ?? null, until };
}

const minutesOfDay = 1440;

/** Spans of one day, in order; what overlaps or touches is one. */
function joined(spans: readonly OpenSpan[]): { from: number; until: number }[] {
  const result: { from: number; until: number }[] = [];
  for (const span of spans.toSorted((a, b) => a.fromMinute - b.fromMinute)) {
    const last = result.at(-1);
    if (last !== undefined && span.fromMinute <= last.until) {
      last.until = Math.max(last.until, span.untilMinute);
    } else {
      result.push({ from: span.fromMinute, until: span.untilMinute });
    }
  }
  return result;
}

/** Each weekday by its name, with its hours; null when the site is open day and night. */
export function weekOf(
  spans: readonly OpenSpan[], language: Language,
): { day: string; hours: string[] }[] | null {
  const days = weekdays.map((day) => joined(spans.filter((span) => span.day === day)));
  if (days.every(([one]) => one?.from === 0 && one.until === minutesOfDay)) {
    return null;
  }
  const name = new Intl.DateTimeFormat(language, { weekday: 'long', timeZone: 'UTC' });
  return days.map((all, i) => ({
    // The first day of 2024 was a Monday.
    day: name.format(Date.UTC(2024, 0, 1 + i)),
    hours: all.map(({ from, until }) => `${clockAt(from)}–${clockAt(until)}`),
  }));
}

/** A name or an address, and its city unless it names that already. */
export const withCity = (place: string, city: string | null): string =>
  [place, place.includes(city ?? '') ? '' : city].filter((part) => part).join(', ');

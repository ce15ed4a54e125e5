// Opening hours as people type them: "08:00-12:00, 14:00-20:00", a line for each weekday.
import { clockAt, weekdays } from '../../../shared/station';
import type { Hours, Weekly } from '../answers';

export const days = weekdays;
const dayMinutes = 1_440;

/** Returns one line for each day. The line of a closed day is empty. */
export const linesOf = (hours: Hours | undefined): string[] =>
  days.map((day) =>
    hours === undefined
      ? '00:00-24:00'
      : hours.week
          .filter((each) => each.day === day)
          .toSorted((a, b) => a.fromMinute - b.fromMinute)
          .map((each) => `${clockAt(each.fromMinute)}-${clockAt(each.untilMinute)}`)
          .join(', '));

/** Returns the ranges of a line, or null if it is invalid. */
export function readLine(day: string, line: string): Weekly[] | null {
  const spans = line.split(/[,;]/).map((each) => each.trim()).filter((each) => each !== '')
    .map((each): Weekly | null => {
      const match = /^(\d{1,2}):(\d{2})\s*[-–]\s*(\d{1,2}):(\d{2})$/.exec(each);
      const [fromHour = 0, fromMinutes = 0, untilHour = 0, untilMinutes = 0] =
        (match ?? []).slice(1).map(Number);
      const fromMinute = fromHour * 60 + fromMinutes;
      const untilMinute = untilHour * 60 + untilMinutes;
      return match === null || fromMinutes > 59 || untilMinutes > 59
        || untilMinute > dayMinutes || fromMinute >= untilMinute
        ? null
        : { day, fromMinute, untilMinute };
    });
  return spans.every((each) => each !== null) ? spans : null;
}

/**
 * Returns the hours of seven lines: undefined if always open, and null if a line is invalid.
 * Exceptional openings and closings are kept.
 */
export function readLines(
  lines: readonly string[], before: Hours | undefined,
): Hours | undefined | null {
  const week = days.map((day, i) => readLine(day, lines[i] ?? ''));
  if (!week.every((each) => each !== null)) {
    return null;
  }
  const [opened, closed] = [before?.opened ?? [], before?.closed ?? []];
  const always = opened.length + closed.length === 0 && week.every(
    ([first, ...others]) =>
      others.length === 0 && first?.fromMinute === 0 && first.untilMinute === dayMinutes);
  return always ? undefined : { week: week.flat(), opened, closed };
}

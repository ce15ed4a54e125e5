// Reads a date or a time as the pages print it, or as people type it.
import type { Reader } from './sentences/telling';

/** The time from a typed date or time until the end of its day. */
export interface Day { fromMs: number; untilMs: number; hasTime: boolean }

const months = 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ');
const dates = [
  /^(?<year>\d{4})-(?<month>\d\d)-(?<day>\d\d)/,
  /^(?<day>\d\d?)\/(?<month>\d\d?)(\/(?<year>\d{4}))?/,
  /^(?<day>\d\d?) (?<month>[a-z]{3})[a-z]*( (?<year>\d{4}))?/,
];
// Of a range, only the start counts.
const clock = /^([,t ]+(?<hour>[01]?\d|2[0-3]):(?<minute>[0-5]\d)(:(?<second>[0-5]\d))?(.*?(?<utc>z$|utc))?.*)?$/;

/**
 * Lists every day that a text can mean, or returns null if it is no date. English readers write
 * 5/1 for both 5 January and 1 May.
 */
export function readDays(
  text: string, { language, zone }: Pick<Reader, 'language' | 'zone'>, thisYear: number,
): Day[] | null {
  const date = dates.map((form) => form.exec(text)).find((match) => match !== null);
  const rest = date && clock.exec(text.slice(date[0].length));
  const { year = thisYear, month = '', day = '' } = date?.groups ?? {};
  const number = /\d/.test(month) ? Number(month) : months.indexOf(month) + 1;
  if (!rest || number === 0) {
    return null;
  }
  const { hour, minute = 0, second = 0, utc } = rest.groups ?? {};
  const at = (...parts: [number, number, number, number?, number?, number?]) =>
    (zone === 'UTC' || utc ? Date.UTC(...parts) : new Date(...parts).getTime());
  const meanings: [month: number, day: number][] = [[number, Number(day)]];
  if (language === 'en' && date[0].includes('/') && number !== Number(day)) {
    meanings.push([Number(day), number]);
  }
  const y = Number(year);
  return meanings
    .filter(([m, d]) => m <= 12 && new Date(Date.UTC(y, m - 1, d)).getUTCMonth() === m - 1)
    .map(([m, d]) => ({
      fromMs: at(y, m - 1, d, Number(hour ?? 0), Number(minute), Number(second)),
      untilMs: at(y, m - 1, d + 1),
      hasTime: hour !== undefined,
    }));
}

// Times as the clocks at a location show them. An unknown zone counts as the device's.
import { derived } from 'svelte/store';
import { time, timeFormat } from './format';
import { language } from './reader';

const minuteMs = 60_000;

/** Returns the minutes ahead of UTC. A zone is an IANA name, or an offset such as UTC+05:30. */
function offsetAt(ms: number, zone?: string): number {
  const own = -new Date(ms).getTimezoneOffset();
  if (!zone) {
    return own;
  }
  try {
    const name = zone.startsWith('UTC')
      ? zone
      : timeFormat('en', { timeZone: zone, timeZoneName: 'longOffset' }).format(ms);
    const [, sign, hours = '0', minutes = '0'] = /([+−-])(\d+):?(\d+)?/.exec(name) ?? [];
    return (sign === '+' ? 1 : -1) * (Number(hours) * 60 + Number(minutes));
  } catch {
    return own;
  }
}

function shifted(ms: number, zone?: string): string {
  return Number.isNaN(ms) ? '' : new Date(ms + offsetAt(ms, zone) * minuteMs).toISOString();
}

/** Returns " UTC−4" if the device shows another time or `always` is set, and else nothing. */
export function zoneSuffix(at: string, zone?: string, always = false): string {
  const ms = Date.parse(at);
  const offset = offsetAt(ms, zone);
  if (Number.isNaN(ms) || (!always && offset === offsetAt(ms))) {
    return '';
  }
  const size = Math.abs(offset);
  const minutes = size % 60 === 0 ? '' : `:${String(size % 60).padStart(2, '0')}`;
  return size === 0 ? ' UTC' : ` UTC${offset < 0 ? '−' : '+'}${Math.floor(size / 60)}${minutes}`;
}

/** The value of a datetime-local input. */
export const localInput = (ms: number, zone?: string) => shifted(ms, zone).slice(0, 16);

/** The instant of such a value, or NaN. */
export function inputMs(value: string, zone?: string): number {
  const wall = Date.parse(`${value}Z`);
  return wall - offsetAt(wall - offsetAt(wall, zone) * minuteMs, zone) * minuteMs;
}

const part = derived(language, ($language) => (at: string, form: 'day' | 'date' | 'hour', zone?: string) =>
  time(shifted(Date.parse(at), zone), form, $language, 'UTC'));

/** "08:10", with the zone by the rule of `zoneSuffix`. */
export const hour = derived(part, ($part) => (at: string, zone?: string, always = false) =>
  $part(at, 'hour', zone) + zoneSuffix(at, zone, always));

/** "27 Dec, 08:10", likewise. */
export const moment = derived([part, hour], ([$part, $hour]) =>
  (at: string, zone?: string, always = false) => `${$part(at, 'date', zone)}, ${$hour(at, zone, always)}`);

/** "27 Dec 2026, 08:10", likewise. */
export const datedMoment = derived([part, hour], ([$part, $hour]) =>
  (at: string, zone?: string) => `${$part(at, 'day', zone)}, ${$hour(at, zone)}`);

/** "27 Dec, 08:10–09:00", like `hour`. If the clocks change in between, each end names its zone. */
export const period = derived([part, hour, moment], ([$part, $hour, $moment]) =>
  ({ from, until }: { from: string; until: string }, zone?: string) => {
    const day = $part(from, 'date', zone);
    const changes = zoneSuffix(from, zone, true) !== zoneSuffix(until, zone, true);
    return day === $part(until, 'date', zone) && !changes
      ? `${day}, ${$part(from, 'hour', zone)}–${$hour(until, zone)}`
      : `${$moment(from, zone, changes)} – ${$moment(until, zone, changes)}`;
  });

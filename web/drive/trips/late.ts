// The rules for a driver who is running late. Nothing here does any IO.
import { Limits } from '../limits';
import { isOpen, lastUsed, statusOf, type ShownStop } from './model';

const minuteMs = 60_000;

/** Returns the first stop's length before any extension, so that no delay counts twice. */
export function stayMsOf([stop]: readonly ShownStop[]): number | undefined {
  const stayMs = Date.parse(stop?.planned?.reserved?.until ?? '') - Date.parse(stop?.window.from ?? '');
  return stayMs > 0 ? stayMs : undefined;
}

/**
 * Returns the stops that a delay can change: those ahead, and one that was missed a short time ago.
 * A failed stop has to be replaced first, because the later ones depend on its replacement.
 */
export function lateStops(stops: readonly ShownStop[], nowMs: number): ShownStop[] {
  if (stops.some((each) => statusOf(each, nowMs) === 'problem')) {
    return [];
  }
  const used = lastUsed(stops);
  return stops.slice(used ? stops.indexOf(used) + 1 : 0)
    .filter((stop) => isOpen(stop, nowMs - Limits.lateAfterMs))
    .filter((stop) => stops.every((each) => each.planned?.replaces !== stop.leg));
}

/** Returns the latest arrival that was reported for a stop, from any device. */
export const delayedUntil = ({ arrival, note }: ShownStop) =>
  [arrival, note?.late?.arrival].filter((each) => each !== undefined)
    .sort((one, other) => Date.parse(other) - Date.parse(one))[0];

/** Returns when the driver is expected at a stop: as reported, or else as planned. */
export function expectedMs(stop: ShownStop): number {
  const ms = Date.parse(delayedUntil(stop) ?? stop.planned?.arrival ?? stop.window.from);
  return ms - ms % minuteMs;
}

/** Whether the driver should soon be at a stop. */
export const isAtRisk = (stop: ShownStop, nowMs: number) =>
  nowMs >= Math.max(expectedMs(stop), Date.parse(stop.window.from)) - Limits.lateBeforeMs;

/** Returns the arrival times that the driver can choose from. */
export function arrivalsAt(stop: ShownStop, nowMs: number): string[] {
  const fromMs = Math.max(expectedMs(stop), nowMs - nowMs % minuteMs);
  return Limits.lateMinutes.map((minutes) => new Date(fromMs + minutes * minuteMs).toISOString());
}

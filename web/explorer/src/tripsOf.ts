import type { Transaction } from './api';

/** The trips that a transaction speaks of, each once: a trip's id is that of its ProposeTrip. */
export function tripsOf({ kind, id, body }: Pick<Transaction, 'kind' | 'id' | 'body'>): string[] {
  if (kind === 'ProposeTrip') {
    return [id];
  }
  if (typeof body !== 'object' || body === null) {
    return [];
  }
  const { trip, leg, session, legs } = body as Record<string, unknown>;
  const named = [trip, leg, session, legs].flat().filter((value) => typeof value === 'string');
  // A session may have no trip. Its bill links to the trip if there is one.
  const trips = named.map((value) => value.split('/')).filter((parts) => parts.length < 3)
    .map(([start = '']) => start);
  return [...new Set(trips.filter((digits) => /^[0-9a-f]{64}$/.test(digits)))];
}

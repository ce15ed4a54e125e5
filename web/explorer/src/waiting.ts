// Who waits for a plug, and what became of those who did.
import type { Api, Transaction, Trip, Waiting } from './api';
import type { components } from './api-types';
import type { Claim } from './claims';
import { Limits } from './limits';

/** Of one company's trips that went on the list. */
export interface Fairness { company: string; waited: number; served: number; waiting: number }

/** Until when a trip was to wait; null when it never did. */
function waitsUntil({ effects }: Transaction): string | null {
  const waits = effects.find(({ kind }) => kind === 'TripWaits');
  return (waits?.body as { until?: string } | undefined)?.until ?? null;
}

/** A trip that is served gets a new deadline, for its owners' answers, however it ends then. */
const isServed = (trip: Trip, until: string | null) =>
  trip.state !== 'WAITING' && trip.decideBy !== until;

/** No node counts by company who was served, so the newest trips that waited are asked for. */
export async function readFairness(
  api: Pick<Api, 'transactions' | 'trip'>, signal?: AbortSignal,
): Promise<Fairness[]> {
  const waited: Transaction[] = [];
  let before: string | null = null;
  for (let i = 0; i < Limits.searchPagesMax && waited.length < Limits.waitedMax; i++) {
    const page = await api.transactions(
      { kind: 'ProposeTrip', outcome: 'APPLIED', limit: Limits.widePageSize, before }, signal);
    waited.push(...page.items.filter((each) => waitsUntil(each) !== null));
    before = page.next;
    if (before === null) {
      break;
    }
  }
  const ends = await Promise.all(waited.slice(0, Limits.waitedMax).map(async (each) => {
    const trip = await api.trip(each.id, signal);
    return { company: each.company, state: trip.state, served: isServed(trip, waitsUntil(each)) };
  }));
  return [...new Set(ends.map(({ company }) => company))].sort().map((company) => {
    const own = ends.filter((each) => each.company === company);
    return {
      company,
      waited: own.length,
      served: own.filter(({ served }) => served).length,
      waiting: own.filter(({ state }) => state === 'WAITING').length,
    };
  });
}

interface WaitingRow {
  id: string; home: string; state: string; decideBy: string;
  legs: { request: components['schemas']['LedgerLegRequest'] }[];
  waiting?: { place: { priority: string; since: string; number: number }; snoozedUntil?: string };
}

const classes = ['EMERGENCY', 'NORMAL', 'FLEXIBLE'];

/** Each of these trips waits, and they stand in the rules' order. Who is left out has no proof. */
export const waitingClaim: Claim<readonly Waiting[]> = {
  said: (shown) => shown.map(({ place, otherChoices, legs, ...each }) =>
    ({ ...each, legs: legs.map(({ location, ...leg }) => leg) })),
  async truth(rows, shown) {
    const trips = await Promise.all(shown.map(({ trip }) => rows('trip', trip))) as
      (WaitingRow | null)[];
    return trips
      .flatMap((row) => row?.state === 'WAITING' && row.waiting
        ? [{ ...row, ...row.waiting, ...row.waiting.place }] : [])
      .sort((a, b) => classes.indexOf(a.priority) - classes.indexOf(b.priority)
        || Date.parse(a.since) - Date.parse(b.since) || a.number - b.number)
      .map(({ id, home, priority, since, decideBy, snoozedUntil, legs }) => ({
        trip: id, home, class: priority, since, until: decideBy, snoozedUntil,
        legs: legs.map(({ request: { evse, window } }) => ({ evse, window })),
      }));
  },
};

// The driver's trips. The node has all of them; the browser stores a copy for offline use.
import { isDigest } from '../../shared/format';
import { request } from '../../shared/http';
import { call, fetchAs } from '../account/api';
import { sessions } from '../charge/sessions.svelte';
import type { Journey, Leg, Operation, Reply, Reservation, ReserveReply, Sent } from '../contract';
import { driver, type Order } from '../driver.svelte';
import { newId } from '../ids';
import { Limits } from '../limits';
import { network } from '../network.svelte';
import { Stored } from '../stored.svelte';
import {
  hasOwnNotes, isListed, isLive, journeyOf, journeysOf, merge, mergeNotes, numberOf, rootOf, tripOf,
  withRecord, type Itinerary, type Journey as ShownJourney, type Note, type PublicLeg,
  type ShownStop, type Trip, type Visits,
} from './model';
import { siteOf } from './places';
import { withVisits } from './visits';

/** The fields of the orders that reserve or change a trip. */
export interface TripBody {
  legs?: Leg[];
  journey?: Journey;
  itinerary?: Itinerary;
  wait?: object;
  trip?: string;
  /** A number beside `trip`, or the whole id in an extension. */
  leg?: number | string;
}
export type TripOrder = Order<TripBody>;

export interface Result {
  order: TripOrder;
  reply: Reply<ReserveReply>;
}

const operations = new Set(['reserve', 'replace', 'charge', 'cancel', 'extend', 'snooze']);

const isReserving = ({ operation }: TripOrder) =>
  ['reserve', 'replace', 'charge'].includes(operation);

/** Returns the trip that an order changes, or '' for a new trip. */
export const targetOf = ({ body }: TripOrder) =>
  body.trip ?? tripOf({ leg: String(body.leg ?? '') });

const lacksRecord = ({ legs }: Trip) =>
  legs.length === 0 || legs.some((each) => each.state === 'FULFILLED' && each.chargedWh === undefined);

const visits: Visits = (trip, stops, endedAt) => withVisits(trip, stops, sessions.recent, siteOf, endedAt);

function sendNotes({ id, itinerary, notes }: Trip): void {
  if (isDigest(id) && itinerary) {
    void driver.order('trip', { trip: id, itinerary: { ...itinerary, notes } });
  }
}

class Trips {
  /** The latest order that was rejected, until the driver dismisses it. */
  rejection = $state.raw<Result | null>(null);
  /** The trip whose cancellation was just confirmed. */
  canceled = $state('');
  /** Whether the node's list has been read since the page was loaded. */
  isSynced = $state(false);
  private readonly stored = new Stored<Trip>('trip', 'trips');

  get all(): Trip[] {
    return this.stored.items;
  }

  get orders(): TripOrder[] {
    return driver.orders.filter((each) => operations.has(each.operation)) as TripOrder[];
  }

  journeys(nowMs: number): ShownJourney[] {
    return journeysOf(this.all, nowMs, visits);
  }

  /** Returns the journey that shows a trip. */
  journey(id: string, nowMs: number): ShownJourney | undefined {
    const trip = rootOf(id, this.all);
    return trip && journeyOf(trip, this.all, nowMs, visits);
  }

  /** Follows the node's events. Call it once. */
  start(): void {
    driver.on('online', () => void this.sync());
    driver.on('order', (result: Result) => this.finish(result));
    driver.on('reservation', ({ trip }: Reservation) => void this.refresh(trip));
    for (const event of ['leg-broken', 'plan-advice']) {
      driver.on(event, (stop: { leg: string }) => void this.refresh(tripOf(stop)));
    }
    driver.on('price', ({ session, authorization }: { session: string; authorization?: string }) =>
      void (authorization ?? this.refresh(tripOf({ leg: session }))));
    driver.on('signOut', () => {
      this.stored.clear();
      [this.rejection, this.canceled, this.isSynced] = [null, '', false];
    });
  }

  /** Places an order. Its result arrives in `all` or `rejection`, also after a reload. */
  place<O extends Operation>(operation: O, body: Sent<O>): void {
    [this.rejection, this.canceled] = [null, ''];
    void driver.order(operation, body);
  }

  /** Stores a trip without any reservation, which the node knows nothing of. Returns its id. */
  keep(itinerary: Itinerary): string {
    const id = newId();
    this.stored.put({ id, state: 'UNRESERVED', legs: [], itinerary });
    return id;
  }

  /** Stores what the driver entered with the trip, on the node if that has the itinerary. */
  note({ origin }: ShownStop, note: Note): void {
    const trip = this.stored.get(tripOf({ leg: origin }));
    if (!trip || Object.keys(note).length === 0) {
      return;
    }
    const notes = mergeNotes(trip.notes, { [origin]: note });
    this.stored.put({ ...trip, notes });
    sendNotes({ ...trip, notes });
  }

  /** Cancels stops. With `isWhole`, they are all the open stops of their trips. */
  cancel(stops: readonly ShownStop[], isWhole = false): void {
    stops.filter((each) => each.state !== 'CONFIRMED' && (each.isUnreserved ?? each.alternatives))
      .forEach((each) => this.note(each, { isDropped: true }));
    const held = stops.filter((each) => each.state === 'CONFIRMED');
    if (isWhole) {
      new Set(held.map(tripOf)).forEach((trip) => this.place('cancel', { trip }));
      this.canceled = held.length === 0 ? tripOf(stops[0] ?? { leg: '' }) : '';
    } else {
      held.forEach((stop) => this.place('cancel', { trip: tripOf(stop), leg: numberOf(stop) }));
    }
  }

  /** Reads a trip from the node. While offline, it waits for the connection. */
  async refresh(id: string): Promise<void> {
    if (!isDigest(id)) {
      return;
    }
    const { ok, body } = await driver.ask('trip', { trip: id });
    if (!ok || !body) {
      return;
    }
    const hasEnded = body.legs.length === 0;
    const trip = merge(this.stored.get(id), body);
    this.stored.put(trip);
    // A phone that was offline has replaced the itinerary with one that lacks this phone's notes.
    if (hasOwnNotes(trip) && !driver.orders.some((each) => each.operation === 'trip')) {
      sendNotes(trip);
    }
    // The driver needs the address and the printed number of each stop without a connection.
    if (isLive(trip) || trip.legs.some((each) => each.alternatives)) {
      [...trip.legs, ...trip.itinerary?.unreserved ?? []].forEach((each) => network.need(each.evse));
    }
    if (isListed(trip.state) && (hasEnded || lacksRecord(trip))) {
      await this.readRecord(id, hasEnded);
    }
  }

  /** Reads a trip's amounts. They are its receipts, so the two cannot differ. */
  async readReceipts(id: string, ids: string, signal: AbortSignal): Promise<void> {
    const { items } = await call('GET receipts', { query: { ids }, signal });
    const trip = this.stored.get(id);
    if (trip) {
      this.stored.put({ ...trip, receipts: items });
    }
  }

  private async readRecord(id: string, hasEnded: boolean): Promise<void> {
    const record = await request<{ legs: PublicLeg[] }>(`/v1/trips/${id}`, { fetch: fetchAs() })
      .catch(() => null);
    const trip = this.stored.get(id);
    if (record && trip) {
      this.stored.put(withRecord(trip, record.legs, hasEnded));
    }
  }

  private finish({ order, reply }: Result): void {
    if (!operations.has(order.operation)) {
      return;
    }
    const { trip: id, legs, state = 'CONFIRMED' } = reply.body ?? {};
    if (reply.ok && id && legs && isReserving(order) && !this.stored.get(id)?.legs[0]?.plugCode) {
      const { itinerary } = order.body;
      this.stored.put({
        id, state, itinerary, request: order.id, within: itinerary?.within,
        legs: legs.map(({ secret: _, ...leg }) => ({ ...leg, state: 'CONFIRMED' })),
      });
    }
    for (const leg of reply.ok ? order.body.itinerary?.releases ?? [] : []) {
      this.place('cancel', { trip: tripOf({ leg }), leg: numberOf({ leg }) });
    }
    if (reply.ok && order.operation === 'cancel' && order.body.leg === undefined) {
      this.canceled = targetOf(order);
    }
    // Leaving the waiting list ends its request, but is no rejection.
    if (!reply.ok && state !== 'CANCELED') {
      this.rejection = { order, reply };
    }
    // A rejected proposal has an id, but never became a trip.
    const rejected = !reply.ok && isReserving(order) && !this.stored.get(id ?? '');
    for (const each of new Set([rejected ? '' : id, targetOf(order)])) {
      if (each) {
        void this.refresh(each);
      }
    }
  }

  /** Catches up with what happened while offline, or on the driver's other devices. */
  private async sync(): Promise<void> {
    const reply =
      await driver.ask('history', { limit: Limits.historyMax });
    const listed = (reply.body?.trips ?? []).filter((each) => isListed(each.state));
    const isOpen = ({ state }: Reservation) => state === 'CONFIRMED' || state === 'WAITING';
    const changed = listed.filter((each, i) => {
      const known = this.stored.get(each.trip);
      const isCurrent = known?.state === each.state && !lacksRecord(known);
      return isOpen(each) || (i < Limits.tripsKept && !isCurrent);
    });
    const live = this.all.filter(isLive).map((each) => each.id);
    const first = new Set([...changed.filter(isOpen).map((each) => each.trip), ...live]);
    await Promise.all(Array.from(first, (id) => this.refresh(id)));
    for (const { trip } of changed.filter((each) => !first.has(each.trip))) {
      await this.refresh(trip);
    }
    this.isSynced = true;
    this.prune(new Set(listed.slice(0, Limits.tripsKept).map((each) => each.trip)));
  }

  /** Drops the ended trips that are not among the newest. */
  private prune(newest: ReadonlySet<string>): void {
    const shown = journeysOf(this.all, driver.now(Date.now())).slice(0, Limits.tripsKept);
    const kept = new Set(shown.flatMap(({ trip, stops }) => [trip.id, ...stops.map(tripOf)]));
    this.all.filter((each) => !isLive(each) && !kept.has(each.id) && !newest.has(each.id))
      .forEach((each) => this.stored.drop(each.id));
  }
}

export const trips = new Trips();

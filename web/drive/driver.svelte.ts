// The one driver of this browser: his car's connection, his trips, and what he asked for.
import { ledgerNow } from '../shared/format';
import type {
  LegCosts, NodeBody, Plan, Price, Reply, Reservation, ReserveReply, Trouble, Vehicle,
} from './contract';
import type { Credential } from './account/enroll';
import { newId } from './ids';
import { Limits } from './limits';
import { DeviceLink, type LinkState } from './link';
import { dropOrder, forget, recall, recallOrders, remember, rememberOrder, type Order } from './memory';
import { readTrip } from './node';
import {
  changed, confirmed, isLive, keep, priced, read, tripOf, withLeg, type KeptTrip, type OpenRequest,
} from './trips';
import { connect } from './wire';

/** A request that came to nothing, and what could be had instead. */
export interface Refusal {
  open: OpenRequest;
  reply: Reply;
}

class Driver {
  credential = $state.raw(recall('credential'));
  state = $state<LinkState>('connecting');
  clock = $state.raw<{ now: string; factor: number; heardMs: number } | null>(null);
  trips = $state.raw<KeptTrip[]>(recall('trips'));
  open = $state.raw<OpenRequest[]>(recall('open'));
  refusal = $state.raw<Refusal | null>(null);
  vehicle = $state.raw<Vehicle | null>(recall('vehicle'));
  socPermille = $state(recall('socPermille'));
  orders = $state.raw<Order[]>(recallOrders());
  private link: DeviceLink | undefined;
  private readonly events = new EventTarget();

  /** Connects, and asks again for everything whose end is not known. */
  start(): void {
    if (!this.credential || this.link) {
      return;
    }
    this.link = new DeviceLink({
      ...this.credential,
      connect,
      boots: { last: () => recall('boot'), keep: (boot) => remember('boot', boot) },
      stateChanged: (state) => {
        this.state = state;
        if (state === 'online') {
          void this.catchUp();
          this.emit('online', null);
        }
      },
      happened: (event, body) => {
        this.hear(event, body);
        this.emit(event, body);
      },
      clockSaid: (node) => this.setClock(node),
    });
    this.link.start();
    for (const open of this.open) {
      void this.settle(open);
    }
    this.orders.forEach((order) => void this.send(order));
  }

  /** Signs in with a credential that the node has issued. */
  adopt(credential: Credential): void {
    this.signOut();
    this.credential = credential;
    remember('credential', credential);
    this.start();
  }

  signOut(): void {
    this.link?.stop();
    this.link = undefined;
    forget();
    [this.credential, this.trips, this.open, this.refusal] = [null, [], [], null];
    this.orders = [];
    this.emit('signOut', null);
  }

  /** The reader looks at the page again, or wants this window to be the one. */
  wake = (): void => this.link?.wake();

  choose(vehicle: Vehicle): void {
    this.vehicle = vehicle;
    remember('vehicle', vehicle);
  }

  charge(permille: number): void {
    this.socPermille = permille;
    remember('socPermille', permille);
  }

  /** The ledger's clock, in ms; the wall's until the company has said it. */
  now(wallMs: number): number {
    return this.clock ? ledgerNow(this.clock, this.clock.heardMs, wallMs) : wallMs;
  }

  /** Sends a request and waits for its final reply. A reload forgets it. */
  ask<T = unknown>(operation: string, body: unknown): Promise<Reply<T>> {
    return this.send({ id: newId(), operation, body });
  }

  /** Like `ask`, but stores the request and sends it again after a reload. */
  order<T = unknown>(operation: string, body: unknown): Promise<Reply<T>> {
    const order = { id: newId(), operation, body };
    rememberOrder(order);
    this.orders = [...this.orders, order];
    return this.send(order);
  }

  /** Subscribes to an MQTT event, or to `online`, `order` or `signOut`. Returns the unsubscribe. */
  on(event: string, handler: (body: never) => void): () => void {
    const listener = (each: Event) => handler((each as CustomEvent<never>).detail);
    this.events.addEventListener(event, listener);
    return () => this.events.removeEventListener(event, listener);
  }

  private emit(event: string, detail: unknown): void {
    this.events.dispatchEvent(new CustomEvent(event, { detail }));
  }

  private async send<T>(order: Order): Promise<Reply<T>> {
    const reply = await this.link?.ask(order.operation, order.body, undefined, order.id)
      ?? { re: order.id, ok: false, code: 'UNAUTHORIZED' };
    if (this.orders.some((each) => each.id === order.id)) {
      dropOrder(order.id);
      this.orders = this.orders.filter((each) => each.id !== order.id);
      this.emit('order', { order, reply });
    }
    return reply as Reply<T>;
  }

  /** Asks for stops, all or none. By its id it is made once, however often it is asked for. */
  async request(
    operation: OpenRequest['operation'], body: OpenRequest['body'], plan?: Plan,
  ): Promise<KeptTrip | null> {
    if (this.open.length >= Limits.openMax) {
      return null;
    }
    const open: OpenRequest = { id: newId(), operation, body, ...(plan && { plan }) };
    this.refusal = null;
    this.setOpen([...this.open, open]);
    return this.settle(open);
  }

  async costs(trips: string[]): Promise<LegCosts[]> {
    const replies = await Promise.all(trips.map((trip) => this.ask('costs', { trip })));
    return replies.flatMap((reply) =>
      reply.ok ? ((reply.body as { legs?: LegCosts[] } | undefined)?.legs ?? []) : [],
    );
  }

  async extend(leg: string, until: string, energyWh: number): Promise<Reply> {
    const reply = await this.ask('extend', { leg, until, energyWh });
    if (reply.ok) {
      const { window, priceCap } = reply.body as Pick<KeptTrip['legs'][number], 'window' | 'priceCap'>;
      this.setTrips(withLeg(this.trips, leg, { window, energyWh, ...(priceCap && { priceCap }) }));
    }
    return reply;
  }

  /** The driver has dealt with what was wrong with a trip. */
  settled(trip: string): void {
    this.setTrips(
      this.trips.map(({ trouble, ...each }) =>
        each.id === trip || !trouble ? each : { ...each, trouble },
      ),
    );
  }

  /** Takes what everybody can read of a trip. */
  async look(trip: string): Promise<void> {
    try {
      this.setTrips(read(this.trips, await readTrip(trip)));
    } catch {
      // What is shown stays as it was; the next look comes.
    }
  }

  private async settle(open: OpenRequest): Promise<KeptTrip | null> {
    if (!this.link) {
      return null;
    }
    const pending = (why?: string) =>
      this.setOpen(this.open.map((each) => (each.id === open.id && why ? { ...each, why } : each)));
    const reply = await this.link.ask(open.operation, open.body, pending, open.id);
    const trip = reply.ok ? confirmed(reply.body as ReserveReply, open) : null;
    this.setOpen(this.open.filter((each) => each.id !== open.id));
    if (trip) {
      this.setTrips(keep(this.trips, trip));
      void this.look(trip.id);
    } else if ((reply.body as ReserveReply | undefined)?.state !== 'CANCELED') {
      // What the driver took back himself is no refusal.
      this.refusal = { open, reply };
    }
    return trip;
  }

  private setClock(node: NodeBody): void {
    this.clock = { now: node.now, factor: node.factor, heardMs: Date.now() };
  }

  private setTrips(trips: KeptTrip[]): void {
    this.trips = trips;
    remember('trips', trips);
  }

  private setOpen(open: OpenRequest[]): void {
    this.open = open;
    remember('open', open);
  }

  /** What happened while nobody listened, also to trips of another browser. */
  private async catchUp(): Promise<void> {
    const reply = await this.ask('history', { limit: Limits.historyMax });
    const said = (reply.body as { trips?: Reservation[] } | undefined)?.trips ?? [];
    const waited = new Set(this.open.map((each) => each.progress?.trip));
    for (const each of said) {
      const { trip, state } = each;
      if (state === 'WAITING') {
        this.hearReservation(each);
      }
      const known = this.trips.find((each) => each.id === trip);
      if (!waited.has(trip) && (known ? isLive(known) : state === 'CONFIRMED')) {
        await this.look(trip);
      }
    }
  }

  private hear(event: string, body: unknown): void {
    if (event === 'reservation') {
      this.hearReservation(body as Reservation);
    } else if (event === 'price') {
      this.setTrips(priced(this.trips, body as Price));
    } else if (event === 'leg-broken' || event === 'plan-advice') {
      const trouble = body as Trouble;
      const trip = tripOf(trouble);
      this.setTrips(this.trips.map((each) => (each.id === trip ? { ...each, trouble } : each)));
    }
  }

  private hearReservation(now: Reservation): void {
    this.setTrips(changed(this.trips, now));
    // The first word of a new trip comes before the answer that names it.
    const asked =
      this.open.find((each) => each.progress?.trip === now.trip) ??
      this.open.find(
        (each) => !each.progress && (each.body.legs?.length ?? 1) === now.legs.length,
      );
    if (asked && !this.trips.some((each) => each.id === now.trip)) {
      this.setOpen(
        this.open.map((each) => (each.id === asked.id ? { ...each, progress: now } : each)),
      );
    }
  }
}

export const driver = new Driver();

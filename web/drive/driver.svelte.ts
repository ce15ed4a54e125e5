// The signed-in driver: the connection to their provider's node, and the requests that are pending.
import { ledgerNow } from '../shared/format';
import type { Operation, Reply, ReplyTo, Sent, Vehicle } from './contract';
import type { Credential } from './account/enroll';
import { newId } from './ids';
import { Limits } from './limits';
import { DeviceLink, type LinkState } from './link';
import { forget, prefix, recall, remember } from './memory';
import { Stored } from './stored.svelte';
import { connect } from './wire';

/** A request that is sent again, with the same id, until its final reply arrives. */
export interface Order<Body = unknown> {
  id: string;
  operation: string;
  body: Body;
  /** The wall time in ms after which it is no longer sent. */
  expiresMs?: number;
}

const signedOut: Reply<never> = { re: '', ok: false, code: 'UNAUTHORIZED' };

class Driver {
  credential = $state.raw(recall('credential'));
  state = $state<LinkState>('connecting');
  clock = $state.raw(recall('clock'));
  vehicle = $state.raw<Vehicle | null>(recall('vehicle'));
  /** The usable battery, if it differs from the model's. */
  ownBatteryWh = $state(recall('batteryWh'));
  socPermille = $state(recall('socPermille'));
  // Every tab sends every order, so closing the tab that placed it loses nothing.
  private readonly stored = new Stored<Order>('order', 'open', (order) => void this.send(order));
  private readonly events = new EventTarget();
  private link: DeviceLink | undefined;
  private idle: ReturnType<typeof setTimeout> | undefined;

  /** The pending orders of all tabs. */
  get orders(): Order[] {
    return this.stored.items;
  }

  get batteryWh(): number | undefined {
    return this.ownBatteryWh ?? this.vehicle?.batteryWh;
  }

  /** Connects, and follows the network, the tab's visibility and the other tabs. Call it once. */
  start(): void {
    addEventListener('online', this.wake);
    document.addEventListener('visibilitychange', () => this.followVisibility());
    addEventListener('storage', ({ key }) =>
      key === `${prefix}credential` && this.use(recall('credential')));
    this.connect();
  }

  /** Signs in. The same driver keeps their trips and pending orders. */
  adopt(credential: Credential): void {
    if (this.credential && !isSame(this.credential, credential)) {
      this.signOut();
    }
    remember('credential', credential);
    this.use(credential);
  }

  signOut(): void {
    forget();
    this.stored.clear();
    this.use(null);
  }

  /** Reconnects without waiting for the next attempt. */
  wake = (): void => this.link?.wake();

  choose(vehicle: Vehicle, batteryWh = vehicle.batteryWh): void {
    this.vehicle = vehicle;
    this.ownBatteryWh = batteryWh === vehicle.batteryWh ? null : batteryWh;
    remember('vehicle', vehicle);
    remember('batteryWh', this.ownBatteryWh);
  }

  setBattery(permille: number): void {
    this.socPermille = permille;
    remember('socPermille', permille);
  }

  /** Returns the ledger time in ms. It runs faster than the wall clock in a simulated network. */
  now(wallMs: number): number {
    return this.clock ? ledgerNow(this.clock, this.clock.heardMs, wallMs) : wallMs;
  }

  /** Sends a request and waits for its final reply. A reload forgets it. */
  async ask<O extends Operation>(operation: O, body: Sent<O>, timeoutMs?: number): Promise<ReplyTo<O>> {
    const id = newId();
    if (timeoutMs !== undefined) {
      this.link?.abandonAt(id, Date.now() + timeoutMs);
    }
    return (await this.link?.ask(operation, body, id) ?? signedOut) as ReplyTo<O>;
  }

  /** Like `ask`, but stores the request and sends it again after a reload, until its timeout. */
  async order<O extends Operation>(operation: O, body: Sent<O>, timeoutMs?: number): Promise<ReplyTo<O>> {
    const order: Order = { id: newId(), operation, body };
    if (timeoutMs !== undefined) {
      order.expiresMs = Date.now() + timeoutMs;
    }
    this.stored.put(order);
    return await this.send(order) as ReplyTo<O>;
  }

  /** Subscribes to an MQTT event, or to `online`, `order` or `signOut`. Returns the unsubscribe. */
  on(event: string, handler: (body: never) => void): () => void {
    const listener = (each: Event) => handler((each as CustomEvent<never>).detail);
    this.events.addEventListener(event, listener);
    return () => this.events.removeEventListener(event, listener);
  }

  private emit(event: string, detail: unknown = null): void {
    this.events.dispatchEvent(new CustomEvent(event, { detail }));
  }

  private async send(order: Order): Promise<Reply> {
    if (!this.link) {
      return signedOut;
    }
    if (order.expiresMs !== undefined) {
      this.link.abandonAt(order.id, order.expiresMs);
    }
    const reply = await this.link.ask(order.operation, order.body, order.id, true);
    // The handlers store the result before the order is dropped.
    this.emit('order', { order, reply });
    this.stored.drop(order.id);
    return reply;
  }

  private use(credential: Credential | null): void {
    const before = this.credential;
    this.link?.stop();
    this.link = undefined;
    this.credential = credential;
    if (before && !(credential && isSame(before, credential))) {
      this.stored.clear();
      this.emit('signOut');
    }
    this.connect();
  }

  private connect(): void {
    if (!this.credential) {
      return;
    }
    this.link = new DeviceLink({
      ...this.credential,
      connect,
      boots: { last: () => recall('boot'), keep: (boot) => remember('boot', boot) },
      stateChanged: (state) => {
        this.state = state;
        if (state === 'online') {
          this.emit('online');
        }
      },
      happened: (event, body) => this.emit(event, body),
      clockSaid: ({ now, factor }) => {
        this.clock = { now, factor, heardMs: Date.now() };
        remember('clock', this.clock);
      },
    });
    this.link.start();
    this.orders.forEach((order) => void this.send(order));
  }

  /** A car has few connections, so a tab in the background releases its own. */
  private followVisibility(): void {
    clearTimeout(this.idle);
    if (document.hidden) {
      this.idle = setTimeout(() => this.link?.sleep(), Limits.hiddenMs);
    } else {
      this.wake();
    }
  }
}

const isSame = (one: Credential, other: Credential) =>
  one.company === other.company && one.car === other.car;

export const driver = new Driver();

// The driver's current charges. The node has the list; the stored copy is for offline display.
import type { Reply } from '../contract';
import { driver } from '../driver.svelte';
import { idOf, type Progress, type SessionId, type StartRequest, type Waiting } from './contract';
import { ChargeLimits } from './limits';
import { load, save } from './storage';

const none = { recent: [] as Progress[], waiting: [] as Waiting[], stopped: [] as string[] };

class Sessions {
  private state = $state.raw(load('sessions', none));
  /** Counts local changes, so that a list that was requested before one cannot undo it. */
  private changes = 0;
  /** The EVSE of the start that waits for its reply. */
  private starting = '';

  /** The latest sessions, the newest first. */
  readonly recent = $derived(this.state.recent);
  readonly running = $derived(this.recent.filter((each) => !each.ended));
  /** Remote starts that wait for the car. */
  readonly waiting = $derived(this.state.waiting);

  /** Returns the current charges, or else the last one if it has just ended. */
  shown(wallMs: number): (Progress | Waiting)[] {
    const current = [...this.waiting, ...this.running];
    const sinceMs = driver.now(wallMs) - ledgerMs(ChargeLimits.endedShownMs);
    return current.length > 0 ? current : this.recent.slice(0, 1).filter(({ at }) => Date.parse(at) > sinceMs);
  }

  /** Follows the node's events. Call it once. */
  start(): void {
    const refresh = () => document.hidden || driver.state !== 'online' || void this.read();
    driver.on('online', () => void this.read());
    driver.on('progress', (progress: Progress) => this.take(progress));
    driver.on('price', refresh);
    driver.on('signOut', () => this.update(none));
    document.addEventListener('visibilitychange', refresh);
    setInterval(() => this.shown(Date.now()).length > 0 && refresh(), ChargeLimits.sessionsPeriodMs);
    refresh();
  }

  /** Starts a charger. A reload does not repeat the request, because the driver may have left. */
  async begin(request: StartRequest): Promise<Reply> {
    this.starting = request.evse;
    const reply = await driver.ask('start', request, ChargeLimits.startTimeoutMs);
    this.starting = '';
    const id = idOf(reply.body ?? {});
    if (reply.ok && id !== '' && !this.running.some((each) => idOf(each) === id)) {
      const requestedAt = new Date(driver.now(Date.now())).toISOString();
      const others = this.waiting.filter((each) => each.evse !== request.evse);
      this.changes++;
      this.update({ waiting: [{ ...reply.body, evse: request.evse, requestedAt }, ...others] });
    } else if (!reply.ok) {
      // A start that was not confirmed in time may still have reached the charger.
      void this.read();
    }
    // Only the app's own timeout has no text. The node may have received the request.
    return reply.code === 'EXPIRED' && reply.why === undefined ? { ...reply, reason: 'UNCONFIRMED' } : reply;
  }

  /** Stops a charge, or cancels a start. The request is repeated until the node replies. */
  async stop(session: SessionId): Promise<Reply> {
    const { authorization, leg } = session;
    const reply = await driver.order('stop', authorization ? { authorization } : { leg });
    if (reply.ok) {
      this.changes++;
      this.update({
        waiting: this.waiting.filter((each) => idOf(each) !== idOf(session)),
        stopped: [idOf(session)],
      });
    }
    void this.read();
    return reply;
  }

  /** Whether a request to stop has no reply yet. */
  isStopPending(session: SessionId): boolean {
    return driver.orders.some(({ operation, body }) =>
      operation === 'stop' && idOf(body as SessionId) === idOf(session));
  }

  isStopping(charge: Progress): boolean {
    return charge.stopping === true || this.state.stopped.includes(idOf(charge));
  }

  private async read(): Promise<void> {
    const before = this.changes;
    const { body } = await driver.ask('sessions', {});
    if (!body) {
      return;
    }
    body.sessions.forEach((each) => this.take(each));
    if (before !== this.changes) {
      return;
    }
    // The node does not list the start of a reservation, which can simply be repeated.
    const oldestMs = driver.now(Date.now()) - plugInMs();
    const reserved = this.waiting.filter((each) => each.leg && Date.parse(each.requestedAt) > oldestMs);
    const listed = new Set(body.sessions.map(idOf));
    const unconfirmed = new Set(body.unconfirmed?.map(idOf));
    const unused = (body.waiting ?? [])
      .map((each) => ({ ...each, isUnconfirmed: unconfirmed.has(idOf(each)) }))
      .filter((each) => !each.isUnconfirmed || each.evse !== this.starting)
      .filter((start) => !this.recent.some((each) => idOf(each) === idOf(start)));
    this.update({
      recent: this.recent.filter((each) => listed.has(idOf(each))),
      waiting: [...unused, ...reserved],
    });
  }

  private take(progress: Progress): void {
    const id = idOf(progress);
    const known = this.recent.find((each) => idOf(each) === id);
    const isSame = known?.startedAt === progress.startedAt;
    const isLate = isSame && !progress.ended && (known.ended || progress.at < known.at);
    const isSilent = driver.now(Date.now()) - Date.parse(progress.at) > ChargeLimits.silenceMaxMs;
    // After a failed attempt, a reservation waits again although an earlier session has ended.
    const start = this.waiting.find((each) => idOf(each) === id
      && !(each.leg && progress.ended && progress.at < each.requestedAt));
    if (isLate) {
      return;
    }
    const others = this.recent.filter((each) => idOf(each) !== id);
    this.update({
      recent: (isSilent && !progress.ended ? others : [progress, ...others])
        .sort((a, b) => b.startedAt.localeCompare(a.startedAt)),
      waiting: this.waiting.filter((each) => each !== start),
      stopped: this.state.stopped.filter((each) => each !== id || !progress.ended),
    });
  }

  private update(changed: Partial<typeof none>): void {
    this.state = { ...this.state, ...changed };
    save('sessions', this.state);
  }
}

/** With a fast clock, a person still gets a fifth of the time. */
const ledgerMs = (ms: number): number => ms * Math.max(1, (driver.clock?.factor ?? 1) / 5);

/** Returns how long a charger waits for the car, in ledger time. */
export const plugInMs = (): number => ledgerMs(ChargeLimits.plugInMs);

export const sessions = new Sessions();

// The car's connection. It reconnects by itself, and repeats each request with the same id until
// the final reply arrives, so that nothing is done twice.
import type { Envelope, NodeBody, Reply } from './contract';
import { newId } from './ids';
import { Limits } from './limits';
import { WireError, type Connect, type Loss, type Wire } from './wire';

export type LinkState = 'connecting' | 'online' | 'asleep' | Loss;

export interface LinkOptions {
  company: string;
  car: string;
  secret: string;
  connect: Connect;
  /** Stores the boot counter. */
  boots: { last: () => number; keep: (boot: number) => void };
  stateChanged: (state: LinkState) => void;
  /** Receives the node's events, such as `reservation` and `price`. */
  happened: (event: string, body: unknown) => void;
  /** The ledger clock. */
  clockSaid: (node: NodeBody) => void;
}

interface Asked {
  id: string;
  topic: string;
  payload: string;
  end: (reply: Reply) => void;
  retriesLeft: number;
}

const firmware = 'drive 1';

export class DeviceLink {
  private readonly asked = new Map<string, Asked>();
  private readonly deadlines = new Map<string, number>();
  private readonly up: string;
  private readonly down: string;
  private wire: Wire | undefined;
  private boot = 0;
  private sequence = 0;
  private epoch = 0;
  private pauseMs: number = Limits.retryMinMs;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private round = 0;
  private state: LinkState = 'connecting';

  constructor(private readonly options: LinkOptions) {
    const own = `tomada/1/${options.company}/car/${options.car}`;
    this.up = `${own}/up/`;
    this.down = `${own}/dn/`;
  }

  start(): void {
    this.goOnFrom(this.options.boots.last());
    void this.open();
  }

  stop(): void {
    this.round++;
    clearTimeout(this.timer);
    this.wire?.close();
    this.wire = undefined;
  }

  /** Disconnects until the next `wake` or `ask`, unless a request is waiting for its reply. */
  sleep(): void {
    if (this.asked.size === 0 && this.state !== 'refused') {
      this.stop();
      this.tell('asleep');
    }
  }

  /** Reconnects now, if disconnected. */
  wake(): void {
    if (this.state !== 'online' && this.state !== 'connecting') {
      this.again(0);
    }
  }

  /**
   * Sends a request and waits for its final reply, over any number of lost connections.
   * @param isStored Retries for as long as the node is busy, because it may still carry it out.
   */
  ask(operation: string, body: unknown, id = newId(), isStored = false): Promise<Reply> {
    if (this.state === 'asleep') {
      this.wake();
    }
    return new Promise((end) => {
      const asked: Asked = {
        id,
        topic: `${this.up}request/${operation}`,
        payload: this.encode(body, id),
        end,
        retriesLeft: isStored ? Infinity : Limits.busyRetriesMax,
      };
      this.asked.set(id, asked);
      this.send(asked);
    });
  }

  /** Stops repeating a request at a wall time. If it is still open then, its reply is EXPIRED. */
  abandonAt(id: string, wallMs: number): void {
    this.deadlines.set(id, wallMs);
    setTimeout(() => {
      this.deadlines.delete(id);
      this.answer({ re: id, ok: false, code: 'EXPIRED' });
    }, Math.max(0, wallMs - Date.now()));
  }

  private goOnFrom(heard: number): void {
    this.boot = heard + 1;
    this.sequence = 0;
    this.options.boots.keep(this.boot);
  }

  private encode(body: unknown, id = newId()): string {
    const envelope: Envelope = {
      v: 1,
      id,
      ts: new Date().toISOString(),
      bs: this.boot,
      seq: ++this.sequence,
      body,
    };
    return JSON.stringify(envelope);
  }

  private tell(state: LinkState): void {
    this.state = state;
    this.options.stateChanged(state);
  }

  private async open(): Promise<void> {
    const round = ++this.round;
    this.tell('connecting');
    const topic = `${this.up}state`;
    // The will is numbered right after the birth.
    const birth = this.encode({ online: true, firmware });
    const death = this.encode({ online: false, firmware, why: 'connection lost' });
    try {
      const wire = await this.options.connect({
        user: `car/${this.options.car}`,
        secret: this.options.secret,
        down: `${this.down}#`,
        will: { topic, payload: death },
        heard: (at, payload) => this.hear(at, payload),
        lost: (loss) => this.lose(round, loss),
      });
      if (round !== this.round) {
        wire.close();
        return;
      }
      this.wire = wire;
      await wire.send(topic, birth, true);
      this.pauseMs = Limits.retryMinMs;
      this.tell('online');
      for (const asked of this.asked.values()) {
        this.send(asked);
      }
      void this.introduce();
    } catch (failed) {
      this.lose(round, failed instanceof WireError ? failed.loss : 'away');
    }
  }

  private async introduce(): Promise<void> {
    const reply = await this.ask('boot', { model: 'driver’s page', firmware });
    const { boot } = (reply.body ?? {}) as { boot?: number };
    if (boot !== undefined && boot > this.boot) {
      // Another tab or phone has used a higher boot counter.
      this.goOnFrom(boot);
      this.again(0);
    }
  }

  private lose(round: number, loss: Loss): void {
    if (round !== this.round) {
      return;
    }
    this.wire?.close();
    this.wire = undefined;
    this.tell(loss);
    if (loss !== 'refused') {
      this.again(this.pauseMs);
      this.pauseMs = Math.min(2 * this.pauseMs, Limits.retryMaxMs);
    }
  }

  private again(pauseMs: number): void {
    clearTimeout(this.timer);
    this.round++;
    this.wire?.close();
    this.wire = undefined;
    this.timer = setTimeout(() => void this.open(), pauseMs);
  }

  /** If sending fails, the next connection sends it again. */
  private send(asked: Asked): void {
    // Timers stand still while a phone sleeps, so the deadline is checked here too.
    if (Date.now() >= (this.deadlines.get(asked.id) ?? Infinity)) {
      this.answer({ re: asked.id, ok: false, code: 'EXPIRED' });
    } else {
      this.wire?.send(asked.topic, asked.payload).catch(() => {});
    }
  }

  private hear(topic: string, payload: string): void {
    const path = topic.slice(this.down.length);
    let body: unknown;
    try {
      ({ body } = JSON.parse(payload) as Envelope);
    } catch {
      return;
    }
    if (path === 'node') {
      this.follow(body as NodeBody);
    } else if (path.startsWith('reply/')) {
      this.answer(body as Reply);
    } else if (path.startsWith('event/')) {
      this.options.happened(path.slice('event/'.length), body);
    }
  }

  private follow(node: NodeBody): void {
    this.options.clockSaid(node);
    const before = this.epoch;
    this.epoch = node.epoch;
    if (before > 0 && node.epoch > before && this.state === 'online') {
      // The node restarted behind a broker that kept running, so it needs a new birth message.
      this.again(0);
    }
  }

  private answer(reply: Reply): void {
    const asked = this.asked.get(reply.re);
    if (!asked || reply.code === 'PENDING') {
      return;
    }
    if (
      reply.code === 'BUSY' &&
      reply.retryAfterMs !== undefined &&
      asked.retriesLeft > 0
    ) {
      asked.retriesLeft--;
      setTimeout(() => this.asked.has(reply.re) && this.send(asked), reply.retryAfterMs);
    } else {
      this.asked.delete(reply.re);
      asked.end(reply);
    }
  }
}

// Whose node this page reads: its own, and another company's while that one does not answer.
// Framework-free: it is a Svelte store by having `subscribe`.
import { originOf } from '../../shared/http';
import type { Company, Fetch, Network } from './api';
import { Limits } from './limits';

/** Another company's node. */
export interface Node {
  company: string;
  /** Where it is read; null when this page cannot reach it there. */
  origin: string | null;
}

export interface Reading {
  /** Whose page this is; empty until its node has said so. */
  own: string;
  /** Who has said where its pages are, the next after the own one first. */
  others: readonly Node[];
  /** Who is read instead of the own node. */
  from: Node | null;
}

/** What one visit tells the next, which may find the own node gone. */
export interface Known {
  network: Pick<Network, 'id' | 'self'>;
  companies: readonly Pick<Company, 'id' | 'page'>[];
}

export interface NodesWorld {
  fetch: Fetch;
  /** Of this page. */
  location: Pick<Location, 'protocol' | 'hostname'>;
  /** The newest block that is shown: who has less is no help. */
  height(): number;
  /** Runs once after the delay. */
  after(delayMs: number, run: () => void): void;
  /** What `remember` was given last, at this visit or an earlier one. */
  recall(): Known | null;
  remember(known: Known | null): void;
}

const isLoopback = (host: string) => /^(localhost|\[::1\]|127(\.\d+){3})$/.test(host);

/** Browsers let no encrypted page read in the clear, but for this machine's own addresses. */
function reachable(page: string | null, from: NodesWorld['location']): string | null {
  const origin = originOf(page);
  if (origin === null) {
    return null;
  }
  const { protocol, hostname } = new URL(origin);
  const isHere = isLoopback(hostname);
  return (isHere && !isLoopback(from.hostname))
    || (!isHere && from.protocol === 'https:' && protocol !== 'https:') ? null : origin;
}

/** A gateway that answers for a dead node is as good as no node. */
export const isGateway = (status: number) => status === 502 || status === 504;

export class Nodes {
  private reading: Reading = { own: '', others: [], from: null };
  private network = '';
  /** Whether all that is known comes from an earlier visit. */
  private isRecalled = false;
  private moving: Promise<boolean> | null = null;
  private readonly readers = new Set<(reading: Reading) => void>();

  constructor(private readonly world: NodesWorld) {
    const known = world.recall();
    if (known !== null) {
      this.learn(known);
      this.isRecalled = true;
    }
  }

  subscribe(reader: (reading: Reading) => void): () => void {
    this.readers.add(reader);
    reader(this.reading);
    return () => this.readers.delete(reader);
  }

  /**
   * What the own node says of itself and of the others. Only once: the browser lets a page read
   * whom its policy named when it was loaded.
   */
  know(network: Known['network'], companies: Known['companies']): void {
    if ((this.network !== '' && !this.isRecalled) || network.self === null) {
      return;
    }
    if (this.isRecalled && network.id === this.network && network.self !== this.reading.own) {
      // Another company's node says it, or this address was another company's before. The next visit
      // to the own node tells them apart.
      if (this.reading.from === null) {
        this.world.remember(null);
      }
      return;
    }
    const known = { network, companies: companies.map(({ id, page }) => ({ id, page })) };
    this.learn(known);
    this.isRecalled = false;
    this.world.remember(known);
  }

  /** Where a path is read now. */
  address(path: string): string {
    return `${this.reading.from?.origin ?? ''}${path}`;
  }

  /** Asks the node that is read, and where it is gone the one that is read from then on. */
  readonly fetch: Fetch = async (path, init) => {
    const { from } = this.reading;
    const ask = () => this.world.fetch(this.address(path), init);
    let response: Response;
    try {
      response = await ask();
    } catch (cause) {
      const signal = init?.signal;
      if (signal?.aborted) {
        // Nobody waits for this answer any more, but the next one shall come from who answers.
        if (signal.reason instanceof DOMException && signal.reason.name === 'TimeoutError') {
          void this.goOn(from);
        }
        throw cause;
      }
      if (await this.goOn(from)) {
        return ask();
      }
      throw cause;
    }
    return isGateway(response.status) && await this.goOn(from) ? ask() : response;
  };

  private learn({ network: { id, self }, companies }: Known): void {
    const own = self ?? '';
    const others = companies
      .filter((each) => each.id !== own && each.page !== null)
      .sort((a, b) => Number(a.id < own) - Number(b.id < own) || (a.id < b.id ? -1 : 1))
      .slice(0, Limits.nodesMax)
      .map((each) => ({ company: each.id, origin: reachable(each.page, this.world.location) }));
    this.network = id;
    this.set({ own, others });
  }

  private set(change: Partial<Reading>): void {
    this.reading = { ...this.reading, ...change };
    for (const reader of this.readers) {
      reader(this.reading);
    }
  }

  /** Whether another node is read now than the one that failed. */
  private goOn(failed: Node | null): Promise<boolean> {
    if (failed !== this.reading.from) {
      return Promise.resolve(true);
    }
    this.moving ??= this.move(failed).finally(() => {
      this.moving = null;
    });
    return this.moving;
  }

  /** One request may fail at a node that is well, so that one is asked first. */
  private async move(failed: Node | null): Promise<boolean> {
    const height = this.world.height();
    const others = this.reading.others.filter((each) => each.origin !== null && each !== failed);
    for (const node of new Set([failed, null, ...others])) {
      if (await this.answers(node, height)) {
        if (node !== failed) {
          this.read(node);
        }
        return node !== failed;
      }
    }
    return false;
  }

  private read(from: Node | null): void {
    this.set({ from });
    if (from !== null) {
      this.lookBack();
    }
  }

  private lookBack(): void {
    this.world.after(Limits.ownNodeEveryMs, () => {
      const { from } = this.reading;
      void this.answers(null, this.world.height()).then((isBack) => {
        // Meanwhile another one may have been moved to, which looks back by itself.
        if (from !== this.reading.from || from === null) {
          return;
        }
        if (isBack) {
          this.read(null);
        } else {
          this.lookBack();
        }
      });
    });
  }

  /** Whether a node of this network answers that has come as far as the page. */
  private async answers(node: Node | null, height: number): Promise<boolean> {
    if (this.network === '') {
      return false;
    }
    try {
      const response = await this.world.fetch(`${node?.origin ?? ''}/v1/network`, {
        signal: AbortSignal.timeout(Limits.nodeTimeoutMs),
      });
      const told = await response.json() as Partial<Network> | null;
      // The own node is right about its network, whatever an earlier visit has seen.
      return response.ok && (told?.id === this.network
        ? Number(told.height) >= height
        : node === null && this.isRecalled);
    } catch {
      return false;
    }
  }
}

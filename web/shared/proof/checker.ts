// Checks what a page shows against what the companies signed. The node that answers is believed in
// nothing: heads by their cosignatures, entries by the head's root, records by their entry, rows
// of the state by the seal of their block.
import { withArchive, type Archived } from './archive';
import { hex, same, unbase64, unhex, type Bytes } from './bytes';
import { readEntry, Unknown, type Json, type ProvenEntry, type ProvenTransaction } from './entry';
import { equal } from './equal';
import { cosignersOf, parseHead, parsePolicy, type Policy, type SignedHead } from './note';
import { keyText, readRow, type Rows } from './state';
import { Lie, Tree, type Bundle } from './tree';

/** What a page says of a transaction. */
export interface Shown {
  id: string; index: number; height: number; time: string; company: string; kind: string;
  lane: number | null; number: number | null; validUntil: string | null;
  outcome: { code: string }; body: unknown; effects: readonly unknown[];
}

/** In what a page and the log differ. */
export type Difference = 'record' | 'log' | 'signatures' | 'keys' | 'fork';

export type Verdict =
  | { state: 'checked' }
  /** No cosigned head holds it yet. */
  | { state: 'waiting' }
  /** What it takes was not to be had. */
  | { state: 'away' }
  /** The proof needs a reader token. */
  | { state: 'withheld' }
  /** Of a newer program than this page. */
  | { state: 'unknown' }
  | { state: 'lie'; difference: Difference };

/** Two heads that cannot both be of one log, as they were signed. */
export interface SplitView { heads: [SignedHead, SignedHead] }

export interface CheckerWorld {
  /** Bytes behind a path of the node; throws when it does not answer or refuses. */
  read(path: string): Promise<Bytes>;
  /** What this browser keeps from visit to visit. */
  kept: Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>;
  nowMs(): number;
}

interface Kept { note: string; needed: number; keys: [string, string][] }

/** The companies' signatures do not stand behind what the node shows. */
class Doubt extends Error {
  constructor(readonly difference: Difference, readonly split: SplitView | null = null) {
    super(difference);
  }
}

/** The node sends these bytes only to members and auditors. */
export class NeedsToken extends Error {}

const tileWidth = 256;
/** A head is read anew at most this often, in ms. */
const headEveryMs = 1_000;
/** How long a node may hold back a row until a cosigned head has its block. */
const rowWait = '5s';
/** Bundles of proven entries that are kept; the oldest goes first. */
const bundlesMax = 40;

const text = new TextDecoder();

const rootThen = (tree: Tree, size: number) =>
  size === tree.size ? tree.root : tree.rootAt(size);

const isSamePolicy = (one: Policy, other: Policy) =>
  one.needed === other.needed && one.keys.size === other.keys.size
  && [...one.keys].every(([company, key]) => same(key, other.keys.get(company) ?? new Uint8Array()));

export class Checker {
  private tree: Tree | null = null;
  private head: SignedHead | null = null;
  private reading: Promise<Tree | null> | null = null;
  /** Of the head that is being checked. Its tiles are asked for meanwhile, and count only with it. */
  private unchecked: { tree: Tree; bundles: Map<number, Promise<Bundle>> } | null = null;
  private readMs = -Infinity;
  private origin = '';
  private policy: Policy | null = null;
  /** Entries once proven stay so: every later head continues the earlier ones. */
  private readonly bundles = new Map<number, Promise<Bundle>>();
  private readonly counts = new Map<number, number>();
  private readonly decoded = new WeakMap<Bytes, ProvenEntry>();

  /** The two heads of the newest split view that was seen. */
  split: SplitView | null = null;

  constructor(private readonly world: CheckerWorld) {}

  get newest(): SignedHead | null {
    return this.head;
  }

  async check(shown: Shown): Promise<Verdict> {
    return this.judge<Verdict>(async () => {
      const entry = await this.entry(shown.index);
      if (entry === null) {
        return { state: 'waiting' };
      }
      const isSame = entry.type === 'transaction' && entry.id === shown.id
        && this.isSameRecord(entry, shown) && await this.isInBlock(shown);
      return isSame ? { state: 'checked' } : { state: 'lie', difference: 'record' };
    });
  }

  /** Asks for what the check of an entry will need, and judges nothing. */
  prepare(index: number): void {
    const tile = Math.floor(index / tileWidth);
    if (this.tree !== null && index < this.tree.size) {
      this.bytesAt(index).catch(() => {});
    } else if (this.unchecked !== null && index < this.unchecked.tree.size) {
      const { tree, bundles } = this.unchecked;
      const bundle = bundles.get(tile) ?? tree.entries(tile);
      bundles.set(tile, bundle);
      bundle.catch(() => {});
    }
  }

  /** The entry at an index in hexadecimal; null while no cosigned head holds it. */
  async digitsAt(index: number): Promise<string | null> {
    const bytes = await this.bytesAt(index);
    return bytes && hex(bytes);
  }

  private async bytesAt(index: number): Promise<Bytes | null> {
    const tile = Math.floor(index / tileWidth);
    const isKept = () => index < tile * tileWidth + (this.counts.get(tile) ?? 0);
    if (!isKept()) {
      const tree = this.tree !== null && index < this.tree.size
        ? this.tree : await this.current(false);
      if (tree === null || index >= tree.size) {
        return null;
      }
      // It may have come with the head.
      if (!isKept()) {
        this.keep(tile, tree);
      }
    }
    return (await this.bundles.get(tile))?.(index % tileWidth) ?? null;
  }

  /** Rows of the state and archive after a block. They throw what `judge` makes a verdict of. */
  rowsAt(height: number): Rows {
    return withArchive(async (table, key) => {
      const query = new URLSearchParams({
        table, key: keyText(key), height: String(height), wait: rowWait,
      });
      const response = text.decode(await this.world.read(`/v1/state?${query.toString()}`));
      const { bytes, archived, proofWithheld } =
        JSON.parse(response) as { bytes: string; archived?: Archived; proofWithheld?: boolean };
      if (proofWithheld) {
        throw new NeedsToken(table);
      }
      const { seal, row } = readRow(unhex(bytes), table, key);
      const index = seal.firstIndex + seal.count;
      // A reading that is under way may have begun before the block was cosigned.
      for (let i = 0; i < 2 && (this.tree?.size ?? 0) <= index; i++) {
        await this.current(true);
      }
      const signed = await this.entry(index);
      if (signed === null) {
        throw new Error(`no cosigned head holds block ${height}`);
      }
      if (seal.height !== height || !equal(signed, seal)) {
        throw new Doubt('log');
      }
      return { row, archived };
    });
  }

  /** Reads the newest head, and checks that it goes on from the one before. */
  async follow(): Promise<Verdict> {
    return this.judge<Verdict>(async () => ({ state: await this.current(true) ? 'checked' : 'waiting' }));
  }

  /** Whether a head that another node shows is of the log that this one shows. */
  async compare(note: string): Promise<Verdict> {
    return this.judge<Verdict>(async () => {
      const other = parseHead(note);
      if (this.head === null || this.policy === null) {
        return { state: 'waiting' };
      }
      const { keys, needed } = this.policy;
      if (other.origin !== this.origin || (await cosignersOf(other, keys)).length < needed) {
        throw new Doubt('signatures');
      }
      const tree = this.tree !== null && this.tree.size >= other.size
        ? this.tree : await this.current(true);
      if (tree === null || tree.size < other.size) {
        return { state: 'waiting' };
      }
      if (!same(await rootThen(tree, other.size), other.root)) {
        throw new Doubt('fork', { heads: [this.head, other] });
      }
      return { state: 'checked' };
    });
  }

  /** What a look found, or the verdict of what it met on its way. */
  async judge<T>(look: () => Promise<T>): Promise<T | Verdict> {
    try {
      return await look();
    } catch (cause) {
      if (cause instanceof Doubt) {
        this.split = cause.split ?? this.split;
        return { state: 'lie', difference: cause.difference };
      }
      if (cause instanceof Lie || cause instanceof SyntaxError) {
        return { state: 'lie', difference: 'log' };
      }
      if (cause instanceof NeedsToken) {
        return { state: 'withheld' };
      }
      return { state: cause instanceof Unknown ? 'unknown' : 'away' };
    }
  }

  private isSameRecord({ shown: proven }: ProvenTransaction, shown: Shown): boolean {
    const { code } = proven.outcome as { code: Json };
    return code === shown.outcome.code && equal(proven.effects, shown.effects)
      && (['company', 'kind', 'lane', 'number', 'validUntil', 'body'] as const)
        .every((name) => equal(proven[name], shown[name]));
  }

  /** Height and time stand in the seal that ends the block. */
  private async isInBlock(shown: Shown): Promise<boolean> {
    for (let index = shown.index + 1; ; index++) {
      const entry = await this.entry(index);
      if (entry === null) {
        throw new Doubt('log');
      }
      if (entry.type === 'seal') {
        return entry.height === shown.height && entry.time === shown.time;
      }
    }
  }

  private async entry(index: number): Promise<ProvenEntry | null> {
    const bytes = await this.bytesAt(index);
    return bytes === null ? null : this.read(bytes);
  }

  /** Each row looks at the entries behind its own, up to the end of the block. */
  private read(bytes: Bytes): ProvenEntry {
    const before = this.decoded.get(bytes);
    const entry = before ?? readEntry(bytes);
    this.decoded.set(bytes, entry);
    return entry;
  }

  private keep(tile: number, tree: Tree, bundle = tree.entries(tile)): void {
    this.bundles.delete(tile);
    this.bundles.set(tile, bundle);
    this.counts.set(tile, Math.min(tileWidth, tree.size - tile * tileWidth));
    const forget = (which: number) => {
      this.bundles.delete(which);
      this.counts.delete(which);
    };
    // What failed is asked for again.
    bundle.catch(() => this.bundles.get(tile) === bundle && forget(tile));
    for (const oldest of this.bundles.keys()) {
      if (this.bundles.size <= bundlesMax) {
        break;
      }
      forget(oldest);
    }
  }

  private async current(mustRead: boolean): Promise<Tree | null> {
    if (this.reading === null
      && (mustRead || this.world.nowMs() - this.readMs >= headEveryMs)) {
      this.readMs = this.world.nowMs();
      this.reading = this.readHead().finally(() => {
        this.reading = null;
        this.unchecked = null;
      });
    }
    return this.reading ?? this.tree;
  }

  private async readHead(): Promise<Tree | null> {
    const [note, rules] = await Promise.all(
      ['/checkpoint', '/v1/network/policy'].map(async (path) =>
        text.decode(await this.world.read(path))),
    );
    const head = parseHead(note ?? '');
    const policy = parsePolicy(rules ?? '');
    const kept = this.recall(head.origin);
    const tree = new Tree(head.size, head.root, (path) => this.world.read(path));
    const before = kept?.head ?? null;
    const bundles = new Map<number, Promise<Bundle>>();
    this.unchecked = { tree, bundles };
    if (this.tree === null) {
      // Ready for the first row; if something is wrong with it, whoever needs it is told.
      tree.checkEdge().catch(() => {});
    }
    // Its tiles come while the signatures are checked; it is heard only after them.
    const continued = before && this.requireOneLog(before, head, tree);
    continued?.catch(() => {});
    const isSigned = async ({ keys, needed }: Policy) =>
      (await cosignersOf(head, keys)).length >= needed;
    const [byPolicy, byKept] = await Promise.all([
      isSigned(policy), kept === null || isSamePolicy(kept.policy, policy) || isSigned(kept.policy),
    ]);
    if (!byPolicy) {
      throw new Doubt('signatures');
    }
    this.origin = head.origin;
    this.policy = policy;
    if (!byKept) {
      throw new Doubt('keys');
    }
    await continued;
    // A node that is behind shows less, which is no lie, and is no reason to forget.
    if (before === null || head.size >= before.size) {
      this.remember(head, policy);
    }
    if (this.head === null || head.size > this.head.size) {
      this.head = head;
      this.tree = tree;
      bundles.forEach((bundle, tile) => this.keep(tile, tree, bundle));
    }
    return this.tree;
  }

  private async requireOneLog(before: SignedHead, head: SignedHead, tree: Tree): Promise<void> {
    if (head.size >= before.size) {
      if (!same(await rootThen(tree, before.size), before.root)) {
        throw new Doubt('fork', { heads: [before, head] });
      }
    } else if (this.tree !== null && this.tree.size > head.size
      && !same(await this.tree.rootAt(head.size), head.root)) {
      throw new Doubt('fork', { heads: [before, head] });
    }
  }

  /** The reader has asked, and the members did change: the next head counts like a first one. */
  forget(): void {
    try {
      this.world.kept.removeItem(this.origin);
    } catch {
      // Without storage there is nothing to forget.
    }
    this.head = null;
    this.tree = null;
    this.readMs = -Infinity;
  }

  private recall(origin: string): { head: SignedHead; policy: Policy } | null {
    try {
      const kept = JSON.parse(this.world.kept.getItem(origin) ?? 'null') as Kept | null;
      if (kept === null) {
        return null;
      }
      const keys = new Map(kept.keys.map(([company, key]) =>
        [company, unbase64(key) ?? new Uint8Array()]));
      return { head: parseHead(kept.note), policy: { keys, needed: kept.needed } };
    } catch {
      // Without storage, or with a broken one, every visit is the first.
      return null;
    }
  }

  private remember(head: SignedHead, { keys, needed }: Policy): void {
    const kept: Kept = {
      note: head.note,
      needed,
      keys: [...keys].map(([company, key]) => [company, btoa(String.fromCharCode(...key))]),
    };
    try {
      this.world.kept.setItem(head.origin, JSON.stringify(kept));
    } catch {
      // As above.
    }
  }
}

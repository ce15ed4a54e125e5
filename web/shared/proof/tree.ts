// The log under one head, read by tiles (RFC 6962, C2SP tlog-tiles). Nothing leaves here that does
// not follow from the head's root.
import { hashOf, same, type Bytes } from './bytes';

const width = 256;
const hashSize = 32;
/** More levels than 2^48 entries have. */
const levelsMax = 6;

export type ReadTile = (path: string) => Promise<Bytes>;

/** An entry by its place in a tile. It is proven when it is asked for: a row needs few of 256. */
export type Bundle = (place: number) => Bytes | null;

/** What was served is not what the companies signed. */
export class Lie extends Error {
  constructor(readonly what: string) {
    super(what);
    this.name = 'Lie';
  }
}

export const leafHash = (entry: Uint8Array) => hashOf(Uint8Array.of(0), entry);

/** The root over hashes, of which the last may stand for a smaller tree than the others. */
export function rootOf(hashes: readonly Bytes[]): Bytes {
  const [first] = hashes;
  if (first === undefined) {
    return hashOf();
  }
  if (hashes.length === 1) {
    return first;
  }
  let split = 1;
  while (2 * split < hashes.length) {
    split *= 2;
  }
  return hashOf(Uint8Array.of(1), rootOf(hashes.slice(0, split)), rootOf(hashes.slice(split)));
}

export function tilePath(level: number | 'entries', index: number, count: number): string {
  const groups = [];
  for (let rest = index; groups.length === 0 || rest > 0; rest = Math.floor(rest / 1000)) {
    groups.unshift(`${groups.length === 0 ? '' : 'x'}${String(rest % 1000).padStart(3, '0')}`);
  }
  return `/tile/${level}/${groups.join('/')}${count === width ? '' : `.p/${count}`}`;
}

function hashesOf(bytes: Bytes, count: number): Bytes[] {
  if (bytes.length !== count * hashSize) {
    throw new Lie('tile');
  }
  return Array.from({ length: count }, (_, i) => bytes.subarray(i * hashSize, (i + 1) * hashSize));
}

/** A bundle has each entry behind its length in two bytes. */
function entriesOf(bytes: Bytes, count: number): Bytes[] {
  const entries: Bytes[] = [];
  const view = new DataView(bytes.buffer);
  let at = 0;
  while (at + 2 <= bytes.length && entries.length < count) {
    const end = at + 2 + view.getUint16(at);
    entries.push(bytes.subarray(at + 2, end));
    at = end;
  }
  if (entries.length !== count || at !== bytes.length) {
    throw new Lie('entries');
  }
  return entries;
}

export class Tree {
  private readonly tiles = new Map<string, Promise<Bytes[]>>();
  private edge: Promise<void> | undefined;

  constructor(readonly size: number, readonly root: Bytes, private readonly read: ReadTile) {}

  /** Entries of a tile; as many as stand below the head. */
  async entries(tile: number): Promise<Bundle> {
    const count = this.widthOf(0, tile);
    const [bytes, hashes] = await Promise.all([
      this.read(tilePath('entries', tile, count)), this.hashes(0, tile),
    ]);
    const entries = entriesOf(bytes, count);
    const proven = new Map<number, Bytes>();
    return (place) => {
      const entry = proven.get(place) ?? entries[place]?.slice() ?? null;
      if (entry !== null && !proven.has(place)) {
        if (!same(leafHash(entry), hashes[place] ?? new Uint8Array())) {
          throw new Lie('entries');
        }
        proven.set(place, entry);
      }
      return entry;
    };
  }

  /** Checks the tiles at the edge against the root: every proof needs them. */
  checkEdge(): Promise<void> {
    this.edge ??= this.rootBy(this.size, (level, index, count) => this.told(level, index, count))
      .then((root) => {
        if (!same(root, this.root)) {
          throw new Lie('root');
        }
      })
      .catch((cause: unknown) => {
        this.edge = undefined;
        throw cause;
      });
    return this.edge;
  }

  /** The root that this log had at a smaller size. */
  async rootAt(size: number): Promise<Bytes> {
    return this.rootBy(size, async (level, index, count) =>
      (await this.hashes(level, index)).slice(0, count));
  }

  /** Hashes of a tile, proven: by the tile above it, or at the edge by the root itself. */
  private async hashes(level: number, index: number): Promise<Bytes[]> {
    const count = this.widthOf(level, index);
    // All levels are asked for at once: each question is a way to the node and back.
    const told = this.told(level, index, count);
    if (count < width) {
      return (await Promise.all([told, this.checkEdge()]))[0];
    }
    const [hashes, upper] = await Promise.all([
      told, level + 1 < levelsMax ? this.hashes(level + 1, Math.floor(index / width)) : undefined,
    ]);
    const above = upper?.[index % width];
    if (above === undefined || !same(above, rootOf(hashes))) {
      throw new Lie('tile');
    }
    return hashes;
  }

  /** Each level adds what is left of its last tile to the smaller tree of the level below. */
  private async rootBy(
    size: number, read: (level: number, index: number, count: number) => Promise<Bytes[]>,
  ): Promise<Bytes> {
    const tiles: Promise<Bytes[]>[] = [];
    for (let level = 0, rest = size; rest > 0; level++, rest = Math.floor(rest / width)) {
      const count = rest % width;
      if (count > 0) {
        tiles.push(read(level, Math.floor(rest / width), count));
      }
    }
    let below: Bytes[] = [];
    for (const hashes of await Promise.all(tiles)) {
      below = [rootOf([...hashes, ...below])];
    }
    return below[0] ?? hashOf();
  }

  private told(level: number, index: number, count: number): Promise<Bytes[]> {
    const path = tilePath(level, index, count);
    const known = this.tiles.get(path) ?? this.read(path).then((bytes) => hashesOf(bytes, count));
    this.tiles.set(path, known);
    // What failed is asked for again.
    known.catch(() => this.tiles.get(path) === known && this.tiles.delete(path));
    return known;
  }

  private widthOf(level: number, index: number): number {
    return Math.min(width, Math.floor(this.size / width ** level) - index * width);
  }
}

// Against the project's published vectors: none of them was made by this code.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { hex, type Bytes } from './bytes';
import { checks, isSignedBy } from './ed25519';
import { readEntry, readRecord } from './entry';
import { cosignersOf, parseHead, parsePolicy } from './note';
import { leafHash, Lie, rootOf, tilePath, Tree } from './tree';

interface Vector {
  name: string; kind: string; type: string; json: unknown; hex: string; signed: string; id: string;
  leafHashes: string[]; transactionRoot: string; note: string; keys: string[]; root: string;
  key: string; message: string; signature: string; verdict: string;
}
const vectors = (name: string) => {
  const path = join(import.meta.dirname, '../../../spec/vectors', `${name}.json`);
  return (JSON.parse(readFileSync(path, 'utf8')) as { vectors: Vector[] }).vectors;
};
const unhex = (text: string): Bytes => Uint8Array.from(Buffer.from(text, 'hex'));

describe('a record of the log reads as the HTTP API shows it', () => {
  const all = [...vectors('transactions'), ...vectors('log').filter(
    (each) => each.type === 'Effect' || each.name.includes('Entry'))];
  test.each(all.map((each) => [each.name, each] as const))('%s', (_, each) => {
    expect(readRecord(unhex(each.hex), each.type)).toEqual(each.json);
  });
});

describe('a signature', () => {
  const [good] = vectors('signatures').filter((each) => each.verdict === 'accepted');
  test.each(Object.entries(checks))('is judged %s', async (_, check) => {
    const [key, message, signature] = [good!.key, good!.message, good!.signature].map(unhex);
    expect(await isSignedBy(key!, message!, signature!, check)).toBe(true);
    signature![40]! ^= 1;
    expect(await isSignedBy(key!, message!, signature!, check)).toBe(false);
    expect(await isSignedBy(new Uint8Array(3), message!, signature!, check)).toBe(false);
  });

  test.each(Object.entries(checks))('gets the verdict of every vector %s', async (_, check) => {
    for (const { name, key, message, signature, verdict } of vectors('signatures')) {
      expect(await isSignedBy(unhex(key), unhex(message), unhex(signature), check), name)
        .toBe(verdict === 'accepted');
    }
  });
});

describe('a head', () => {
  const [vector] = vectors('checkpoint');
  const key = vector!.keys[1]!;
  const policy = `witness br-bbb ${key}\ngroup companies 1 br-bbb\nquorum companies\n`;
  test('counts who cosigned it', async () => {
    const head = parseHead(vector!.note);
    const { keys, needed } = parsePolicy(policy);
    expect([head.size, hex(head.root), needed]).toEqual([6, vector!.root, 1]);
    expect(await cosignersOf(head, keys)).toEqual(['br-bbb']);
  });
  test('that was changed is signed by nobody', async () => {
    const head = parseHead(vector!.note.replace('\n6\n', '\n7\n'));
    expect(await cosignersOf(head, parsePolicy(policy).keys)).toEqual([]);
  });
  test('needs more than half of the companies', () => {
    const two = policy.replace('1 br-bbb', '1 br-bbb br-ccc')
      .replace('group', `witness br-ccc ${key}\ngroup`);
    expect(() => parsePolicy(two)).toThrow('too few');
  });
});

describe('a log of tiles', () => {
  // Every 256 entries are the same ones again, so that a large log is quickly made.
  const entryOf = (i: number) => Uint8Array.of(1, 2, 3, i % 256);
  const leaves = Array.from({ length: 256 }, (_, i) => leafHash(entryOf(i)));
  const known = new Map<string, Bytes>();
  /** RFC 9162 section 2.1.1, word for word. */
  const rootFrom = (from: number, count: number): Bytes => {
    if (count === 1) {
      return leaves[from % 256]!;
    }
    const name = `${from % 256} ${count}`;
    const split = 2 ** Math.ceil(Math.log2(count) - 1);
    const root = known.get(name)
      ?? rootOf([rootFrom(from, split), rootFrom(from + split, count - split)]);
    known.set(name, root);
    return root;
  };
  const subtree = (level: number, i: number) => rootFrom(i * 256 ** level, 256 ** level);
  const serve = (change = (_: string, bytes: Bytes) => bytes) => (path: string) => {
    const [, kind, groups, count] = /^\/tile\/(\w+)\/([x\d/]+?)(?:\.p\/(\d+))?$/.exec(path)!;
    const from = Number(groups!.replace(/[x/]/g, '')) * 256;
    const indexes = Array.from({ length: Number(count ?? 256) }, (_, i) => from + i);
    const parts = indexes.map((i) => kind === 'entries'
      ? [0, 4, ...entryOf(i)] : [...subtree(Number(kind), i)]);
    return Promise.resolve(change(path, Uint8Array.from(parts.flat())));
  };

  test.each([1, 255, 256, 257, 65_536, 65_537, 65_800])('of %i entries', async (size) => {
    const tree = new Tree(size, rootFrom(0, size), serve());
    const last = Math.floor((size - 1) / 256);
    expect((await tree.entries(last))((size - 1) % 256)).toEqual(entryOf(size - 1));
    expect((await tree.entries(0))(0)).toEqual(entryOf(0));
    const before = Math.ceil(size / 3);
    expect(await tree.rootAt(before)).toEqual(rootFrom(0, before));
  });

  test.each(['entries', '0', '1'])('with a changed byte in %s is a lie', async (kind) => {
    const tree = new Tree(65_800, rootFrom(0, 65_800), serve((path, bytes) => {
      if (path.startsWith(`/tile/${kind}/`)) {
        bytes[5]! ^= 1;
      }
      return bytes;
    }));
    await expect(tree.entries(0).then((bundle) => bundle(0))).rejects.toBeInstanceOf(Lie);
  });

  test('asks for all tiles of an entry at once', () => {
    const asked: string[] = [];
    void new Tree(65_800, rootFrom(0, 65_800), (path) => {
      asked.push(path);
      return new Promise(() => {});
    }).entries(0);
    expect(asked.sort()).toEqual([
      '/tile/0/000', '/tile/0/257.p/8', '/tile/1/000', '/tile/1/001.p/1', '/tile/2/000.p/1',
      '/tile/entries/000',
    ]);
  });

  test('asks again for a tile that did not come', async () => {
    let isAway = true;
    const tree = new Tree(257, rootFrom(0, 257), (path) =>
      isAway ? Promise.reject(new Error('away')) : serve()(path));
    await expect(tree.checkEdge()).rejects.toThrow('away');
    isAway = false;
    expect((await tree.entries(0))(7)).toEqual(entryOf(7));
  });

  test('has the paths of C2SP', () => {
    expect(tilePath(0, 1_234_067, 256)).toBe('/tile/0/x001/x234/067');
    expect(tilePath('entries', 0, 7)).toBe('/tile/entries/000.p/7');
  });
});

test('a transaction entry has the id of its transaction', () => {
  const [entry] = vectors('log').filter((each) => each.name === 'entry 0 TransactionEntry');
  const read = readEntry(unhex(entry!.hex));
  const signed = (entry!.json as { body: { transaction: string } }).body.transaction;
  const known = vectors('transactions').find((each) => each.signed === signed);
  expect(read).toMatchObject({ type: 'transaction', id: known!.id });
});

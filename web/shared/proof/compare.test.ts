// Two nodes' heads, signed by companies that are made here.
import { generateKeyPairSync, sign, type KeyObject } from 'node:crypto';
import { expect, test } from 'vitest';
import { bytesOf, hashOf, type Bytes } from './bytes';
import { Checker } from './checker';
import { leafHash, rootOf } from './tree';

const origin = 'tomada/test';
const companies = ['br-aaa', 'br-bbb', 'br-ccc'].map((id) => {
  const { publicKey, privateKey } = generateKeyPairSync('ed25519');
  const der = publicKey.export({ format: 'der', type: 'spki' });
  return { id, key: Uint8Array.from([4, ...der.subarray(-32)]), privateKey };
});
const base64 = (bytes: Uint8Array) => Buffer.from(bytes).toString('base64');

const policy = [
  ...companies.map(({ id, key }) => `witness ${id} ${origin}/${id}+00000000+${base64(key)}`),
  `group companies 2 ${companies.map(({ id }) => id).join(' ')}`,
  'quorum companies',
  '',
].join('\n');

function cosign(text: string, id: string, key: Bytes, privateKey: KeyObject): string {
  const name = `${origin}/${id}`;
  const time = new Uint8Array(8);
  const message = bytesOf(`cosignature/v1\ntime 0\n${text}`);
  const signed = [...hashOf(bytesOf(`${name}\n`), key).slice(0, 4), ...time,
    ...sign(null, message, privateKey)];
  return `\u2014 ${name} ${base64(Uint8Array.from(signed))}\n`;
}

/** A log of entries that are one byte each. */
class Log {
  constructor(private readonly entries: number[]) {}

  head(signers = companies): string {
    const text = `${origin}\n${this.entries.length}\n${base64(rootOf(this.leaves))}\n`;
    return `${text}\n${signers.map(({ id, key, privateKey }) =>
      cosign(text, id, key, privateKey)).join('')}`;
  }

  read = (path: string): Promise<Bytes> => Promise.resolve(
    path === '/checkpoint' ? bytesOf(this.head())
      : path === '/v1/network/policy' ? bytesOf(policy)
        : Uint8Array.from(path.startsWith('/tile/entries/')
          ? this.entries.flatMap((entry) => [0, 1, entry])
          : this.leaves.flatMap((leaf) => [...leaf])));

  private get leaves(): Bytes[] {
    return this.entries.map((entry) => leafHash(Uint8Array.of(entry)));
  }
}

async function reader(): Promise<{ checker: Checker; world: { log: Log } }> {
  const world = { log: new Log([1, 2, 3, 4, 5]) };
  const checker = new Checker({
    read: (path) => world.log.read(path),
    kept: { getItem: () => null, setItem: () => {}, removeItem: () => {} },
    nowMs: () => 0,
  });
  expect(await checker.follow()).toEqual({ state: 'checked' });
  return { checker, world };
}

test('a head of the same log is checked, also one of long ago', async () => {
  const { checker } = await reader();
  expect(await checker.compare(new Log([1, 2, 3, 4, 5]).head())).toEqual({ state: 'checked' });
  expect(await checker.compare(new Log([1, 2, 3]).head())).toEqual({ state: 'checked' });
  expect(checker.split).toBeNull();
});

test('a head of another log is a split view, with both heads', async () => {
  const { checker } = await reader();
  const other = new Log([1, 2, 9]).head();
  expect(await checker.compare(other)).toEqual({ state: 'lie', difference: 'fork' });
  expect(checker.split?.heads.map((head) => head.size)).toEqual([5, 3]);
  expect(checker.split?.heads[1].note).toBe(other);
});

test('a head that is ahead waits for the log to grow, and is not forgotten for it', async () => {
  const { checker, world } = await reader();
  const [same, other] = [[1, 2, 3, 4, 5, 6], [1, 2, 3, 4, 5, 7]]
    .map((entries) => new Log(entries).head());
  expect(await checker.compare(other!)).toEqual({ state: 'waiting' });
  world.log = new Log([1, 2, 3, 4, 5, 6, 8]);
  expect(await checker.compare(same!)).toEqual({ state: 'checked' });
  expect(await checker.compare(other!)).toEqual({ state: 'lie', difference: 'fork' });
});

test('a head that too few companies signed says nothing about the log', async () => {
  const { checker } = await reader();
  expect(await checker.compare(new Log([9]).head(companies.slice(1, 2))))
    .toEqual({ state: 'lie', difference: 'signatures' });
  expect(checker.split).toBeNull();
});

/** A row comes when the head is there, and its signatures are not checked yet. */
async function hurried(note: string): Promise<{ checker: Checker; asked: string[] }> {
  const log = new Log([1, 2, 3]);
  const asked: string[] = [];
  const checker: Checker = new Checker({
    read: (path) => {
      asked.push(path);
      if (path.startsWith('/tile/0/')) {
        queueMicrotask(() => checker.prepare(1));
      }
      return path === '/checkpoint' ? Promise.resolve(bytesOf(note)) : log.read(path);
    },
    kept: { getItem: () => null, setItem: () => {}, removeItem: () => {} },
    nowMs: () => 0,
  });
  await checker.follow();
  expect(asked).toContain('/tile/entries/000.p/3');
  asked.length = 0;
  return { checker, asked };
}

test('an entry that was sent for beside its head needs nothing more', async () => {
  const { checker, asked } = await hurried(new Log([1, 2, 3]).head());
  expect(await checker.digitsAt(1)).toBe('02');
  expect(asked).toEqual([]);
});

test('an entry that was sent for beside a head that too few signed does not count', async () => {
  const { checker } = await hurried(new Log([1, 2, 3]).head(companies.slice(2)));
  checker.prepare(1);
  expect(await checker.digitsAt(1)).toBeNull();
});

test('a head that the members of the last visit did not sign is doubted', async () => {
  const { read } = new Log([1, 2, 3]);
  const visit = (keyOf: (key: Bytes) => Bytes) => new Checker({
    read,
    kept: {
      getItem: () => JSON.stringify({
        note: new Log([1, 2]).head(),
        needed: 2,
        keys: companies.map(({ id, key }) => [id, base64(keyOf(key.slice(1)))]),
      }),
      setItem: () => {},
      removeItem: () => {},
    },
    nowMs: () => 0,
  }).follow();
  expect(await visit((key) => key)).toEqual({ state: 'checked' });
  expect(await visit((key) => hashOf(key))).toEqual({ state: 'lie', difference: 'keys' });
});

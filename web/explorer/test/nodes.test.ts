import { expect, test, vi } from 'vitest';
import { Limits } from '../src/limits';
import { originOf } from '../../shared/http';
import { Nodes, type Known, type NodesWorld } from '../src/nodes';

const page = (company: string) => `https://${company}.example`;

/** The nodes of br-aaa to br-ddd; the page is br-bbb's. */
class World implements NodesWorld {
  location = { protocol: 'https:', hostname: 'br-bbb.example' };
  shown = 7;
  /** What each node's newest block is; a node that is missing does not answer. */
  heights = new Map(['', 'br-aaa', 'br-ccc', 'br-ddd'].map((company) => [company, 7]));
  asked: string[] = [];
  timers: { delayMs: number; run: () => void }[] = [];

  known: Known | null = null;

  recall = () => this.known;
  remember = (known: Known | null) => void (this.known = known);
  height = () => this.shown;
  after = (delayMs: number, run: () => void) => void this.timers.push({ delayMs, run });
  fetch = (url: string): Promise<Response> => {
    this.asked.push(url);
    const [, company = '', path] = /^(?:https:\/\/([\w-]+)\.example)?(\/.*)$/.exec(url) ?? [];
    const height = this.heights.get(company);
    return height === undefined
      ? Promise.reject(new TypeError('Failed to fetch'))
      : Promise.resolve(Response.json({ id: 'one', height, company, path }));
  };

  /** The next look at the own node. */
  async passTime(): Promise<void> {
    const [timer] = this.timers.splice(0, 1);
    expect(timer?.delayMs).toBe(Limits.ownNodeEveryMs);
    timer?.run();
    await vi.advanceTimersByTimeAsync(0);
  }
}

const companies = ['br-aaa', 'br-bbb', 'br-ccc', 'br-ddd'].map((id) => ({ id, page: page(id) }));

function start(world: World): Nodes {
  const nodes = new Nodes(world);
  nodes.know({ id: 'one', self: 'br-bbb' }, companies);
  return nodes;
}

const read = async (nodes: Nodes) =>
  (await (await nodes.fetch('/v1/blocks')).json() as { company: string }).company;
const from = (nodes: Nodes) => {
  let company: string | undefined;
  nodes.subscribe((reading) => {
    company = reading.from?.company;
  })();
  return company;
};

test('the own node is read as long as it answers', async () => {
  const world = new World();
  const nodes = start(world);
  expect(await read(nodes)).toBe('');
  expect(world.asked).toEqual(['/v1/blocks']);
});

test('the next company is read when it is gone, and the own node again when it is back', async () => {
  const world = new World();
  const nodes = start(world);
  world.heights.delete('');
  expect(await Promise.all([read(nodes), read(nodes)])).toEqual(['br-ccc', 'br-ccc']);
  expect(nodes.address('/v1/events')).toBe(`${page('br-ccc')}/v1/events`);
  await world.passTime();
  expect(from(nodes)).toBe('br-ccc');
  // It is there and still reads its chain.
  world.heights.set('', 3);
  await world.passTime();
  expect(from(nodes)).toBe('br-ccc');
  world.heights.set('', 7);
  await world.passTime();
  expect(from(nodes)).toBeUndefined();
  expect(await read(nodes)).toBe('');
});

test('who is behind what is shown, or gone as well, is passed over', async () => {
  const world = new World();
  const nodes = start(world);
  world.heights.delete('');
  world.heights.delete('br-ccc');
  world.heights.set('br-ddd', 6);
  expect(await read(nodes)).toBe('br-aaa');
});

test('where nobody answers the failure is that of the own node', async () => {
  const world = new World();
  const nodes = start(world);
  world.heights.clear();
  await expect(read(nodes)).rejects.toThrow('Failed to fetch');
  expect(from(nodes)).toBeUndefined();
});

test('one request that fails is no reason to leave a node that answers', async () => {
  const world = new World();
  const { fetch } = world;
  let fails = true;
  world.fetch = (url) => {
    const failed = fails && url === '/v1/blocks';
    fails = false;
    return failed ? Promise.reject(new TypeError('reset')) : fetch(url);
  };
  await expect(read(start(world))).rejects.toThrow('reset');
});

test('who does not wait for an answer any more moves nothing', async () => {
  const world = new World();
  const nodes = start(world);
  world.heights.delete('');
  await expect(nodes.fetch('/v1/blocks', { signal: AbortSignal.abort() })).rejects.toThrow();
  expect(world.asked).toEqual(['/v1/blocks']);
});

test('a page that is loaded while its node is gone goes on where an earlier visit saw others', async () => {
  const world = new World();
  start(world);
  world.shown = 0;
  world.heights.delete('');
  const nodes = new Nodes(world);
  expect(await read(nodes)).toBe('br-ccc');
  // That node names itself as its own, and is not the one whose page this is.
  nodes.know({ id: 'one', self: 'br-ccc' }, companies);
  expect(world.known?.network.self).toBe('br-bbb');
  world.heights.set('', 7);
  await world.passTime();
  expect(from(nodes)).toBeUndefined();
  nodes.know({ id: 'one', self: 'br-bbb' }, companies.slice(0, 3));
  expect(world.known?.companies).toHaveLength(3);
});

test('an address where another network lives now is believed', async () => {
  const world = new World();
  start(world);
  const { fetch } = world;
  let fails = true;
  world.fetch = (url) => {
    const failed = fails && url === '/v1/blocks';
    fails = false;
    return failed ? Promise.reject(new TypeError('reset'))
      : url.startsWith('/') ? Promise.resolve(Response.json({ id: 'two', height: 1 })) : fetch(url);
  };
  const nodes = new Nodes(world);
  await expect(read(nodes)).rejects.toThrow('reset');
  expect(from(nodes)).toBeUndefined();
  nodes.know({ id: 'two', self: 'br-eee' }, []);
  expect(world.known?.network.id).toBe('two');
});

test('what an earlier visit saw at another company’s address is forgotten', () => {
  const world = new World();
  start(world);
  new Nodes(world).know({ id: 'one', self: 'br-ddd' }, companies);
  expect(world.known).toBeNull();
});

test('an encrypted page reads nothing in the clear, and only this machine reads itself', () => {
  const world = new World();
  const others = (protocol: string, hostname: string) => {
    world.location = { protocol, hostname };
    const nodes = new Nodes(world);
    nodes.know({ id: 'one', self: 'br-bbb' }, [
      { id: 'br-aaa', page: 'http://br-aaa.example' },
      { id: 'br-bbb', page: page('br-bbb') },
      { id: 'br-ccc', page: page('br-ccc') },
      { id: 'br-ddd', page: 'http://127.0.0.1:8080' },
      { id: 'br-eee', page: null },
    ]);
    let origins: unknown;
    nodes.subscribe((reading) => {
      origins = reading.others.map((each) => each.origin);
    });
    return origins;
  };
  expect(others('https:', 'br-bbb.example')).toEqual([page('br-ccc'), null, null]);
  expect(others('http:', 'br-bbb.example'))
    .toEqual([page('br-ccc'), null, 'http://br-aaa.example']);
  expect(others('http:', '127.0.0.1'))
    .toEqual([page('br-ccc'), 'http://127.0.0.1:8080', 'http://br-aaa.example']);
});

test.each([
  'javascript:alert(1)', 'https://a.example/', 'https://A.example', 'ftp://a.example', 'x', '',
])('%s is nowhere to read', (text) => {
  expect(originOf(text)).toBeNull();
});

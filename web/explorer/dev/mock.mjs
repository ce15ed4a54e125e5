// A node's public API with made-up data, for work on the page: the same data at every start.
// node dev/mock.mjs [--port 5199] [--static DIR] [--tick MS] [--empty]; --tick 0: no new blocks.
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname, join, normalize } from 'node:path';
import { parseArgs } from 'node:util';
import { brl, companies, hash, ids, locations, tariffs } from './places.mjs';
import { cdrOf, chargedWh, rowOf, settle, totalOf } from './money.mjs';
import { evidences, note, policy, receipt } from './proofs.mjs';
import { kinds, refusalOf } from './transactions.mjs';

const { values: options } = parseArgs({
  options: {
    port: { type: 'string', default: '5199' },
    static: { type: 'string' },
    tick: { type: 'string', default: '1500' },
    empty: { type: 'boolean', default: false },
  },
});

const startMs = Date.parse('2026-11-23T11:00:00.000Z');
const iso = (ms) => new Date(ms).toISOString();
const started = Date.now();
const historyMs = 130 * 1500;
const nowMs = () => startMs + historyMs + (Date.now() - started);

const blocks = [];
const transactions = [];
const trips = [];
let treeSize = 0;

const settlements = [];

function newTrip(id, height, time, refused) {
  const at = Date.parse(time);
  const states = ['CONFIRMED', 'HELD', 'FULFILLED', 'EXPIRED'];
  const state = refused ? 'REFUSED' : states[height % 4];
  trips.unshift({
    id,
    home: ids[height % 3],
    state: state === 'FULFILLED' ? 'COMPLETED' : state,
    proposedAt: time,
    decideBy: iso(at + 60_000),
    reason: refused ? 'WINDOW_TAKEN' : undefined,
    transaction: id,
    legs: [1, 2, 3].map((number) => {
      const place = locations[(height + number) % 6];
      const from = at + number * 5_400_000;
      const done = state === 'FULFILLED';
      return {
        number,
        evse: place.evses[0].id,
        owner: place.company,
        location: place.id,
        window: { from: iso(from), until: iso(from + 2_100_000) },
        energyWh: 31_000 + 2_500 * number,
        priceCap: brl(8_900 + 300 * number),
        estimatedPrice: brl(7_420 + 310 * number),
        state,
        transactions: refused ? [] : [hash(`answer ${id} ${number}`)],
        session: done
          ? {
              id: `${id}/${number}/1`,
              state: 'COMPLETED',
              startedAt: iso(from + 120_000),
              endedAt: iso(from + 1_800_000),
              energyWh: chargedWh(number),
              transaction: hash(`start ${id} ${number}`),
            }
          : null,
        cdr: done
          ? {
              id: `${id}/${number}/1`,
              total: totalOf(chargedWh(number), number),
              energyWh: chargedWh(number),
              state: 'ACCEPTED',
              transaction: hash(`end ${id} ${number}`),
            }
          : null,
      };
    }),
  });
}

function newTransaction(height, n, time) {
  const seed = height * 31 + n * 7;
  const names = Object.keys(kinds);
  const kind = trips.length === 0 ? names[0] : names[seed % names.length];
  const id = hash(`transaction ${height} ${n}`);
  const refused = seed % 11 === 3;
  if (kind === 'ProposeTrip') {
    newTrip(id, height, time, refused);
  }
  const { body, effects } = kinds[kind]({ trip: trips[0], time, seed });
  return {
    id,
    height,
    index: treeSize++,
    company: ids[seed % 3],
    kind,
    lane: 0,
    number: transactions.length + 1,
    validUntil: iso(Date.parse(time) + 300_000),
    time,
    body,
    outcome: refused ? refusalOf(trips[0]) : { code: 'APPLIED' },
    effects: refused ? [] : effects,
  };
}

function decide(timeMs) {
  const height = blocks.length + 1;
  const time = iso(timeMs);
  const firstIndex = treeSize;
  const count = height === 1 ? 0 : 1 + ((height * 7) % 5) + (height % 13 === 0 ? 6 : 0);
  const own = Array.from({ length: count }, (_, n) => newTransaction(height, n, time));
  transactions.unshift(...own.toReversed());
  const log = own.map((transaction) => ({
    index: transaction.index,
    type: 'TRANSACTION',
    transaction,
  }));
  if (height % 9 === 0) {
    log.push({
      index: treeSize++,
      type: 'RULE',
      effects: [{ kind: 'TripExpired', body: { trip: trips[0]?.id ?? null } }],
    });
  }
  log.push({ index: treeSize++, type: 'SEAL', effects: [] });
  const previous = blocks.at(-1)?.digest ?? hash('genesis');
  const block = {
    height,
    digest: hash(`block ${height}`),
    time,
    proposer: ids[height % 3],
    ballot: height % 17 === 0 ? 1 : 0,
    entries: log.length,
    transactions: own.length,
    refused: own.filter((each) => each.outcome.code !== 'APPLIED').length,
    stateRoot: hash(`state ${height}`),
    transactionRoot: hash(`root ${height}`),
    previous,
    signers: height % 5 === 0 ? [ids[0], ids[2]] : ids,
    firstIndex,
    log,
  };
  block.seal = {
    version: 1,
    height,
    previous,
    first: firstIndex,
    entries: log.length,
    time,
    proposer: block.proposer,
    stateRoot: block.stateRoot,
  };
  blocks.push(block);
  return block;
}

const summaryOf = ({ firstIndex, log, seal, ...summary }) => summary;

if (!options.empty) {
  for (let i = 0; i < 130; i++) {
    decide(startMs + i * 1500);
  }
  settlements.push(settle(trips, iso(startMs), iso(startMs + historyMs)));
}

const readers = new Set();
const sealIndex = (block) => block.firstIndex + block.entries - 1;
const event = (block) =>
  `id: ${sealIndex(block)}\nevent: block\ndata: ${JSON.stringify(summaryOf(block))}\n\n`;
const alive = () => `event: alive\ndata: ${JSON.stringify({ treeSize, now: iso(nowMs()) })}\n\n`;
const tickMs = Number(options.tick);
if (tickMs > 0) {
  setInterval(() => {
    const block = decide(nowMs());
    readers.forEach((reader) => reader.write(event(block)));
  }, tickMs);
}
setInterval(() => readers.forEach((reader) => reader.write(alive())), 10_000);

function network() {
  return {
    id: hash('genesis'),
    name: 'nordeste-demo',
    protocolVersion: 1,
    height: blocks.length,
    treeSize,
    members: ids,
    n: 3,
    f: 0,
    q: 2,
    crashesSurvived: 1,
    liarsToFork: 1,
    self: ids[0],
    clock: { now: iso(nowMs()), factor: 1, simulated: true },
  };
}

function consensus() {
  const height = blocks.length;
  return {
    height,
    members: ids.map((company, i) => ({
      company,
      here: i < 2,
      since: i === 0 ? undefined : iso(started - i * 600_000),
      blocks: 100,
      voted: 100 - 7 * i,
      newestVoted: height - 20 * Math.max(0, i - 1),
      newestCosigned: height - 20 * Math.max(0, i - 1),
    })),
    decisions: {
      minutes: 10,
      count: 231,
      p50Ms: 20,
      p95Ms: 80,
      p99Ms: 2_000,
      took: [
        [8, 10, 12], [10, 12, 44], [15, 20, 96], [20, 25, 40], [30, 40, 22], [60, 80, 14],
        [1_500, 2_000, 2], [2_500, 3_000, 1],
      ].map(([overMs, upToMs, count]) => ({ overMs, upToMs, count })),
    },
  };
}

const page = (items, url) => {
  const limit = Number(url.searchParams.get('limit') ?? 50);
  const from = Number(url.searchParams.get('before')?.replace('n', '') ?? items.length);
  const rest = items.slice(items.length - from);
  const left = from - limit;
  return { items: rest.slice(0, limit), next: left > 0 ? `n${left}` : null, treeSize };
};

function answer(url) {
  const [, version, name, ...parts] = url.pathname.split('/').map(decodeURIComponent);
  const id = parts.join('/');
  const find = (items, key) => items.find((item) => String(item[key]) === id);
  if (version !== 'v1') {
    return undefined;
  }
  switch (name) {
    case 'network':
      return network();
    case 'consensus':
      return consensus();
    case 'companies':
      return page(companies, url);
    case 'locations':
      return page(locations, url);
    case 'tariffs':
      return page(tariffs, url);
    case 'state':
      return rowOf(url.searchParams.get('table'), url.searchParams.get('key'));
    case 'governance':
    case 'waiting':
      return page([], url);
    case 'cdrs':
      return id ? cdrOf(trips, id) : page(
        url.searchParams.has('disputed') ? [] : trips.flatMap(({ legs }) =>
          legs.flatMap(({ cdr }) => (cdr ? cdrOf(trips, cdr.id) : []))),
        url,
      );
    case 'statistics':
      return { days: [], uptime: [] };
    case 'blocks':
      return id ? find(blocks, 'height') : page(blocks.map(summaryOf).toReversed(), url);
    case 'transactions': {
      const want = (key) => url.searchParams.get(key);
      return id
        ? find(transactions, 'id')
        : page(
            transactions.filter(
              (each) =>
                (!want('kind') || each.kind === want('kind')) &&
                (!want('company') || each.company === want('company')) &&
                (!want('outcome') ||
                  (want('outcome') === 'APPLIED') === (each.outcome.code === 'APPLIED')),
            ),
            url,
          );
    }
    case 'trips':
      return id ? find(trips, 'id') : page(trips, url);
    case 'evidence': {
      const known = options.empty ? [] : evidences;
      return id ? find(known, 'id') : { items: known, next: null, treeSize };
    }
    case 'settlements':
      if (url.pathname.endsWith('/items')) return page([], url);
      return id ? find(settlements, 'period') : page(settlements, url);
    default:
      return undefined;
  }
}

/** The log's own texts; the newest receipt waits for one block. */
function text(path) {
  const [, id] = /^\/v1\/transactions\/(\w+)\/receipt$/.exec(path) ?? [];
  const entry = id && transactions.find((each) => each.id === id);
  if (path === '/checkpoint' && !options.empty) {
    return note(treeSize, nowMs());
  }
  if (path === '/v1/network/policy') {
    return policy;
  }
  return entry ? (entry.height === blocks.length ? null : receipt(entry, treeSize, nowMs())) : '';
}

const types = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
};

async function file(path, response) {
  const name = normalize(path === '/' ? '/index.html' : path);
  try {
    const bytes = await readFile(join(options.static, name));
    response
      .writeHead(200, { 'content-type': types[extname(name)] ?? 'application/octet-stream' })
      .end(bytes);
    return true;
  } catch {
    return false;
  }
}

createServer(async (request, response) => {
  const url = new URL(request.url, 'http://localhost');
  if (url.pathname === '/v1/events') {
    const last = request.headers['last-event-id'];
    const from =
      last === undefined ? Number(url.searchParams.get('from') ?? treeSize) : Number(last) + 1;
    response.writeHead(200, { 'content-type': 'text/event-stream', 'cache-control': 'no-cache' });
    response.write(alive());
    blocks
      .filter((block) => sealIndex(block) >= from)
      .forEach((block) => response.write(event(block)));
    readers.add(response);
    request.on('close', () => readers.delete(response));
    return;
  }
  const log = text(url.pathname);
  if (log !== '') {
    response
      .writeHead(log === null ? 202 : 200, { 'content-type': 'text/plain', 'retry-after': '1' })
      .end(log ?? '');
    return;
  }
  const found = answer(url);
  if (found !== undefined) {
    response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(found));
  } else if (!options.static || !(await file(url.pathname, response))) {
    response
      .writeHead(404, { 'content-type': 'application/problem+json' })
      .end(JSON.stringify({ type: 'about:blank', title: 'Not Found', status: 404 }));
  }
}).listen(Number(options.port), '127.0.0.1', () => {
  console.log(`http://127.0.0.1:${options.port}/`);
});

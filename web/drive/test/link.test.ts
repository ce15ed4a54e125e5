import { describe, expect, test, vi } from 'vitest';
import type { Envelope, Reply } from '../contract';
import { enroll, readLink } from '../account/enroll';
import { newId } from '../ids';
import { DeviceLink, type LinkState } from '../link';
import { WireError, type Loss, type WireOptions } from '../wire';

interface Sent {
  topic: string;
  envelope: Envelope;
}

/** A company at the other end: what it heard, and how it speaks. */
class Company {
  sent: Sent[] = [];
  wire: WireOptions | undefined;
  refuses: Loss | undefined;
  connections = 0;

  connect = (options: WireOptions) => {
    this.connections++;
    if (this.refuses) {
      return Promise.reject(new WireError(this.refuses));
    }
    this.wire = options;
    return Promise.resolve({
      send: (topic: string, payload: string) => {
        this.sent.push({ topic, envelope: JSON.parse(payload) as Envelope });
        return Promise.resolve();
      },
      close: () => {},
    });
  };

  say(path: string, body: object): void {
    this.wire?.heard(this.wire.down.replace('#', path), JSON.stringify({ v: 1, body }));
  }

  asked(operation: string): Envelope[] {
    return this.sent
      .filter((each) => each.topic.endsWith(`/up/request/${operation}`))
      .map((each) => each.envelope);
  }
}

const settled = () => vi.advanceTimersByTimeAsync(0);

function open(company: Company, last = 0) {
  const kept = { boot: last };
  const states: LinkState[] = [];
  const events: [string, unknown][] = [];
  const link = new DeviceLink({
    company: 'br-aaa',
    car: 'ana',
    secret: 's',
    connect: company.connect,
    boots: { last: () => kept.boot, keep: (boot) => (kept.boot = boot) },
    stateChanged: (state) => states.push(state),
    happened: (event, body) => events.push([event, body]),
    clockSaid: () => {},
  });
  link.start();
  return { link, kept, states, events };
}

describe('a request', () => {
  test('is not sent after its deadline, even if no timer ran while the phone slept', async () => {
    const company = new Company();
    const { link } = open(company);
    link.abandonAt('late', Date.now() + 30_000);
    const reply = link.ask('charge', {}, 'late', true);
    vi.setSystemTime(Date.now() + 3_600_000);
    await settled();
    expect(company.asked('boot')).toHaveLength(1);
    expect(company.asked('charge')).toEqual([]);
    expect(await reply).toMatchObject({ ok: false, code: 'EXPIRED' });
  });

  test('has one id however often the connection is lost, and one final answer', async () => {
    const company = new Company();
    const { link, states } = open(company);
    await settled();
    let end: Reply | undefined;
    void link.ask('reserve', { legs: [] }).then((reply) => (end = reply));
    await settled();
    company.wire?.lost('away');
    expect(states.at(-1)).toBe('away');
    await vi.advanceTimersByTimeAsync(600);
    const asked = company.asked('reserve');
    expect(asked).toHaveLength(2);
    expect(asked[1]).toEqual(asked[0]);

    const re = asked[0]!.id;
    company.say('reply/reserve', { re, ok: true, code: 'PENDING', why: 'br-bbb is asked' });
    await settled();
    expect(end).toBeUndefined();
    company.say('reply/reserve', { re, ok: true, code: 'OK' });
    await settled();
    expect(end?.code).toBe('OK');
  });

  test('of an earlier start of the page is asked by the same id', async () => {
    const company = new Company();
    const { link } = open(company);
    const id = newId();
    void link.ask('reserve', { legs: [] }, id);
    await settled();
    expect(company.asked('reserve').map((each) => each.id)).toEqual([id]);
  });

  test('that is stored outlasts a busy node, and another one does not', async () => {
    const company = new Company();
    const { link } = open(company);
    await settled();
    const ended: string[] = [];
    void link.ask('cancel', {}, newId(), true).then(() => ended.push('cancel'));
    void link.ask('plan', {}).then(() => ended.push('plan'));
    for (let i = 0; i < 20; i++) {
      for (const operation of ['cancel', 'plan']) {
        const re = company.asked(operation)[0]!.id;
        company.say(`reply/${operation}`, { re, ok: false, code: 'BUSY', retryAfterMs: 1 });
      }
      await vi.advanceTimersByTimeAsync(1);
    }
    expect(ended).toEqual(['plan']);
  });

  test('that finds its company busy comes again when it was told to', async () => {
    const company = new Company();
    const { link } = open(company);
    await settled();
    void link.ask('cancel', { trip: 'x' });
    await settled();
    const [first] = company.asked('cancel');
    company.say('reply/cancel', { re: first!.id, ok: false, code: 'BUSY', retryAfterMs: 700 });
    await vi.advanceTimersByTimeAsync(699);
    expect(company.asked('cancel')).toHaveLength(1);
    await vi.advanceTimersByTimeAsync(1);
    expect(company.asked('cancel')).toEqual([first, first]);
  });
});

describe('a connection', () => {
  test('counts the starts of the car, and goes on from what the company knows', async () => {
    const company = new Company();
    const { kept } = open(company, 4);
    await settled();
    expect(company.sent[0]?.envelope).toMatchObject({ bs: 5, seq: 1, body: { online: true } });
    const [boot] = company.asked('boot');
    company.say('reply/boot', { re: boot!.id, ok: true, code: 'OK', body: { boot: 9 } });
    await settled();
    expect(kept.boot).toBe(10);
    await settled();
    expect(company.connections).toBe(2);
  });

  test('that was rejected stays down until it is woken', async () => {
    const company = new Company();
    const { link, states } = open(company);
    await settled();
    company.wire?.lost('refused');
    await vi.advanceTimersByTimeAsync(60_000);
    expect(company.connections).toBe(1);
    expect(states.at(-1)).toBe('refused');
    link.wake();
    await settled();
    expect(states.at(-1)).toBe('online');
  });

  test('sleeps only when no reply is due, and wakes for the next request', async () => {
    const company = new Company();
    const { link, states } = open(company);
    await settled();
    link.sleep();
    expect(states.at(-1)).toBe('online');

    company.say('reply/boot', { re: company.asked('boot')[0]!.id, ok: true, code: 'OK' });
    link.sleep();
    await vi.advanceTimersByTimeAsync(60_000);
    expect([states.at(-1), company.connections]).toEqual(['asleep', 1]);

    void link.ask('cancel', { trip: 'x' });
    await settled();
    expect(company.asked('cancel')).toHaveLength(1);
  });

  test('waits longer after each failure', async () => {
    const company = new Company();
    company.refuses = 'away';
    open(company);
    await vi.advanceTimersByTimeAsync(500 + 1_000 + 2_000);
    expect(company.connections).toBe(4);
  });
});

describe('a link', () => {
  const link = 'https://aratu.example/drive#/link/br-aaa/ana/0123456789abcdef0123';

  test('is read as the company writes it, and nothing else is', () => {
    expect(readLink(link)).toEqual({
      company: 'br-aaa',
      car: 'ana',
      secret: '0123456789abcdef0123',
    });
    expect(readLink('https://aratu.example/drive')).toBeNull();
    expect(readLink(`${link}/more`)).toBeNull();
  });

  test('becomes a secret, or says that it is spent', async () => {
    const company = new Company();
    const end = enroll(readLink(link)!, company.connect);
    await settled();
    const [asked] = company.asked('enroll');
    company.say('reply/enroll', { re: asked!.id, ok: true, code: 'OK', body: { secret: 'abc' } });
    expect(await end).toEqual({
      state: 'done',
      credential: { company: 'br-aaa', car: 'ana', secret: 'abc' },
    });
    company.refuses = 'refused';
    expect(await enroll(readLink(link)!, company.connect)).toEqual({ state: 'rejected' });
    company.refuses = 'away';
    expect(await enroll(readLink(link)!, company.connect)).toEqual({ state: 'offline' });
  });
});

test('ids are UUIDs of version 7 that begin with their time', () => {
  const id = newId(0x0198c2d41111);
  expect(id).toMatch(/^0198c2d4-1111-7[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/);
});

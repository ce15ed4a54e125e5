import { describe, expect, test } from 'vitest';
import type { Plan, ReserveReply, Stop } from '../contract';
import { Limits } from '../limits';
import {
  changed, confirmed, grouped, isLive, keep, nextStop, openStops, priced, read, stopsOf, swapped,
  type KeptTrip, type OpenRequest,
} from '../trips';

const brl = (amount: number) => ({ amount, currency: 'BRL' });
const hour = (n: number) => ({
  from: `2026-11-23T${10 + n}:00:00.000Z`,
  until: `2026-11-23T${10 + n}:30:00.000Z`,
});

function made(id: string, legs = 2, within?: KeptTrip['within']): KeptTrip {
  const reply: ReserveReply = {
    trip: id,
    state: 'CONFIRMED',
    legs: Array.from({ length: legs }, (_, i) => ({
      leg: `${id}/${i + 1}`,
      evse: `br-bbb/${id}-${i + 1}`,
      window: hour(i),
      energyWh: 20_000,
      priceCap: brl(5_000),
      plugCode: '0123456789ABCDEFGHJK',
    })),
  };
  const body = within ? { trip: within.trip, leg: within.leg } : {};
  const open: OpenRequest = { id: 'x', operation: within ? 'replace' : 'reserve', body };
  return confirmed(reply, open)!;
}

const ended = (trip: KeptTrip) => changed([trip], { trip: trip.id, state: 'COMPLETED', legs: trip.legs.map(() => 'FULFILLED') })[0]!;

describe('a trip', () => {
  test('follows the ledger, and what was charged has its price', () => {
    let trips = [made('a')];
    expect(nextStop(trips[0]!.legs, 0)?.leg).toBe('a/1');
    trips = changed(trips, { trip: 'a', state: 'CONFIRMED', legs: ['FULFILLED', 'CONFIRMED'] });
    trips = priced(trips, {
      session: 'a/1/1', evse: 'br-bbb/a-1', energyWh: 19_500, price: brl(4_076),
    });
    expect(nextStop(trips[0]!.legs, 0)?.leg).toBe('a/2');
    expect(trips[0]!.legs[0]).toMatchObject({ chargedWh: 19_500, price: brl(4_076) });
  });

  test('goes on with the next stop when nobody came to one in its time', () => {
    const { legs } = made('a');
    const over = Date.parse(hour(0).until);
    expect(nextStop(legs, over - 1)?.leg).toBe('a/1');
    expect(nextStop(legs, over)?.leg).toBe('a/2');
    expect(openStops(legs, over).map((each) => each.leg)).toEqual(['a/2']);
    expect(nextStop(legs, Date.parse(hour(1).until))).toBeUndefined();

    // Who stays too long is still there.
    const [staying] = changed([made('a')], {
      trip: 'a', state: 'CONFIRMED', legs: ['CHARGING', 'CONFIRMED'],
    });
    expect(nextStop(staying!.legs, over)?.leg).toBe('a/1');
  });

  test('keeps its codes when the ledger is read, which has none', () => {
    const legs = [{
      number: 1, evse: 'br-bbb/a-1', window: hour(3), energyWh: 1, priceCap: brl(1),
      state: 'CHARGING', session: { id: 'a/1/1', energyWh: 700 },
    }];
    const [known] = read([made('a', 1)], { id: 'a', state: 'CONFIRMED', legs });
    expect(known!.legs[0]).toMatchObject({ plugCode: '0123456789ABCDEFGHJK', chargedWh: 700 });
    const [other] = read([], { id: 'b', state: 'CONFIRMED', legs });
    expect(other!.legs[0]!.plugCode).toBeUndefined();
  });

  test.each([
    ['REPLACED', ['a/1', 'b/1']],
    ['BROKEN', ['a/1', 'b/1']],
    ['UNUSED', ['a/1', 'b/1']],
    ['FULFILLED', ['a/1', 'a/2', 'b/1']],
  ])('shows the stop that took the place of one that is %s', (state, stops) => {
    const old = changed([made('a')], {
      trip: 'a', state: 'CONFIRMED', legs: ['CONFIRMED', state],
    })[0]!;
    const trips = [made('b', 1, { trip: 'a', leg: 2 }), old];
    expect(stopsOf(old, trips).map((each) => each.leg)).toEqual(stops);
  });

  test('that has ended makes room, one that goes on does not', () => {
    let trips: KeptTrip[] = [made('live')];
    for (let i = 0; i < Limits.tripsKept + 5; i++) {
      trips = keep(trips, ended(made(`t${i}`)));
    }
    expect(trips).toHaveLength(Limits.tripsKept);
    expect(trips.filter(isLive).map((each) => each.id)).toEqual(['live']);
  });
});

test('a plan takes another charging point for one stop, with its price', () => {
  const stop = {
    evse: 'br-bbb/x', location: 'br-bbb/site', window: hour(1), energyWh: 20_000, connector: 2,
    price: brl(4_000), departure: '2026-11-23T11:30:00.000Z',
    others: [{
      evse: 'br-ccc/y', location: 'br-ccc/site', window: hour(2), energyWh: 19_000,
      price: brl(3_500), laterMs: 60_000,
    }],
  } as Partial<Stop> as Stop;
  const plan = { stops: [stop], price: brl(9_000) } as Partial<Plan> as Plan;
  const now = swapped(plan, 0, 0);
  expect(now.price.amount).toBe(8_500);
  expect(now.stops[0]).toMatchObject({
    evse: 'br-ccc/y', energyWh: 19_000, departure: '2026-11-23T11:31:00.000Z',
  });
  expect(now.stops[0]!.connector).toBeUndefined();
  expect(swapped(plan, 0, 7)).toBe(plan);
});

test('a code is read in groups', () => {
  expect(grouped('0123456789ABCDEFGHJK')).toBe('0123 4567 89AB CDEF GHJK');
});

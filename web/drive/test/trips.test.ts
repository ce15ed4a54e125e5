import { describe, expect, test, vi } from 'vitest';
import { language } from '../../shared/reader';
import { get } from 'svelte/store';
import type { Plan, Stop as PlanStop } from '../contract';
import { distinct, itineraryOf, legsOf, swapped } from '../plan/itinerary';
import { rejectionText } from '../rejections';
import { Stored } from '../stored.svelte';
import { checkOf, isChanged, movesOf, replacing } from '../trips/changes';
import { cancellationText } from '../trips/format';
import { arrivalsAt, isAtRisk, lateStops, stayMsOf, stillHolds, usedAdHoc } from '../trips/late';
import {
  journeyOf, journeysOf, merge, nextStop, statusOf, withRecord, type Stop, type Trip, usefulLimits,
} from '../trips/model';

const brl = (amount: number) => ({ amount, currency: 'BRL' });
const at = (hour: number) => Date.UTC(2026, 10, 23, hour);
const iso = (hour: number) => new Date(at(hour)).toISOString();
const hour = (from: number) => ({ from: iso(from), until: iso(from + 1) });
const stop = (leg: string, from: number, more: Partial<Stop> = {}): Stop => ({
  leg, evse: 'br-bbb/one', window: hour(from), energyWh: 20_000, priceCap: brl(9000),
  state: 'CONFIRMED', ...more,
});
const trip = (id: string, legs: Stop[], more: Partial<Trip> = {}): Trip =>
  ({ id, state: 'CONFIRMED', legs, ...more });

const place = { id: 'recife', name: 'Recife', at: { latitude: -8, longitude: -35 } };
const places = { from: place, to: place, vias: [] };
const request =
  { from: 'a', to: 'b', startSocPermille: 800, vehicle: { id: 'c', name: 'C', batteryWh: 40_000 } };

test('a delay moves the stops ahead, and is offered shortly before and after a window', () => {
  const late = trip('a', [
    stop('a/1', 6), stop('a/2', 8, { state: 'FULFILLED' }), stop('a/3', 10),
    stop('a/4', 12, { canceledAt: iso(9) }), stop('a/5', 14),
  ]);
  const { stops } = journeyOf(late, [late], at(9));
  const legsAt = (now: number) => lateStops(stops, at(now)).map((each) => each.leg).join();
  expect([6, 11, 12].map(legsAt)).toEqual(['a/3,a/5', 'a/3,a/5', 'a/5']);

  const next = { ...stop('a/3', 10), planned: undefined };
  expect([at(9), at(10) - 20 * 60_000].map((now) => isAtRisk(next, now))).toEqual([false, true]);
  expect([9, 11].map((now) => arrivalsAt(next, at(now))[3])).toEqual([iso(11), iso(12)]);
});

describe('a delay', () => {
  const first = { ...stop('a/1', 10), planned: undefined };
  const second = { ...stop('a/2', 14), planned: undefined };

  test.each([
    [{}, 'a/2'],
    [{ ended: false, at: iso(9) }, 'a/2'],
    [{ at: iso(9) }, 'a/1,a/2'],
    [{ energyWh: 0 }, 'a/1,a/2'],
    [{ evse: 'br-ccc/two' }, 'a/1,a/2'],
  ])('after the ad hoc session %o moves %s', (more, legs) => {
    const charge =
      { evse: 'br-bbb/two', startedAt: iso(8), at: iso(10), ended: true, energyWh: 9000, ...more };
    const used = usedAdHoc([first, second], [charge], (evse) => evse.slice(0, 6));
    expect(lateStops([first, second], at(10), used).map((each) => each.leg).join()).toBe(legs);
  });

  test('moves nothing while a stop has failed', () => {
    expect(lateStops([first, { ...second, state: 'BROKEN', alternatives: [] }], at(9))).toEqual([]);
  });

  test('keeps the length that was first reserved', () => {
    const planned = { name: '', address: '', reserved: { until: iso(11), energyWh: 20_000 } };
    const extended = { ...first, window: { from: iso(10), until: iso(12) }, planned };
    expect([[extended], [extended, second], [first]].map(stayMsOf))
      .toEqual([3_600_000, undefined, undefined]);
  });

  test('is not confirmed after its fee has risen', () => {
    const leg = { evse: first.evse, window: hour(12), energyWh: 20_000 };
    const offer = (fee: number) => ({ moves: [{ leg, fee: brl(fee) }] });
    expect([offer(0), offer(1), { moves: [] }, undefined].map((each) => stillHolds(offer(0), each)))
      .toEqual([true, false, false, false]);
  });
});

describe('a stop', () => {
  test.each<[Partial<Stop>, number, string]>([
    [{}, 9, 'reserved'],
    [{}, 11, 'unused'],
    [{ canceledAt: iso(9) }, 9, 'canceled'],
    [{ state: 'UNUSED', canceledAt: iso(9) }, 11, 'canceled'],
    [{ state: 'BROKEN', alternatives: [] }, 9, 'problem'],
    [{ state: 'BROKEN', alternatives: [] }, 11, 'failed'],
    [{ state: 'CHARGING' }, 11, 'charging'],
    [{ state: 'NEWER' }, 9, 'ended'],
  ])('for 10:00 with %j is at %i:00 %s', (more, now, status) => {
    expect(statusOf(stop('a/1', 10, more), at(now))).toBe(status);
  });

  test('that was missed is not the next one', () => {
    expect(nextStop([stop('a/1', 8), stop('a/2', 10)], at(9))?.leg).toBe('a/2');
  });

  test('names its late fee even while cancellation is free', () => {
    const text = get(cancellationText);
    expect(text(brl(3000), iso(10), at(9))).toMatch(/^No fee until .+, then up to R\$30\.00$/);
    expect(text(brl(3000), iso(10), at(10))).toBe('Up to R$30.00');
    expect(text(brl(0), undefined, at(10))).toBe('No fee');
    expect(text(undefined, undefined, at(10))).toBe('A late cancellation fee may apply');
  });
});

describe('a trip', () => {
  const broken =
    trip('a', [stop('a/1', 10, { state: 'BROKEN', alternatives: [] }), stop('a/2', 12)]);
  const replacement = trip('b', [stop('b/1', 11)], { within: { trip: 'a', leg: 1 } });
  const shown = (...all: Trip[]) =>
    journeysOf(all, at(9)).map(({ status, stops }) => [status, ...stops.map((each) => each.leg)]);

  test('needs attention until its replacement is confirmed', () => {
    expect(shown(broken, { ...replacement, state: 'HELD' })).toEqual([['problem', 'a/1', 'a/2']]);
    expect(shown(broken, replacement)).toEqual([['reserved', 'b/1', 'a/2']]);
  });

  test('still shows a replaced stop that cost a fee', () => {
    const late = trip('a', [stop('a/1', 10, { state: 'UNUSED', fee: brl(500) })]);
    expect(shown(late, replacement)).toEqual([['reserved', 'a/1', 'b/1']]);
  });

  test.each<[string, Partial<Stop>[]]>([
    ['partial', [{ state: 'FULFILLED' }, { state: 'CANCELED' }, { state: 'CANCELED' }]],
    ['partial', [{ state: 'FULFILLED' }, { canceledAt: iso(8) }]],
    ['completed', [{ state: 'CANCELED' }, { state: 'FULFILLED' }]],
    ['canceled', [{ state: 'CANCELED' }, { state: 'CANCELED' }]],
    ['reserved', [{ state: 'FULFILLED' }, {}, { state: 'CANCELED' }]],
  ])('is %s with the stops %j', (status, stops) => {
    const legs = stops.map((more, i) => stop(`a/${i + 1}`, 8 + 2 * i, more));
    expect(shown(trip('a', legs))[0]?.[0]).toBe(status);
  });

  test('is listed by its next stop, before the ended ones', () => {
    expect(shown(...[5, 14, 7, 10].map((from) => trip(`${from}`, [stop(`${from}/1`, from)]))))
      .toEqual([['reserved', '10/1'], ['reserved', '14/1'], ['unused', '7/1'], ['unused', '5/1']]);
  });

  test('loses its code and alarm, but not its price, with the node\'s next reply', () => {
    const known = trip('a', [
      stop('a/1', 10, { plugCode: 'X', alternatives: [], price: brl(7), chargedWh: 3 }),
    ]);
    const legs = [stop('a/1', 10, { state: 'FULFILLED' })];
    const merged =
      merge(known, { trip: 'a', state: 'COMPLETED', request: 'r', legs, itinerary: {} });
    expect(merged.legs).toEqual([{ ...legs[0], price: brl(7), chargedWh: 3 }]);
    expect(merged.itinerary).toBeUndefined();
  });

  test('that left the ledger is rebuilt from the public record', () => {
    const empty = merge(undefined, { trip: 'a', state: 'COMPLETED', request: 'r', legs: [] });
    const done = stop('a/1', 10, { state: 'FULFILLED' });
    expect(withRecord(empty, [{ ...done, cdr: { energyWh: 3 }, price: brl(7) }], true).legs)
      .toEqual([{ ...done, price: brl(7), chargedWh: 3 }]);
    const atListPrice = { total: brl(100), energyWh: 3 };
    expect(withRecord(empty, [{ ...done, cdr: atListPrice }], true).legs[0]?.price).toBeUndefined();
  });
});

describe('a change', () => {
  const route = { ...places, departure: iso(8), arrival: iso(18), arrivalSocPermille: 120, path: [] };
  const planned = (from: number) => ({
    name: '', address: '', arrivalSocPermille: 120, departureSocPermille: 680,
    reserved: { until: iso(from + 1), energyWh: 20_000 },
  });
  const root = (changes: Partial<Stop>[], hasRequest = true) => trip(
    'a', [10, 12, 14].map((from, i) => stop(`a/${i + 1}`, from, changes[i])),
    { itinerary: { route: { ...route, ...(hasRequest && { request }) }, stops: [10, 12, 14].map(planned) } });
  const journey = (first: Trip, ...more: Trip[]) => journeyOf(first, [first, ...more], at(9));
  const by = {
    evse: 'br-ccc/two', location: 'br-ccc/b', distanceM: 0, window: hour(11), energyWh: 20_000,
    price: brl(6897),
  };

  test.each<[Partial<Stop>, boolean]>([
    [{}, false], [{ state: 'FULFILLED' }, false], [{ state: 'CANCELED' }, true],
    [{ energyWh: 30_000 }, true], [{ window: { from: iso(10), until: iso(12) } }, true],
  ])('to %j outdates the planned arrival: %s', (change, expected) => {
    expect(isChanged(journey(root([change])), at(9))).toBe(expected);
  });

  test('is checked from the last used stop, with what was added and without what was canceled', () => {
    const more = { energyWh: 25_000 };
    const longer = { ...more, state: 'CHARGING', window: { from: iso(10), until: iso(12) } };
    expect(checkOf(journey(root([longer, { state: 'CANCELED' }, more])), at(10))?.request).toMatchObject({
      started: true,
      plan: { startSocPermille: 120 },
      stops: [{ extraWh: 0, stayUntil: iso(12) }, { window: hour(14), extraWh: 5000 }],
    });
  });

  test('of a trip without a stored plan is not checked, and its limit is no estimate', () => {
    const old = journey(root([], false));
    expect(checkOf(old, at(9))).toBeUndefined();
    const [move] = old.stops.flatMap((each) => movesOf(old, null, { stop: each, by }));
    expect(move).toMatchObject({ leg: { window: hour(11) }, planned: { price: undefined } });
  });

  test('reserves only the stops that the node priced, and cancels what the ledger cannot replace', () => {
    const shown = journey(root([]));
    const found = (from: number) => ({
      evse: 'br-ccc/two', window: hour(from), arrivalSocPermille: 110, departure: iso(from + 1),
      departureSocPermille: 700, energyWh: 23_000,
    });
    const stops = [{ ...found(11), price: brl(5356) }, { ...found(13), price: brl(1) }, found(14)];
    const moves = movesOf(shown, { asked: shown.stops, stops });
    expect(moves).toMatchObject([
      { leg: { energyWh: 29_000 }, planned: { price: brl(5356), replaces: 'a/1' } },
      { planned: { departureSocPermille: 700, replaces: 'a/2' } },
    ]);
    const { target, releases } = replacing(moves.map((each) => each.old), shown.stops);
    expect([target, releases]).toEqual([{ trip: 'a', leg: 1 }, ['a/2']]);
    expect(replacing(shown.stops, shown.stops)).toEqual({ target: { trip: 'a' }, releases: [] });

    // A reservation that can still cost a fee stays visible.
    const moved = trip('b', [stop('b/1', 11), stop('b/2', 13)], {
      within: { trip: 'a', leg: 1 },
      itinerary: { releases, stops: moves.map((each) => ({ name: '', address: '', ...each.planned })) },
    });
    const legs = (second: Partial<Stop>) =>
      journey(root([{ state: 'REPLACED' }, second]), moved).stops.map((each) => each.leg);
    expect(legs({})).toEqual(['b/1', 'a/2', 'b/2', 'a/3']);
    expect(legs({ state: 'CANCELED' })).toEqual(['b/1', 'b/2', 'a/3']);
  });
});

describe('a plan', () => {
  const other = {
    evse: 'br-ccc/two', location: 'br-ccc/b', window: hour(11), energyWh: 16_000, price: brl(2500),
    laterMs: 3_600_000,
  };
  const first: PlanStop = {
    evse: 'br-bbb/one', location: 'br-bbb/a', place: 'a', standard: 'CCS', powerMaxW: 60_000,
    window: hour(10), arrival: iso(10), departure: iso(11), arrivalSocPermille: 120,
    departureSocPermille: 460, energyWh: 15_200, price: brl(3000), others: [other],
    powerType: 'DC', chargeUntil: iso(11),
  };
  const plan: Plan = {
    departure: iso(8), arrival: iso(13), arrivalSocPermille: 100, price: brl(3000), drives: [],
    stops: [first],
  };

  test('reserves a margin, but no more than a battery with its losses', () => {
    const limit = (batteryWh: number, allowance: 'margin' | 'battery') =>
      legsOf(plan.stops, batteryWh, allowance)[0]?.energyWh;
    expect([limit(50_000, 'margin'), limit(50_000, 'battery'), limit(15_000, 'margin')])
      .toEqual([23_000, 55_000, 17_000]);
  });

  test('gets the price and arrival of another charger, and can switch back', () => {
    const changed = swapped(plan, 0, 0);
    expect(changed)
      .toMatchObject({ price: brl(2500), arrival: iso(14), stops: [{ evse: other.evse }] });
    expect(swapped(changed, 0, 0)).toEqual(plan);
  });

  test('is offered once if another one reads the same', () => {
    const twin = { ...plan, stops: [{ ...first, evse: 'br-bbb/three' }] };
    expect(distinct([plan, twin, swapped(plan, 0, 0)])).toHaveLength(2);
  });

  test('keeps its destination when its itinerary is too large for the node', () => {
    const itinerary = (name: string) =>
      itineraryOf(plan, places, request, [], () => ({ name, address: '' }));
    expect(itinerary('e'.repeat(3000)).stops).toMatchObject([{ departureSocPermille: 460 }]);
    expect(itinerary('é'.repeat(3000))).toMatchObject({ route: { to: place }, stops: [] });
  });
});

test('a rejection is translated by its reason, or else by its code', () => {
  language.set('pt-BR');
  const text = get(rejectionText);
  language.set('en');
  expect(text({ code: 'CONFLICT', reason: 'PRICE_CHANGED' }))
    .toMatch(/^A operadora alterou o preço/);
  expect(text({ code: 'BUSY', reason: 'NEWER' })).toMatch(/^O serviço está ocupado/);
  expect(text({ code: 'NEWER' })).toMatch(/^Algo deu errado/);
});

test('two tabs keep each other\'s items, and those of an earlier version', () => {
  const items: Record<string, string> =
    { 'tomada.drive.trips': '[{"id":"old"}]', 'tomada.drive.trip.x': '{' };
  vi.stubGlobal('localStorage', Object.setPrototypeOf(items, {
    getItem: (key: string) => items[key] ?? null,
    setItem: (key: string, value: string) => (items[key] = value),
    removeItem: (key: string) => Reflect.deleteProperty(items, key),
  }));
  const open = () => new Stored<{ id: string }>('trip', 'trips');
  const [one, other] = [open(), open()];
  one.put({ id: 'a' });
  other.put({ id: 'b' });
  expect(open().items.map((each) => each.id)).toEqual(['a', 'b', 'old']);
  vi.unstubAllGlobals();
});

test.each([
  [20_000, 44_900, [45_000]],
  [45_000, 44_900, []],
  [30_000, 35_000, [45_000]],
  [20_000, undefined, [45_000, 55_000]],
])('a limit of %i Wh with a battery of %s Wh rises to %j', (limitWh, batteryWh, expected) => {
  const offers = [{ energyWh: 45_000 }, { energyWh: 55_000 }]
    .filter((each) => each.energyWh > limitWh);
  expect(usefulLimits(offers, limitWh, batteryWh).map((each) => each.energyWh)).toEqual(expected);
});

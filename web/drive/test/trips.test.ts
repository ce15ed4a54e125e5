import { describe, expect, test, vi } from 'vitest';
import { noPlanText } from '../../shared/map/noPlan';
import { language } from '../../shared/reader';
import { get } from 'svelte/store';
import type { Plan, Stop as PlanStop } from '../contract';
import { draftOf } from '../plan/draft';
import { distinct, itineraryOf, legsOf, swapped, totalsOf } from '../plan/itinerary';
import { rejectionText } from '../rejections';
import { Stored } from '../stored.svelte';
import { checkOf, hasUsedReservation, isChanged, leftWith } from '../trips/changes';
import { cancellationText, period } from '../trips/format';
import { arrivalsAt, delayedUntil, isAtRisk, lateStops } from '../trips/late';
import {
  activeOf, alertsOf, hasOwnNotes, journeyOf, journeysOf, merge, nextStop, receiptIdsOf, statusOf, withRecord,
  replacementsOf, type Note, type Stop, type Trip, usefulLimits,
} from '../trips/model';
import {
  changesOf, compareOptions, moveOf, replacing, stillHolds, type Change,
} from '../trips/moves';
import { withVisits, type Charge } from '../trips/visits';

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
const shownStop = (leg: string, from: number) => ({ ...stop(leg, from), planned: undefined, origin: leg });
const siteOf = (evse: string) => evse.slice(0, 6);
const session = (from: number, more: Partial<Charge> = {}): Charge => ({
  evse: 'br-bbb/two', authorization: `s${from}`, startedAt: iso(from),
  at: new Date(at(from) + 1_800_000).toISOString(), ended: true, energyWh: 20_000, ...more,
});
const visited = (first: Trip, charges: Charge[], now = 9) =>
  journeyOf(first, [first], at(now), (each, stops) => withVisits(each, stops, charges, siteOf));

const place = { id: 'recife', name: 'Recife', at: { latitude: -8, longitude: -35 } };
const places = { from: place, to: place, vias: [] };
const request =
  { from: 'a', to: 'b', startSocPermille: 800, vehicle: { id: 'c', name: 'C', batteryWh: 40_000 } };

test('a session belongs to the one plan that was in force when it started', () => {
  const plan = (id: string, state: string, plannedAt: number, ends?: string) => {
    const route = {
      ...places, departure: iso(plannedAt), plannedAt: iso(plannedAt), arrival: iso(20), arrivalSocPermille: 0, path: [],
    };
    return trip(id, [stop(`${id}/1`, 14, { state })], { itinerary: { stops: [], route, ends } });
  };
  for (const state of ['REPLACED', 'CANCELED']) {
    const all = [plan('a', state, 8), plan('b', 'CONFIRMED', 11, 'a')];
    const sessionsOn = (each: Trip) => journeyOf(each, all, at(13), (shown, stops, endedAt) =>
      withVisits(shown, stops, [session(10), session(12)], siteOf, endedAt)).stops[0]?.visit?.sessions.length;
    expect(all.map(sessionsOn), state).toEqual([1, 1]);
  }
});

test('a delay moves the stops ahead, and is offered shortly before and after a window', () => {
  const late = trip('a', [
    stop('a/1', 6), stop('a/2', 8, { state: 'FULFILLED' }), stop('a/3', 10),
    stop('a/4', 12, { canceledAt: iso(9) }), stop('a/5', 14),
  ]);
  const { stops } = journeyOf(late, [late], at(9));
  const legsAt = (now: number) => lateStops(stops, at(now)).map((each) => each.leg).join();
  expect([6, 11, 12].map(legsAt)).toEqual(['a/3,a/5', 'a/3,a/5', 'a/5']);

  const next = shownStop('a/3', 10);
  expect([at(9), at(10) - 20 * 60_000].map((now) => isAtRisk(next, now))).toEqual([false, true]);
  expect([9, 11].map((now) => arrivalsAt(next, at(now))[3])).toEqual([iso(11), iso(12)]);
});

describe('a delay', () => {
  const first = shownStop('a/1', 10);
  const second = shownStop('a/2', 14);

  test.each([
    [{}, 'a/2'],
    [{ ended: false, at: iso(9) }, 'a/2'],
    [{ at: iso(9) }, 'a/1,a/2'],
    [{ energyWh: 0 }, 'a/1,a/2'],
    [{ evse: 'br-ccc/two' }, 'a/1,a/2'],
  ])('after the ad hoc session %o moves %s', (more, legs) => {
    const charge =
      { evse: 'br-bbb/two', startedAt: iso(8), at: iso(10), ended: true, energyWh: 9000, ...more };
    const { stops } = visited(trip('a', [first, second]), [charge]);
    expect(lateStops(stops, at(10)).map((each) => each.leg).join()).toBe(legs);
  });

  test('moves nothing while a stop has failed', () => {
    expect(lateStops([first, { ...second, state: 'BROKEN', alternatives: [] }], at(9))).toEqual([]);
  });

  test('is offered from the planned arrival, and then from the reported one', () => {
    const planned = { ...first, planned: { name: '', address: '', arrival: iso(11) } };
    const reported = { ...planned, note: { late: { arrival: iso(13), at: iso(9) } } };
    expect([planned, reported].map((each) => arrivalsAt(each, at(9))[3])).toEqual([iso(12), iso(14)]);
  });

  test('that another device has reported is not asked about again', () => {
    expect([first, { ...first, arrival: iso(12) }].map((each) => isAtRisk(each, at(10)))).toEqual([true, false]);
  });

  test('is not confirmed after its fee has risen', () => {
    const move = { leg: 'a/1', action: 'MOVE', fee: brl(5), noShowFee: brl(9) } as const;
    const fresh = [{}, { fee: brl(4) }, { fee: brl(6) }, { noShowFee: brl(10) }, { leg: 'a/2' }];
    expect(fresh.map((each) => stillHolds([move], [{ ...move, ...each }])))
      .toEqual([true, true, false, false, false]);
    expect(stillHolds([move], [])).toBe(false);
  });
});

describe('a stop', () => {
  test.each<[Partial<Stop>, number, string]>([
    [{}, 9, 'reserved'],
    [{}, 11, 'unused'],
    [{ canceledAt: iso(9) }, 9, 'canceled'],
    [{ state: 'UNUSED', canceledAt: iso(9) }, 11, 'canceled'],
    [{ state: 'UNUSED', reason: 'NO_SHOW', alternatives: [] }, 10, 'problem'],
    [{ state: 'UNUSED', reason: 'NO_SHOW' }, 11, 'unused'],
    [{ state: 'UNUSED', reason: 'NOT_USED' }, 11, 'failed'],
    [{ state: 'BROKEN', alternatives: [] }, 9, 'problem'],
    [{ state: 'BROKEN', alternatives: [] }, 11, 'failed'],
    [{ state: 'CHARGING' }, 11, 'charging'],
    [{ state: 'NEWER' }, 9, 'ended'],
  ])('for 10:00 with %j is at %i:00 %s', (more, now, status) => {
    expect(statusOf(stop('a/1', 10, more), at(now))).toBe(status);
  });

  test('that was missed is not the next one', () => {
    expect(nextStop([stop('a/1', 8), stop('a/2', 10)], at(9))?.leg).toBe('a/2');
    // A delay has moved the first stop, and extended the second.
    const extended = stop('a/2', 9, { window: { from: iso(9), until: iso(12) } });
    expect(nextStop([stop('b/1', 10), extended], at(9))?.leg).toBe('b/1');
  });

  test('has two times that no line break can separate', () => {
    expect(get(period)(hour(10), 'UTC')).toContain('10:00\u2060–\u206011:00');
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

  test('lists a stop that was moved twice once, with the receipts of all three reservations', () => {
    const late = trip('a', [stop('a/1', 10, { state: 'UNUSED' })]);
    const moved = { ...replacement, legs: [stop('b/1', 11, { state: 'UNUSED' })] };
    const used = trip('c', [stop('c/1', 12, { state: 'FULFILLED' })], { within: { trip: 'b', leg: 1 } });
    expect(journeyOf(late, [late, moved, used], at(14)).stops.map(receiptIdsOf)).toEqual([['a/1', 'b/1', 'c/1']]);
  });

  test('keeps the fee of a stop at which the driver then charges ad hoc', () => {
    const { stops } = visited(trip('a', [stop('a/1', 10, { state: 'UNUSED' })]), [session(10)]);
    expect(stops.map(receiptIdsOf)).toEqual([['a/1', 's10']]);
  });

  test('raises no more alert for a lost stop that the driver has given up', () => {
    const dropped = { ...broken, notes: { 'a/1': { isDropped: true } } };
    expect(alertsOf(visited(dropped, []), at(9))).toEqual([]);
  });

  test('raises an alert for a stop that is broken, freed or moved, while it lies ahead', () => {
    const troubled = trip('a', [
      stop('a/1', 10, { state: 'BROKEN', alternatives: [] }), stop('a/2', 11, { state: 'UNUSED', alternatives: [] }),
      stop('a/3', 12, { movedFrom: 'br-bbb/two' }), stop('a/4', 13),
    ]);
    expect([9, 13].map((now) => alertsOf(visited(troubled, [], now), at(now)).map(({ leg }) => leg)))
      .toEqual([['a/1', 'a/2', 'a/3'], []]);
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

  test('loses its code and alarm, but not its energy, with the node\'s next reply', () => {
    const known = trip('a', [
      stop('a/1', 10, { plugCode: 'X', alternatives: [], chargedWh: 3 }),
    ]);
    const legs = [stop('a/1', 10, { state: 'FULFILLED' })];
    const merged =
      merge(known, { trip: 'a', state: 'COMPLETED', request: 'r', legs, itinerary: {} });
    expect(merged.legs).toEqual([{ ...legs[0], chargedWh: 3 }]);
    expect(merged.itinerary).toBeUndefined();
  });

  test('that left the ledger is rebuilt from the public record', () => {
    const empty = merge(undefined, { trip: 'a', state: 'COMPLETED', request: 'r', legs: [] });
    const done = stop('a/1', 10, { state: 'FULFILLED' });
    const atListPrice = { total: brl(100), energyWh: 3 };
    expect(withRecord(empty, [{ ...done, cdr: atListPrice }], true).legs).toEqual([{ ...done, chargedWh: 3 }]);
  });

  test('gets what the driver entered on another device from its itinerary', () => {
    const notes = { 'a/1': { stayUntil: iso(12) } };
    const merged = merge(undefined, {
      trip: 'a', state: 'CONFIRMED', request: 'r', legs: [stop('a/1', 10)], itinerary: { stops: [], notes },
    });
    expect(visited(merged, []).stops[0]?.note).toEqual(notes['a/1']);
    expect(hasOwnNotes(merged)).toBe(false);

    // The other device was offline, and has replaced the notes with its own.
    const replaced = merge(merged, {
      trip: 'a', state: 'CONFIRMED', request: 'r', legs: [],
      itinerary: { stops: [], notes: { 'a/2': { isDropped: true } } },
    });
    expect([Object.keys(replaced.notes ?? {}), hasOwnNotes(replaced)]).toEqual([['a/1', 'a/2'], true]);
  });

  test.each<[Note]>([[{ late: { arrival: iso(11), at: iso(9) } }], [{ stayUntil: iso(15) }]])(
    'has one delay on two phones after the second, unaware of it, has noted %j', (note) => {
      const late = { arrival: iso(12), at: iso(8) };
      const read = (phone: Trip, notes: Trip['notes']) => merge(phone, {
        trip: 'a', state: 'CONFIRMED', request: 'r', legs: [], itinerary: { stops: [], notes },
      });
      const phone = (own: Note) => trip('a', [stop('a/1', 10)], { notes: { 'a/1': own } });
      // The second phone's itinerary reaches the node last, so the first sends its notes again.
      const first = read(phone({ late }), { 'a/1': note });
      expect(hasOwnNotes(first)).toBe(true);

      for (const each of [first, phone(note)].map((known) => read(known, first.notes))) {
        expect(visited(each, []).stops.map(delayedUntil)).toEqual([iso(12)]);
        expect([each.notes, hasOwnNotes(each)]).toEqual([{ 'a/1': { ...note, late } }, false]);
      }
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
    [{}, false], [{ state: 'FULFILLED' }, true], [{ state: 'CANCELED' }, true],
    [{ energyWh: 30_000 }, true], [{ window: { from: iso(10), until: iso(12) } }, true],
  ])('to %j outdates the planned arrival: %s', (change, expected) => {
    expect(isChanged(journey(root([change])), at(9))).toBe(expected);
  });

  test('is checked from the last used stop, with what was added and without what was canceled', () => {
    const more = { energyWh: 25_000 };
    const longer = { ...more, state: 'CHARGING', window: { from: iso(10), until: iso(12) } };
    const staying = { ...root([longer, { state: 'CANCELED' }, more]), notes: { 'a/1': { stayUntil: iso(12) } } };
    expect(checkOf(journey(staying), at(10))?.request).toMatchObject({
      started: true,
      plan: { startSocPermille: 120 },
      stops: [{ leg: 'a/1', extraWh: 0, stayUntil: iso(12) }, { leg: 'a/3', window: hour(14), extraWh: 5000 }],
    });
  });

  test('of a trip without a stored plan is not checked, and its limit is no estimate', () => {
    const old = journey(root([], false));
    expect(checkOf(old, at(9))).toBeUndefined();
    const [move] = old.stops.flatMap((each) => changesOf(old, null, at(9), { stop: each, by }));
    expect(move).toMatchObject({ to: { window: hour(11) }, planned: { price: undefined } });
  });

  test('that made room for a delay does not make the driver stay longer', () => {
    const extended = root([{ window: { from: iso(10), until: iso(12) } }]);
    expect(checkOf(journey(extended), at(9))?.request.stops[0]).not.toHaveProperty('stayUntil');
  });

  test('for a delay includes the stop that was just missed, and is remembered until a session', () => {
    const late = journey(root([]));
    const delay = { stops: lateStops(late.stops, at(11)), arrival: iso(12) };
    expect(checkOf(late, at(11), { delay })?.request.stops)
      .toMatchObject([{ leg: 'a/1', arrival: iso(12) }, { leg: 'a/2' }, { leg: 'a/3' }]);
    const reported = { ...root([]), notes: { 'a/2': { late: { arrival: iso(13), at: iso(9) } } } };
    expect([[], [session(10, { leg: 'a/1' })]]
      .map((charges) => checkOf(visited(reported, charges), at(10))?.request.stops[1]?.arrival))
      .toEqual([iso(13), undefined]);
  });

  test('starts from the arrival that the node has for the next stop, and lets the others follow', () => {
    const delayed = root([{ arrival: iso(11) }, { arrival: iso(13) }]);
    expect(isChanged(journey(delayed), at(9))).toBe(true);
    expect([[], [session(10, { leg: 'a/1' })]].map((charges) =>
      checkOf(visited(delayed, charges), at(10))?.request.stops.map((each) => each.arrival)))
      .toEqual([[iso(11), undefined, undefined], [undefined, undefined, undefined]]);
  });

  test.each([[14, 17, true], [14, 19, false], [16, 19, true], [16, 21, false]])(
    'keeps the Trip tab after a last charge at %i:00, at %i:00: %s', (last, now, isShown) => {
      const done = root([0, 1, 2].map(() => ({ state: 'FULFILLED' })));
      done.itinerary!.stops[2]!.arrival = iso(14);
      expect(activeOf([visited(done, [session(last, { leg: 'a/3' })], now)], at(now)) !== undefined).toBe(isShown);
    });

  test('offers the earliest of the chargers that fit first', () => {
    const option = (from: number, more = {}) => ({
      swap: { stop: shownStop('a/1', 10), by: { ...by, window: hour(from) } },
      checked: { asked: [], stops: [], ...more },
    });
    const options = [option(12), option(10, { problem: { reason: 'LATE', stop: 1 } }), option(11)];
    expect(options.sort(compareOptions).map(({ swap }) => swap.by.window)).toEqual([11, 12, 10].map(hour));
  });

  test('follows an ad hoc session from its end, however early it was', () => {
    const early = visited(root([]), [session(8, { socPermille: 700 })]);
    expect(hasUsedReservation(early, at(9))).toBe(true);
    expect(checkOf(early, at(9))?.request).toMatchObject({
      started: true,
      endedAt: session(8).at,
      stops: [{ leg: 'a/1', departureSocPermille: 700 }, { leg: 'a/2' }, { leg: 'a/3' }],
    });
    const canceled = visited(root([{ state: 'CANCELED' }]), [session(8)]);
    expect(canceled.stops.map((each) => statusOf(each, at(9)))).toEqual(['completed', 'reserved', 'reserved']);
  });

  test.each<[string, Charge[], string]>([
    ['before the trip', [session(5)], ',,'],
    ['at another location', [session(9, { evse: 'br-ccc/one' })], ',,'],
    ['that is repeated', [session(9), session(9, { startedAt: session(9).at })], 's9 s9,,'],
    ['on the way back', [session(9), session(12)], 's9,s12,'],
  ])('of a round trip assigns a session %s', (_, charges, expected) => {
    expect(visited(root([]), charges).stops.map((each) => each.visit?.sessions.join(' ')).join())
      .toBe(expected);
  });

  test('keeps the stop for the way back after a charge on the way out', () => {
    const round = root([]);
    const far = { ...place, at: { latitude: -6, longitude: -35 } };
    round.itinerary!.route!.vias = [far];
    Object.assign(round.itinerary!.stops[0]!, { viasBefore: 1, at: { latitude: -7, longitude: -35 } });
    expect([8, 9].map((from) => visited(round, [session(from)]).stops[0]?.visit?.sessions))
      .toEqual([undefined, ['s9']]);
  });

  test.each([[15_400, undefined], [26_000, 'a/1']])(
    'lets the node cancel a stop after %i Wh only if that is all the planned energy', (energyWh, leg) => {
      const early = visited(root([]), [session(8, { energyWh })]);
      expect(checkOf(early, at(9))?.request.stops[0]?.leg).toBe(leg);
    });

  test('does not revive a canceled trip for a session at one of its locations', () => {
    const canceled = root([0, 1, 2].map(() => ({ state: 'CANCELED' })));
    expect(visited(canceled, [session(9, { ended: false })]).status).toBe('canceled');
  });

  test('does not take a charge near home for the last stop', () => {
    const away = { evse: 'br-ccc/one' };
    expect(visited(root([away, away]), [session(8)]).stops.some((each) => each.visit)).toBe(false);
  });

  test.each<[string, Partial<Charge>, number]>([
    ['the reported charge', { socPermille: 500 }, 500],
    ['the planned charge after less energy', { energyWh: 15_400 }, 680],
    ['what a short session added', { energyWh: 4_400 }, 220],
    ['what was added until the window ended', { energyWh: 15_400, at: iso(11) }, 470],
  ])('starts from %s', (_, more, expected) => {
    const { stops: [used] } = visited(root([]), [session(10, { authorization: undefined as never, leg: 'a/1', ...more })]);
    expect(leftWith(used!, request)).toBe(expected);
  });

  test('moves one leg at a time, and keeps the estimate of the planned energy', () => {
    const first = root([]);
    first.itinerary!.stops[1]!.price = brl(6198);
    const shown = journey(first);
    const to = { evse: 'br-bbb/one', window: hour(13), energyWh: 29_000 };
    const changes = [{ leg: 'a/2', action: 'MOVE' as const, fee: brl(0), to }];
    const [change, ...others] = changesOf(shown, { asked: shown.stops, stops: [], changes }, at(9));
    expect(others).toEqual([]);
    expect(moveOf(change!, to, { name: '', address: '' })).toMatchObject({
      trip: 'a', leg: 2, legs: [to], itinerary: { stops: [{ price: brl(6198), replaces: 'a/2' }] },
    });
  });

  test.each<[string, Partial<Stop>, string, string[]]>([
    ['another charger', {}, by.evse, ['br-bbb/one']],
    ['a later time', {}, 'br-bbb/one', [by.evse]],
    ['another charger after a fault', { state: 'BROKEN', alternatives: [] }, 'br-aaa/x', [by.evse]],
  ])('to %s leaves chargers to change to', (_, more, evse, expected) => {
    const first = root([more]);
    Object.assign(first.itinerary!.stops[0]!, { others: [by], price: brl(6198) });
    const to = { evse, window: hour(13), energyWh: 20_000 };
    const change = { leg: 'a/1', stop: journey(first).stops[0]!, planned: {} } as Change;
    const { itinerary } = moveOf(change, to, { name: '', address: '' });
    const moved = trip('b', [stop('b/1', 13, { evse })], { itinerary, within: itinerary.within });
    expect(replacementsOf(journey(first, moved).stops[0]!, at(12)).map((each) => each.evse))
      .toEqual(expected);
  });

  test('cancels what the ledger cannot replace', () => {
    const shown = journey(root([]));
    const { target, releases } = replacing(shown.stops.slice(0, 2), shown.stops);
    expect([target, releases]).toEqual([{ trip: 'a', leg: 1 }, ['a/2']]);
    expect(replacing(shown.stops, shown.stops)).toEqual({ target: { trip: 'a' }, releases: [] });

    // A reservation that can still cost a fee stays visible.
    const moved = trip('b', [stop('b/1', 11), stop('b/2', 13)], {
      within: { trip: 'a', leg: 1 },
      itinerary: { releases, stops: ['a/1', 'a/2'].map((replaces) => ({ name: '', address: '', replaces })) },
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
      legsOf(plan, { ...request, batteryWh }, allowance)[0]?.energyWh;
    expect([limit(50_000, 'margin'), limit(50_000, 'battery'), limit(15_000, 'margin')])
      .toEqual([23_000, 55_000, 17_000]);
  });

  test('gets the price and arrival of another charger, and can switch back', () => {
    const changed = swapped(plan, 0, 0);
    expect(changed).toMatchObject({ arrival: iso(14), stops: [{ evse: other.evse }] });
    expect(totalsOf(changed)).toEqual([brl(2500)]);
    expect(swapped(changed, 0, 0)).toEqual(plan);
  });

  const euros = { amount: 900, currency: 'EUR' };
  const free = { ...first, evse: 'br-ccc/free', keeps: 'NONE', window: hour(12), price: euros };
  const mixed = { ...plan, stops: [first, free, { ...first, window: hour(14) }] };
  const tripFor = (from: Plan) => {
    const legs = legsOf(from, request, 'margin');
    const itinerary = itineraryOf(from, places, request, legs, at(7), () => ({ name: '', address: '' }));
    return trip('a', legs.map((leg, i) => stop(`a/${i + 1}`, 0, leg)), { itinerary });
  };

  test('has one total for each currency', () => {
    expect(totalsOf(mixed)).toEqual([brl(6000), euros]);
  });

  test('keeps an unreserved stop in its place, and has it checked', () => {
    const shown = visited(tripFor(mixed), []);
    expect(shown.trip.legs).toHaveLength(2);
    expect(shown.stops.map((each) => statusOf(each, at(9)))).toEqual(['reserved', 'unreserved', 'reserved']);
    expect(checkOf(shown, at(9))?.request.stops.map((each) => each.leg ?? each.unreserved))
      .toEqual(['a/1', true, 'a/2']);
    expect([11, 14].map((now) => nextStop(shown.stops, at(now))?.evse)).toEqual([free.evse, first.evse]);
  });

  test('without any reservation is a trip until she has charged, canceled or planned again', () => {
    const local = tripFor({ ...plan, stops: [free] });
    const dropped = { ...local, notes: { 'a/unreserved-1': { isDropped: true } } };
    const next = trip('b', [], { itinerary: { stops: [], ends: 'a' } });
    expect([
      visited(local, []), visited(local, [session(12, { evse: free.evse })]), visited(dropped, []),
      journeyOf(local, [local, next], at(9)), visited(local, [], 48),
    ].map((each) => each.status)).toEqual(['unreserved', 'completed', 'canceled', 'canceled', 'ended']);
  });

  test('is offered once if another one reads the same', () => {
    const twin = { ...plan, stops: [{ ...first, evse: 'br-bbb/three' }] };
    expect(distinct([plan, twin, swapped(plan, 0, 0)])).toHaveLength(2);
  });

  test('keeps its destination when its itinerary is too large for the node', () => {
    const itinerary = (name: string) =>
      itineraryOf(plan, places, request, [], at(7), () => ({ name, address: '' }));
    expect(itinerary('e'.repeat(3000)).stops).toMatchObject([{ departureSocPermille: 460 }]);
    expect(itinerary('é'.repeat(3000))).toMatchObject({ route: { to: place }, stops: [] });
  });
});

test('a stored draft gets the presets that it lacks, and keeps all but the weather', () => {
  expect(draftOf({ from: place })).toMatchObject({ from: place, payloadKg: null, speedMaxKmh: 130 });
  const draft = draftOf({ from: place, payloadKg: 0, speedMaxKmh: 100, temperatureC: -30 });
  expect(draft).toMatchObject({ payloadKg: 0, speedMaxKmh: 100, temperatureC: null });
});

test('a lower speed is advised if it gives a plan', () => {
  expect(noPlanText({ reason: 'OUT_OF_RANGE', speedMaxKmh: 100 }, 'en').tips).toEqual(['Drive at most 100 km/h.']);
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

import { expect, test } from 'vitest';
import type { Rows } from '../../shared/proof/state';
import { readAnyRow, type Trip } from '../src/api';
import { billClaim, disputeClaim, tripClaim } from '../src/stateClaims';
import { readBill, type WholeBill } from '../src/wholeBill';

const evse = 'br-bbb/dc-1';
const bill = { cdr: { id: 'ab/1/1' }, prices: null, leg: {} } as WholeBill;

/** A state with one charge, whose period 3 stands so. */
const state = (cdr: object, period: string): Rows => (table, key) => Promise.resolve(
  table === 'cdr' ? { evse, lines: [], ...cdr }
  : table === 'trip' ? { legs: [{ number: 1, attempt: 1, request: { evse } }] }
  : table === 'period' && key === 3 ? { state: period }
  : null,
);

test.each([
  [{ state: 'ACCEPTED', dueIn: 3 }, 'OPEN', 'ACCEPTED', undefined],
  [{ state: 'ACCEPTED', dueIn: 3 }, 'CUT_OFF', 'SETTLED', '3'],
  [{ state: 'ACCEPTED', dueIn: 3 }, 'FINAL', 'SETTLED', '3'],
  [{ state: 'ACCEPTED' }, 'CLOSED', 'ACCEPTED', undefined],
  [{ state: 'SETTLED', settledIn: 2 }, 'OPEN', 'SETTLED', '2'],
])('The row %j beside a period that is %s proves %s', async (cdr, period, proven, settledIn) => {
  const rows = state(cdr, period);
  expect(await billClaim.truth(rows, bill)).toMatchObject({ state: proven, settledIn });
  expect(await tripClaim('ab').truth(rows, { legs: [] as Trip['legs'] } as Trip))
    .toMatchObject({ legs: [{ cdr: { state: proven } }] });
});

test.each(['AWAITS_OWNER', undefined])('A reported dispute is compared with %s', async (stored) => {
  const others = state({ state: 'SETTLED' }, 'OPEN');
  const rows: Rows = (table, key) =>
    table === 'dispute' && stored ? Promise.resolve({ state: stored }) : others(table, key);
  const shown = { ...bill, cdr: { ...bill.cdr, dispute: 'CREDITED' } };

  expect(await billClaim.truth(rows, shown)).toMatchObject({ dispute: stored });
});

test('The bill of an ad hoc session is checked against the cap of its voucher', async () => {
  const cap = { amount: 1_500, currency: 'BRL' };
  const period = { from: '2026-11-23T12:00:00.000Z', until: '2026-11-23T12:30:00.000Z' };
  const line = { type: 'ENERGY', volume: 20_000, priceMicros: 2_000_000 };
  const cdr = {
    id: 'ab/1/1', evse, voucher: 'cd', cap, total: cap, period, energyWh: 20_000, lines: [line],
    price: null, transaction: null,
  };
  const node = {
    cdr: () => Promise.resolve(cdr),
    cdrRow: () => Promise.resolve({ idlePermille: null }),
    pinnedTariff: () => Promise.resolve({ elements: [{ components: [{ ...line, stepSize: 1 }] }] }),
    trip: () => Promise.reject(new Error('An ad hoc session has no trip.')),
  } as unknown as Parameters<typeof readBill>[0];
  const signed = { amount: 1_000, currency: 'BRL' };
  const rows: Rows = (table) => Promise.resolve(
    table === 'cdr' ? { evse, lines: [], voucher: 'cd', period }
    : table === 'report' ? { report: { voucher: { voucher: { cap: signed } } } }
    : null,
  );

  const shown = await readBill(node, cdr.id);

  expect(shown.check).toMatchObject({ verdict: 'same', sum: 4_000, owed: 1_500 });
  expect(billClaim.said(shown)).toMatchObject({ voucher: 'cd', priceCap: cap });
  expect(await billClaim.truth(rows, shown)).toMatchObject({ voucher: 'cd', priceCap: signed });
});

test('The OCPI tariff and the time of charging are compared with the state', async () => {
  const prices = [{ type: 'TIME', priceMicros: 9_000_000, stepSize: 1 }];
  const price = (volume: number) => ({ lines: [{ type: 'TIME', volume }] });
  const others = state({}, 'OPEN');
  const rows: Rows = (table, key) =>
    table === 'ocpi-tariff-content' ? Promise.resolve({ elements: [{ components: prices }] })
    : table === 'cdr-price' ? Promise.resolve(price(1000))
    : others(table, key);
  const shown = { ...bill, prices, cdr: { ...bill.cdr, price: price(2000) } } as WholeBill;

  expect(billClaim.said(shown)).toMatchObject({ prices, chargingMs: 2000 });
  expect(await billClaim.truth(rows, shown)).toMatchObject({ prices, chargingMs: 1000 });
});

test.each(['ab/1/1', 'ab/1'])('The expired %s is neither verified nor refuted', async (id) => {
  const expired: Rows = () => Promise.resolve(null);
  const shown = { dispute: null, until: null };

  expect(await disputeClaim(id).truth(state({}, 'OPEN'), shown)).toEqual({});
  expect(await disputeClaim(id).truth(expired, shown)).toBeNull();
  expect(await billClaim.truth(expired, bill)).toBeNull();
  expect(await tripClaim('ab').truth(expired, {} as Trip)).toBeNull();
});

test('An archived row is shown like one in the state', () => {
  const row = { state: 'CREDITED' };
  expect(readAnyRow({ row: null, archived: { row } }, '')).toEqual(row);
  expect(readAnyRow({ row: null }, '')).toBeNull();
});

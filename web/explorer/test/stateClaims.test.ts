import { expect, test } from 'vitest';
import type { Rows } from '../../shared/proof/state';
import type { Trip } from '../src/api';
import { billClaim, tripClaim } from '../src/stateClaims';
import type { WholeBill } from '../src/wholeBill';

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
  expect(await tripClaim('ab').truth(rows, {} as Trip))
    .toMatchObject({ legs: [{ cdr: { state: proven } }] });
});

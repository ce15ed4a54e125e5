import { expect, test } from 'vitest';
import { ApiError } from '../src/api';
import { search, type Node } from '../src/search';

const trip = `407dad${'1'.repeat(58)}`;
const other = `407dad${'2'.repeat(58)}`;
const digest = `beef00${'3'.repeat(58)}`;
const adHoc = '4'.repeat(64);

const page = (items: object[], next: string | null = null) =>
  Promise.resolve({ items, next, treeSize: 9 });
const only = (known: Record<string, object>) => (id: string) =>
  known[id] ? Promise.resolve(known[id]) : Promise.reject(new ApiError('refused', 'no', 404));

/** A ledger with few things on it; blocks come in two pages. */
const ledger = {
  block: only({ 12: { height: 12 } }),
  settlement: only({ 12: { period: '12' } }),
  trip: only({ [trip]: {} }),
  transaction: only({ [trip]: {}, [other]: {} }),
  cdr: only({ [`${trip}/1/1`]: {}, [`${adHoc}/1/1`]: {}, [`${adHoc}/1/2`]: {} }),
  trips: () => page([{ id: trip }]),
  transactions: () => page([{ id: other }, { id: trip }]),
  blocks: ({ before }: { before: string | null }) =>
    before === null
      ? page([{ height: 9, digest: 'a'.repeat(64) }], 'x')
      : page([{ height: 8, digest }]),
  companies: () => page([{ id: 'br-mar', name: 'Maré Elétrica' }, { id: 'br-new', name: '' }]),
  locations: () =>
    page([{
      id: 'br-mar/rio', name: 'Praça do Rio Real', city: 'Estância',
      evses: [{ id: 'br-mar/plug-7' }],
    }]),
} as unknown as Node;

const hrefs = async (text: string) => (await search(text, ledger)).map((hit) => hit.href);

test('A name is found without its accents, a charging point by its site', async () => {
  expect(await hrefs('MARE el')).toEqual(['#/companies/br-mar']);
  expect(await hrefs(' estancia ')).toEqual(['#/sites/br-mar%2Frio']);
  expect(await hrefs('br-mar/plug-7')).toEqual(['#/sites/br-mar%2Frio']);
  expect(await search('br-new', ledger)).toEqual([
    { kind: 'search.company', title: 'br-new', href: '#/companies/br-new' },
  ]);
});

test('A number may be a block and a settlement period', async () => {
  expect(await hrefs('12')).toEqual(['#/blocks/12', '#/settlements/12']);
  expect(await hrefs('block 1,2')).toEqual(['#/blocks/12', '#/settlements/12']);
  expect(await hrefs('13')).toEqual([]);
});

test('An id leads to its trip, else to its transaction, else to the block it digests', async () => {
  expect(await hrefs(trip.toUpperCase())).toEqual([`#/trips/${trip}`]);
  expect(await hrefs(`${trip}/2/1`)).toEqual([`#/trips/${trip}`]);
  expect(await hrefs(other)).toEqual([`#/transactions/${other}`]);
  expect(await hrefs(digest)).toEqual(['#/blocks/8']);
});

test('The id of an ad hoc CDR leads to that CDR, with or without its attempt', async () => {
  expect(await hrefs(`${adHoc}/1/2`)).toEqual([`#/bills/${adHoc}%2F1%2F2`]);
  expect(await hrefs(adHoc)).toEqual([`#/bills/${adHoc}%2F1%2F1`]);
  expect(await hrefs(`${adHoc}/1/3`)).toEqual([]);
});

test('The start of an id, as sentences have it, is enough among the newest', async () => {
  expect(await hrefs('stop 2 of trip 407dad')).toEqual([
    `#/trips/${trip}`, `#/transactions/${other}`,
  ]);
  expect(await hrefs('407da')).toEqual([]);
});

test('Nothing asked finds nothing, and a node that fails is no empty answer', async () => {
  expect(await hrefs('  ')).toEqual([]);
  const away = { ...ledger, block: () => Promise.reject(new ApiError('unreachable', 'away')) };
  await expect(search('12', away)).rejects.toThrow('away');
});

test('A date leads to its first block and settlement, and a reference to its payment', async () => {
  const times = ['22T23:59', '23T00:00', '23T10:00', '25T08:00'].map((each) => `2026-11-${each}Z`);
  const period = { period: '2', from: times[0], until: times[2], payments: [{ number: 1 }] };
  const node = {
    network: () => Promise.resolve({ id: '1a2b3c4d5e', height: times.length }),
    block: (height: string) => Promise.resolve({ time: times[Number(height) - 1] }),
    settlement: only({ 2: period }),
    settlements: () => page([period]),
  } as unknown as Node;
  const found = async (text: string) => (await search(text, node)).map((hit) => hit.href);

  expect(await found('23/11/2026')).toEqual(['#/blocks/2', '#/settlements/2']);
  expect(await found('2026-11-24')).toEqual([]);
  expect(await found('Pix TOMADA-1A2B3C4D-2-1')).toEqual(['#/settlements/2']);
  expect(await found('TOMADA-1a2b3c4d-2-7')).toEqual([]);
  expect(await found('TOMADA-ffffffff-2-1')).toEqual([]);
});

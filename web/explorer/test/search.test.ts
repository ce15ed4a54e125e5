import { expect, test } from 'vitest';
import { ApiError } from '../src/api';
import { short, span, time, type Language } from '../../shared/format';
import { search as searchIn, type Node } from '../src/search';
import { readDays } from '../src/searchDates';

const search = (text: string, node: Node, language: Language = 'en') =>
  searchIn(text, node, { language, zone: 'UTC' }, 2026);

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
  cdrs: () => page([{ id: `${trip}/1/1`, voucher: null }, { id: `${adHoc}/1/1`, voucher: 'b0ffaf'.padEnd(64, '6') }]),
  settlements: () => page([]),
  network: () => Promise.resolve({ id: 'c0ffee'.padEnd(64, '5'), height: 0 }),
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
      evses: [{ id: 'br-mar/plug-7', label: 'Messias 1' }],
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
  expect(await hrefs('Block 12')).toEqual(['#/blocks/12']);
  expect(await hrefs('Liquidação 12')).toEqual(['#/settlements/12']);
  expect(await hrefs('13')).toEqual([]);
});

test.each(['1,2', '1.2', 'Rua Sete 12', '12/1/2027', '12/1'])('%s is not block 12', async (text) => {
  expect(await hrefs(text)).toEqual([]);
});

test('An id is found as the pages print it, and a CDR’s id opens the CDR', async () => {
  const cdr = [`#/bills/${trip}%2F1%2F1`];
  expect(await hrefs(`${trip}/1/1`)).toEqual(cdr);
  expect(await hrefs('session 407dad/1/1.')).toEqual(cdr);
  expect(await hrefs('session 407dad/2/1')).toEqual([`#/trips/${trip}`]);
  expect(await hrefs(short(trip))).toEqual([`#/trips/${trip}`]);
  expect(await hrefs('b0ffaf66…')).toEqual([`#/bills/${adHoc}%2F1%2F1`]);
  expect(await hrefs('c0ffee'.padEnd(64, '5'))).toEqual(['#/genesis']);
  expect(await hrefs('Messias 1')).toEqual(['#/sites/br-mar%2Frio']);
  expect(await hrefs('beef00...')).toEqual(['#/blocks/8']);
  expect(await hrefs(short(adHoc))).toEqual([`#/bills/${adHoc}%2F1%2F1`]);
});

test('Every printed date is read as that date, in the zone in which it was printed', () => {
  for (let i = 0; i < 366; i++) {
    const at = new Date(Date.UTC(2028, 0, 1, 15) + i * (86_400_000 - 61_000));
    const iso = at.toISOString();
    for (const language of ['en', 'pt-BR'] as const) {
      for (const zone of ['UTC', undefined]) {
        const read = (text: string) => readDays(text.toLowerCase(), { language, zone }, 2028) ?? [];
        const minuteMs = at.getTime() - at.getUTCSeconds() * 1000;
        const later = new Date(at.getTime() + 3_600_000).toISOString();
        expect(read(iso)).toMatchObject([{ fromMs: at.getTime() }]);
        expect(read(time(iso, 'full', language, zone))).toMatchObject([{ fromMs: at.getTime() }]);
        expect(read(time(iso, 'minute', language, zone))).toMatchObject([{ fromMs: minuteMs }]);
        expect(read(span(iso, later, language, zone))).toMatchObject([{ fromMs: minuteMs }]);
        const printed = time(iso, 'day', language, zone);
        const dayOf = (ms: number) => time(new Date(ms).toISOString(), 'day', language, zone);
        const [{ fromMs, untilMs } = { fromMs: 0, untilMs: 0 }] = read(printed);
        expect([fromMs - 1, fromMs, untilMs - 1, untilMs].map((ms) => dayOf(ms) === printed))
          .toEqual([false, true, true, false]);
      }
    }
  }
});

test('A date with two meanings has both in English, and an impossible one has none', () => {
  const starts = (text: string, language: Language) => readDays(text, { language, zone: 'UTC' }, 2026)
    ?.map(({ fromMs }) => new Date(fromMs).toISOString().slice(0, 10));
  expect(starts('5/1/2027', 'en')).toEqual(['2027-01-05', '2027-05-01']);
  expect(starts('5/1/2027', 'pt-BR')).toEqual(['2027-01-05']);
  expect(starts('11/23/2026', 'en')).toEqual(['2026-11-23']);
  expect(starts('31/02/2027', 'pt-BR')).toEqual([]);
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
    companies: () => page([]),
    locations: () => page([]),
  } as unknown as Node;
  const found = async (text: string) => (await search(text, node)).map((hit) => hit.href);

  expect(await found('23/11/2026')).toEqual(['#/blocks/2', '#/settlements/2']);
  expect(await search('23 Nov, 09:00', node)).toMatchObject([
    { href: '#/blocks/3', date: '23 Nov 2026, 09:00:00 UTC' }, { href: '#/settlements/2' },
  ]);
  expect(await found('2026-11-24')).toEqual([]);
  expect(await found('Pix TOMADA-1A2B3C4D-2-1')).toEqual(['#/settlements/2']);
  expect(await found('TOMADA-1a2b3c4d-2-7')).toEqual([]);
  expect(await found('TOMADA-ffffffff-2-1')).toEqual([]);
});

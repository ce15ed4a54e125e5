import { expect, test } from 'vitest';
import { statusName } from '../../shared/station';
import type { Location } from '../src/api';
import { byName, endsOf, lastEnd, plugsOf, sitesNow, type Wish } from '../src/sites';

const nowMs = Date.parse('2026-11-23T14:00:00Z');
const later = '2026-11-23T14:05:00Z';
const all: Wish = { text: '', company: '', plug: '', kw: 0, free: false };

const evse = (status: string, maxPowerW = 120_000, until: string | null = later) => ({
  id: `br-abc/${status}`, status, statusSource: 'STATION', statusValidUntil: until,
  label: null, keeps: 'LOCKED', hidden: false,
  connectors: [{ standard: maxPowerW > 50_000 ? 'CCS' : 'T2', maxPowerW, tariff: '' }],
});

const site = (name: string, evses: Location['evses'], company = 'br-abc'): Location => ({
  id: `${company}/${name}`, company, name, city: 'Maceió', address: null, timeZone: null, evses,
  coordinates: { latitude: '-9.6', longitude: '-35.7' },
});

test('A site shows the best of its charging points, and until when', () => {
  const [now] = sitesNow(
    [site('A', [
      evse('OUTOFORDER'), evse('AVAILABLE'),
      evse('AVAILABLE', 22_000, '2026-11-23T14:09:00Z'), evse('CHARGING'),
    ])],
    all, nowMs,
  );
  expect(now).toMatchObject({
    state: 'AVAILABLE', free: 2, points: 4, until: '2026-11-23T14:09:00Z', why: 'fresh.STATION', plugs: ['CCS', 'T2'],
    powerW: 120_000, at: { latitude: -9.6, longitude: -35.7 },
  });
});

test('What is too old to be true is not known', () => {
  const old = [site('A', [evse('AVAILABLE', 1, '2026-11-23T13:59:59Z')])];
  expect(sitesNow(old, all, nowMs)[0]).toMatchObject({
    state: 'UNKNOWN', why: 'fresh.EXPIRED', until: null, free: 0,
  });
  expect(sitesNow(old, { ...all, free: true }, nowMs)).toEqual([]);
});

test('A wish is one plug that has all of it, not a site that has it in parts', () => {
  const sites = [site('A', [evse('AVAILABLE', 22_000), evse('CHARGING', 150_000)])];
  expect(sitesNow(sites, { ...all, kw: 100 }, nowMs)[0]).toMatchObject({
    state: 'CHARGING', points: 1, free: 0, plugs: ['CCS'],
  });
  expect(sitesNow(sites, { ...all, kw: 100, free: true }, nowMs)).toEqual([]);
  expect(sitesNow(sites, { ...all, plug: 'T2', free: true }, nowMs)).toHaveLength(1);
  expect(sitesNow(sites, { ...all, plug: 'T2', kw: 100 }, nowMs)).toEqual([]);
});

test('Places are found by any part of their name, city or address, without accents', () => {
  const sites = [site('Águas', [evse('AVAILABLE')]), site('Rio', [evse('AVAILABLE')], 'br-xyz')];
  const found = (wish: Partial<Wish>) =>
    sitesNow(sites, { ...all, ...wish }, nowMs).map(({ name }) => name);
  expect(found({ text: ' agua' })).toEqual(['Águas']);
  expect(found({ text: 'maceio' })).toEqual(['Águas', 'Rio']);
  expect(found({ company: 'br-xyz' })).toEqual(['Rio']);
});

test('Sites stand by name as the language has it, plugs by how many there are', () => {
  const sites = ['Zé', 'Ão', 'Ana'].map((name) => site(name, [evse('AVAILABLE')]));
  expect(byName(sites, 'pt-BR').map(({ name }) => name)).toEqual(['Ana', 'Ão', 'Zé']);
  expect(plugsOf([...sites, site('B', [evse('AVAILABLE', 1)])])).toEqual(['CCS', 'T2']);
});

test('A site whose place cannot be read is in the list and not on the map', () => {
  const lost = { ...site('A', [evse('AVAILABLE')]), coordinates: null };
  expect(sitesNow([lost], all, nowMs)[0]?.at).toBeNull();
});

test('Between two ends nothing changes by itself', () => {
  const sites = [
    site('A', [evse('AVAILABLE', 1, '2026-11-23T14:02:00Z'), evse('RESERVED', 1, null)]),
    site('B', [evse('AVAILABLE', 1, '2026-11-23T14:01:00Z')]),
  ];
  const ends = endsOf(sites);
  expect(ends).toEqual([nowMs + 60_000, nowMs + 120_000]);
  expect([0, 59_999, 60_000, 119_999, 120_000].map((ms) => lastEnd(ends, nowMs + ms) - nowMs))
    .toEqual([-nowMs, -nowMs, 60_000, 60_000, 120_000]);
  const states = (ledgerMs: number) => sitesNow(sites, all, ledgerMs).map(({ state }) => state);
  expect(states(lastEnd(ends, nowMs + 90_000))).toEqual(states(nowMs + 90_000));
});

test('A location that is out of service is not shown as out of order', () => {
  const states = sitesNow(
    [site('A', [evse('INOPERATIVE')]), site('B', [evse('OUTOFORDER')])], all, nowMs);
  expect(states.map(({ state }) => statusName(state, 'en')))
    .toEqual(['Out of service', 'Out of order']);
  expect(states.map(({ state }) => statusName(state, 'pt-BR')))
    .toEqual(['Fora de serviço', 'Com defeito']);
});

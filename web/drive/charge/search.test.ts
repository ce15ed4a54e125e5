import { expect, test } from 'vitest';
import type { Location } from '../node';
import { findEvses, findLocations, noFilters, summarize, type Filters } from './search';

const slow = { number: 1, standard: 'IEC_62196_T2', maxPowerW: 22_000, tariff: 'cheap' };
const fast = { number: 2, standard: 'IEC_62196_T2_COMBO', maxPowerW: 150_000, tariff: 'dear' };
const at = { latitude: 0, longitude: 0 };
const uuid = 'br-aaa/01932bcb-453b-7000-93b7-e9664c9b5df5';
const locations: Location[] = [
  {
    id: 'br-aaa/penha', name: 'Eletroposto Penha', address: 'R. Lourdes, São Paulo', city: 'São Paulo', at,
    evses: [{ id: uuid, label: '7190*1', connectors: [slow, fast] }],
  },
  {
    id: 'br-bbb/praia', name: 'Posto da Praia', address: 'AL-101, Maceió', city: 'Maceió', at,
    evses: [{ id: 'br-bbb/praia-1', connectors: [{ ...slow, tariff: 'hourly' }] }],
  },
];
const prices = new Map([
  ['cheap', { currency: 'BRL', low: 1e6, high: 1e6, hasFees: false }],
  ['dear', { currency: 'BRL', low: 1e6, high: 3e6, hasFees: false }],
  ['hourly', { currency: 'BRL', low: 0, high: 0, hasFees: true }],
]);

const find = (text: string, filters: Partial<Filters> = {}) =>
  findLocations(locations, text, { ...noFilters, ...filters }, prices).map((each) => each.location.id);

test('a search ignores accents and word order, and finds printed numbers', () => {
  expect(find('maceio POSTO')).toEqual(['br-bbb/praia']);
  expect(find('7190')).toEqual(['br-aaa/penha']);
});

test('one connector must pass all filters', () => {
  expect(find('', { powerMinW: 100_000 })).toEqual(['br-aaa/penha']);
  expect(find('', { powerMinW: 100_000, standard: 'IEC_62196_T2' })).toEqual([]);
  expect(find('', { powerMinW: 100_000, priceMax: 'BRL 2000000' })).toEqual([]);
});

test('a tariff by the hour does not pass as a cheap price per kWh', () => {
  expect(find('', { priceMax: 'BRL 2000000' })).toEqual(['br-aaa/penha']);
});

test('a location with an unknown status is never reported as busy', () => {
  expect(summarize(['CHARGING', 'UNKNOWN']).status).toBe('UNKNOWN');
  expect(summarize(['CHARGING', 'OUTOFORDER']).status).toBe('CHARGING');
  expect(summarize(['UNKNOWN', 'AVAILABLE'])).toEqual({ status: 'AVAILABLE', available: 1, total: 2 });
});

test.each([
  ['7190*1', uuid],
  ['7190 1', uuid],
  ['BR*EZV*E7190*1', uuid],
  ['br-bbb/praia-1', 'br-bbb/praia-1'],
  ['BR*BBB*EPRAIA1', 'br-bbb/praia-1'],
  ['https://baoba.example/drive#/charge/br-bbb%2Fpraia-1', 'br-bbb/praia-1'],
  ['https://baoba.example/drive#/charge/br-bbb/praia-1', 'br-bbb/praia-1'],
  ['https://other.example/start?evse=7190*1', uuid],
])('the code %s names one charger', (code, id) => {
  expect(findEvses(locations, code).map((each) => [each.evse.id, each.isExact])).toEqual([[id, true]]);
});

test.each(['', '***', 'https://a.example/#/charge/%E0', 'WIFI:S:x;;'])('"%s" names none', (code) => {
  expect(findEvses(locations, code)).toEqual([]);
});

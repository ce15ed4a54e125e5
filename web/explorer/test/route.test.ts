import { expect, test } from 'vitest';
import { link, parseAddress } from '../../shared/router';
import { linkToStations, routeOf } from '../src/route';

const parseRoute = (hash: string) => routeOf(parseAddress(hash));

test('Every view has an address that leads back to it', () => {
  expect(parseRoute('')).toEqual({ view: 'overview' });
  expect(parseRoute('#/')).toEqual({ view: 'overview' });
  expect(parseRoute(link(['blocks', 12]))).toEqual({ view: 'block', height: '12' });
  expect(parseRoute(link(['trips', 'ab']))).toEqual({ view: 'trip', id: 'ab' });
  expect(parseRoute(link(['settlements', '2026-11/a b']))).toEqual({
    view: 'settlement',
    period: '2026-11/a b',
  });
  expect(parseRoute(link(['companies', 'br-abc']))).toEqual({ view: 'companies', id: 'br-abc' });
  expect(parseRoute(link(['sites', 'br-abc/rio']))).toEqual({ view: 'site', id: 'br-abc/rio' });
  expect(parseRoute(link(['bills', 'ab/2/1']))).toEqual({ view: 'bill', id: 'ab/2/1' });
  expect(parseRoute(link(['search'], { q: 'São Paulo' }))).toEqual({
    view: 'search',
    text: 'São Paulo',
  });
  expect(parseRoute(link(['governance']))).toEqual({ view: 'governance' });
  expect(parseRoute(link(['waiting']))).toEqual({ view: 'waiting' });
  expect(parseRoute(link(['evidence']))).toEqual({ view: 'evidences' });
  expect(parseRoute(link(['evidence', 'br-abc.2.10.0']))).toEqual({
    view: 'evidence',
    id: 'br-abc.2.10.0',
  });
  expect(
    parseRoute(link(['transactions'], { kind: 'AnswerLeg', outcome: '', company: 'br-abc' })),
  ).toEqual({ view: 'transactions', kind: 'AnswerLeg', outcome: '', company: 'br-abc' });
});

test('An address that leads nowhere says so', () => {
  for (const hash of ['#/nothing', '#/blocks/1/2', '#/%E0%A4%A']) {
    expect(parseRoute(hash).view).toBe('unknown');
  }
});

test('A map is shared with what was looked for', () => {
  const wish = { text: 'são', company: 'br-abc', plug: 'CHADEMO', kw: 50, free: true };
  expect(parseRoute(linkToStations(wish))).toEqual({ view: 'stations', wish });
  const all = { text: '', company: '', plug: '', kw: 0, free: false };
  expect(linkToStations(all)).toBe('#/stations');
  expect(parseRoute('#/stations?kw=-5&free=perhaps')).toEqual({ view: 'stations', wish: all });
});

test('The lists of CDRs, disputes and prices, and the ledger have addresses', () => {
  for (const view of ['bills', 'disputes', 'prices', 'ledger']) {
    expect(parseRoute(link([view]))).toEqual({ view });
  }
});

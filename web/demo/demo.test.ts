import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Entry } from '../explorer/src/api';
import type { FeedItem } from '../explorer/src/blockFeed';
import { fold, isNews } from './chain';
import { t } from './checks.texts';
import { measuredOf } from './measured';

const entryOf = (kind: string, code: string, ...effects: string[]) => ({
  effects: [],
  transaction: { kind, outcome: { code }, effects: effects.map((each) => ({ kind: each })) },
}) as unknown as Entry;

test.each([
  [entryOf('ReportMeter', 'APPLIED'), false],
  [entryOf('SetRules', 'APPLIED', 'RulesChanged'), false],
  [entryOf('ProposeTrip', 'APPLIED', 'TripHeld'), false],
  [entryOf('ProposeTrip', 'WINDOW_TAKEN'), true],
  [entryOf('AnswerLeg', 'APPLIED', 'TripConfirmed'), true],
  [entryOf('EndSession', 'APPLIED', 'CdrIssued'), true],
])('entry %# is routine or news', (entry, expected) => {
  expect(isNews(entry)).toBe(expected);
});

test('the links cover every block once, and only routine blocks share one', () => {
  const blocks = 8;
  for (let withNews = 0; withNews < 2 ** blocks; withNews++) {
    const items = Array.from({ length: blocks }, (_, i) => ({
      block: { height: blocks - i }, headline: withNews & (1 << i) ? {} : null,
    }) as FeedItem);
    const letters = items.map(({ headline }) => (headline ? 'N' : 'r')).join('');

    const runs = fold(items).map(({ newest, oldest }) =>
      letters.slice(blocks - newest.block.height, blocks - oldest.block.height + 1));

    expect(runs).toEqual(letters.match(/N|r+/g));
  }
});

test('the page has a text for each check of the demo, and for no other', () => {
  const folder = join(import.meta.dirname, '../../src/Tools/Demo/Scenario');
  const source = readdirSync(folder).map((name) => readFileSync(join(folder, name), 'utf8')).join();
  const created = /(?:Exactly|Target|Compare|RestartAsync)\(\s*(?:[\w.]+, )?"([a-z0-9-]+)"/g;
  const onlyInTheTable = ['consensus-p95', 'total-time'];

  const ids = new Set(Array.from(source.matchAll(created), ([, id = '']) => id));

  for (const prefix of ['check.', 'measured.']) {
    expect(Object.keys(t.table).filter((key) => key.startsWith(prefix)).sort()).toEqual(
      [...ids].filter((id) => !onlyInTheTable.includes(id)).map((id) => prefix + id).sort());
  }
});

test.each([
  ['leg-replaced', 'ms', { n: 1234.4, amount: 836 }, 'Substituído em 1.234 ms, com multa de R$ 8,36'],
  ['ocpi-trip-cdr', 'cents', { n: 6286, of: 6287 }, 'R$ 62,86 no backend e R$ 62,87 na blockchain'],
  ['sessions', 'sessions', { n: 2, of: 3, wh: 87_100 }, '2 de 3 recargas, com 87,1 kWh no total'],
])('the measurements of %s are in the reader’s format', (id, unit, values, expected) => {
  const text = measuredOf({ id, unit, values, passed: true, page: [] }, 'pt-BR');

  expect(text.replaceAll('\u00a0', ' ')).toBe(expected);
});

import { describe, expect, test } from 'vitest';
import { linesOf, readLine, readLines } from '../src/hours';
import { fieldsOf, readPrice, typed, withPrices, type Listed } from '../src/prices';
import { changesOf, duration } from '../../shared/rules';

describe('prices', () => {
  const list: Listed = {
    kind: 'PutOcpiTariff',
    body: {
      id: 'br-aaa/dc',
      tariff: {
        currency: 'BRL',
        taxIncluded: 'YES',
        timeZones: '2026a',
        elements: [
          {
            components: [{ type: 'ENERGY', priceMicros: 1_200_000, stepSize: 1 }],
            restrictions: { startTime: '22:00', days: [] },
          },
          {
            components: [
              { type: 'ENERGY', priceMicros: 2_090_000, stepSize: 1 },
              { type: 'FLAT', priceMicros: 1_000_000, stepSize: 1 },
            ],
          },
        ],
      },
    },
  };

  test('are read exactly as people type them, or not at all', () => {
    expect(readPrice('2.09')).toBe(2_090_000);
    expect(readPrice(' 2,09 ')).toBe(2_090_000);
    expect(readPrice('0.000001')).toBe(1);
    expect(readPrice('7')).toBe(7_000_000);
    for (const wrong of ['', '-1', '1.234,5', '1e3', '2.', '0.0000001', 'R$ 2']) {
      expect(readPrice(wrong), wrong).toBeNull();
    }
    for (const micros of [0, 1, 90_000, 2_090_000, 123_456_789]) {
      expect(readPrice(typed(micros, 'en'))).toBe(micros);
      expect(readPrice(typed(micros, 'pt-BR'))).toBe(micros);
    }
    expect(typed(2_090_000, 'pt-BR')).toBe('2,09');
  });

  test('change alone; conditions and steps stay', () => {
    const next = withPrices(list, [1_300_000, 2_290_000, 0]);
    expect(fieldsOf(next.body).map((each) => each.priceMicros)).toEqual([1_300_000, 2_290_000, 0]);
    expect(withPrices(next, [1_200_000, 2_090_000, 1_000_000])).toEqual(list);
  });
});

describe('hours', () => {
  const week = ['08:00-12:00, 14:00-20:00', '', '', '', '', '10:00-24:00', ''];

  test('come back as they were typed', () => {
    const hours = readLines(week, undefined);
    expect(hours).not.toBeNull();
    expect(linesOf(hours ?? undefined)).toEqual(week);
    expect(hours?.week[0]).toEqual({ day: 'MONDAY', fromMinute: 480, untilMinute: 720 });
  });

  test('of day and night are no hours, and exceptions stay', () => {
    const always = Array<string>(7).fill('00:00-24:00');
    expect(linesOf(undefined)).toEqual(always);
    expect(readLines(always, undefined)).toBeUndefined();
    const closed = [{ from: 'a', until: 'b' }];
    expect(readLines(always, { week: [], opened: [], closed })?.closed).toEqual(closed);
  });

  test('that are none are refused', () => {
    for (const wrong of ['8', '08:00', '12:00-08:00', '08:00-24:01', '08:60-09:00', 'x']) {
      expect(readLine('MONDAY', wrong), wrong).toBeNull();
      expect(readLines([wrong], undefined)).toBeNull();
    }
  });
});

describe('rules', () => {
  test('that would change are said in words', () => {
    expect(duration(259_200_000, 'en')).toBe('3 days');
    expect(duration(5_400_000, 'pt-BR')).toBe('90 minutos');
    expect(changesOf(
      { version: 1, leadMs: 900_000, idleCapPermille: 1_000 },
      { version: 2, leadMs: 900_000, idleCapPermille: 500, newOne: 3 },
      'en',
    )).toEqual([
      {
        name: 'idleCapPermille', label: 'Most that a car costs that stays too long',
        from: '100%', to: '50%',
      },
      { name: 'newOne', label: 'newOne', from: null, to: '3' },
    ]);
  });
});

import { describe, expect, test } from 'vitest';
import { duration, isMute, standingOf } from '../src/standing';

const members = (here: number, away: number) => [
  ...Array.from({ length: here }, () => ({ here: true, blocks: 100, voted: 100 })),
  ...Array.from({ length: away }, () => ({ here: false, blocks: 100, voted: 60 })),
];

describe('What a network withstands now', () => {
  test.each([
    [3, 0, 2, 'standing.all', 'good'],
    [2, 1, 2, 'standing.just', 'wait'],
    [1, 2, 2, 'standing.stopped', 'bad'],
    [10, 0, 7, 'standing.all', 'good'],
    [9, 1, 7, 'standing.some', 'good'],
    [8, 2, 7, 'standing.some', 'good'],
    [2, 0, 2, 'standing.just', 'wait'],
    [1, 0, 1, 'standing.alone', 'wait'],
  ])('%i here, %i away, %i needed: %s', (here, away, q, text, tone) => {
    expect(standingOf(members(here, away), q)).toMatchObject({ text, tone });
  });

  test('counts nobody who is connected and never votes', () => {
    const mute = { here: true, blocks: 50, voted: 0 };
    expect(isMute(mute)).toBe(true);
    expect(isMute({ ...mute, blocks: 3 })).toBe(false);
    expect(standingOf([...members(2, 0), mute], 2)).toMatchObject({
      text: 'standing.just', values: { here: 2, spare: 0 },
    });
  });
});

describe('How long decisions take', () => {
  test('is said as people say it', () => {
    expect([25, 2_000, 2_500].map((ms) => duration(ms, 'pt-BR'))).toEqual(['25 ms', '2 s', '2,5 s']);
  });
});

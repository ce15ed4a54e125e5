import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import demo from '../../../src/Core/Routing/DemoData/sites.json';
import { landOf } from './land';
import { spotOf } from './mercator';

const file = readFileSync(join(import.meta.dirname, 'land.json'), 'utf8');
const land = landOf(JSON.parse(file) as Parameters<typeof landOf>[0]);

/** Even-odd over all rings, as the canvas fills them. */
function isLand(latitude: number, longitude: number): boolean {
  const { x, y } = spotOf({ latitude, longitude });
  let inside = false;
  for (const { points } of land.land) {
    for (let i = 0, j = points.length - 2; i < points.length; j = i, i += 2) {
      const [ax = 0, ay = 0] = points.subarray(i, i + 2);
      const [bx = 0, by = 0] = points.subarray(j, j + 2);
      if (ay > y !== by > y && x < ((bx - ax) * (y - ay)) / (by - ay) + ax) {
        inside = !inside;
      }
    }
  }
  return inside;
}

test('the simplified coast leaves no location of the demo in the sea', () => {
  const wet = demo.sites.filter(({ at }) => !isLand(at.latitude / 1e6, at.longitude / 1e6));
  expect(wet.map(({ id }) => id)).toEqual([]);
});

test('cities stand on land and ships do not', () => {
  expect(isLand(-9.67, -36.1)).toBe(true);
  expect(isLand(48.85, 2.35)).toBe(true);
  expect(isLand(-11, -35)).toBe(false);
  expect(isLand(45, -30)).toBe(false);
});

test('borders are lines within the world', () => {
  expect(land.countries.length).toBeGreaterThan(100);
  expect(land.states.length).toBeGreaterThan(20);
  for (const line of [...land.countries, ...land.states]) {
    expect(line.east - line.west).toBeLessThan(0.5);
  }
});

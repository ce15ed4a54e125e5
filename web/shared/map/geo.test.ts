import { expect, test } from 'vitest';
import { clusterIndex, zoomMax } from './clusters';
import { decodePath, distanceM, formatDistance, navigateUrl, parseCoordinates } from './geo';
import { noPlanText } from './noPlan';
import { tilesOf } from './tiles';

const salvador = { latitude: -12.5, longitude: -38.25 };

test.each([
  '-12.5, -38.25', '-12.5,-38.25', '-12,5 -38,25', '-12,5; -38,25', '(−12.5, −38.25)',
  'geo:-12.5,-38.25', `12°30'S 38°15'00"W`, '12,5° S, 38,25° O',
])('%s is read as coordinates', (text) => {
  expect(parseCoordinates(text)).toEqual(salvador);
});

test.each(['', 'BR-101', '12', '91, 0', '0, 181', `12°75'S 38°W`])('%s is not', (text) => {
  expect(parseCoordinates(text)).toBeNull();
});

test('distances are rounded for people', () => {
  expect(distanceM(salvador, { ...salvador, latitude: -11.5 })).toBeCloseTo(111_195, -1);
  expect([347, 996, 2440, 120_400].map((m) => formatDistance(m, 'pt-BR').replace(/\s/, ' ')))
    .toEqual(['350 m', '1 km', '2,4 km', '120 km']);
});

test("a path is decoded as in the format's own example", () => {
  expect(decodePath('_p~iF~ps|U_ulLnnqC_mqNvxq`@').map(Object.values))
    .toEqual([[38.5, -120.2], [40.7, -120.95], [43.252, -126.453]]);
});

test("Navigate opens the device's own app", () => {
  expect(navigateUrl(salvador, 'A (B) & C', 'Android'))
    .toBe('geo:-12.50000,-38.25000?q=-12.50000,-38.25000(A%20%20B%20%20%26%20C)');
  expect(navigateUrl(salvador, 'A', 'iPhone')).toContain('maps.apple.com/?daddr=-12.50000,');
});

test('only tiles that exist are requested', () => {
  const frame = { zoom: 2, scale: 1024, left: -300, top: 0, width: 2000, height: 400 };
  expect(tilesOf(frame)).toEqual(['1/0/0', '1/1/0']);
  expect(tilesOf({ ...frame, zoom: 18, scale: 2 ** 26 })).toEqual(['14/0/0']);
});

test('points at one spot never separate', () => {
  const find = clusterIndex([salvador, { ...salvador, latitude: -12.6 }, salvador], 44);
  const world = { west: -180, south: -85, east: 180, north: 85 };
  expect(find(world, 4.5).map(({ members }) => members)).toEqual([[0, 1, 2]]);
  expect(find(world, zoomMax).find(({ members }) => members.length > 1))
    .toMatchObject({ members: [0, 2], splitZoom: zoomMax + 1 });
});

test('advice is rounded so that following it allows a plan', () => {
  const why = { reason: 'NEWER', startSocPermille: 431, arrivalSocPermille: 79 };
  expect(noPlanText(why, 'en')).toEqual({
    text: 'No trip was found.',
    tips: ['Leave with at least 44% battery.', 'Accept arriving with 7% battery.'],
  });
});

import { expect, test } from 'vitest';
import { ChargeLimits } from '../charge/limits';
import { withLocations, type Copy } from '../copy';
import type { Location } from '../node';

const place = (name: string, evses = [`${name}-1`]): Location => ({
  id: name, name, address: '', city: '', at: { latitude: 0, longitude: 0 },
  evses: evses.map((id) => ({ id, connectors: [] })),
});
const idsOf = ({ locations }: Copy) => locations.map(({ id }) => id);

test('Browsing replaces the oldest locations, but not the stop of a trip', () => {
  let copy = withLocations({ locations: [place('seen')] }, [place('stop')], ['stop-1']);
  for (let view = 0; view < 10; view++) {
    copy = withLocations(copy, Array.from({ length: 300 }, (_, i) => place(`p${view}-${i}`)));
  }

  expect(copy.locations).toHaveLength(ChargeLimits.locationsMax + 1);
  expect(idsOf(copy)).toEqual(expect.arrayContaining(['stop', 'p9-299']));
  expect(idsOf(copy)).not.toContain('seen');
});

test('Locations that were loaded by id have a limit too', () => {
  let copy: Copy = { locations: [] };
  for (let i = 0; i < 1_400; i++) {
    copy = withLocations(copy, [place(`p${i}`)], [`p${i}`]);
  }

  expect(copy.locations).toHaveLength(ChargeLimits.locationsMax + ChargeLimits.usedLocationsMax);
});

test('A removed location or EVSE is forgotten, and a moved EVSE leaves its old location', () => {
  const locations = [place('gone'), place('last'), place('old', ['stays', 'moves'])];

  const copy = withLocations({ locations }, [place('new', ['moves'])], ['gone', 'last-1']);

  expect(copy.locations).toEqual([place('new', ['moves']), place('old', ['stays'])]);
});

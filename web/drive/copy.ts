// The locations that are kept on the device.
import { ChargeLimits } from './charge/limits';
import type { Catalog, Location } from './node';

export type Copy = Pick<Catalog, 'locations' | 'usedIds'>;

/**
 * Adds the locations of a response, and drops the oldest beyond the limits. Those that were asked
 * for by id have their own limit, so that browsing the map cannot displace the stops of a trip.
 * @param askedIds The location and EVSE ids of the request, if it had any.
 */
export function withLocations(copy: Copy, found: Location[], askedIds: string[] = []): Copy {
  const foundIds = found.map(({ id }) => id);
  const replaced = new Set([...foundIds, ...askedIds]);
  // An EVSE that was asked for or found is now at a found location, or else it was removed.
  const settled = new Set([...askedIds, ...found.flatMap(({ evses }) => evses.map(({ id }) => id))]);
  const isCurrent = ({ id }: { id: string }) => !settled.has(id);
  const older = copy.locations.filter(({ id }) => !replaced.has(id))
    .map((each) => (each.evses.every(isCurrent) ? each : { ...each, evses: each.evses.filter(isCurrent) }));
  const used = new Set([...new Set([...askedIds.length > 0 ? foundIds : [], ...copy.usedIds ?? []])]
    .slice(0, ChargeLimits.usedLocationsMax));
  let others = 0;
  return {
    locations: [...found, ...older].filter(({ id, evses }) =>
      evses.length > 0 && (used.has(id) || ++others <= ChargeLimits.locationsMax)),
    usedIds: [...used],
  };
}

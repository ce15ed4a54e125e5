// Decides how locations are read: all at once in a small network, and by id in a large one.
import type { Api, Company, Location, Page } from './api';
import { Limits } from './limits';
import { recall } from './memory';

/** The name under which the whole list of a small network is remembered. */
export const allLocationsKey = 'locations';

/** Whether the companies have too many locations to load them all. */
export function haveManyLocations(companies: readonly Company[]): boolean {
  const count = (what: 'locations' | 'evses') => companies.reduce((sum, each) => sum + each[what], 0);
  return count('locations') > Limits.wholeLocationsMax || count('evses') > Limits.wholeEvsesMax;
}

/** Reads at least the locations with these ids. Without the node, the remembered list serves. */
export async function readLocations(
  api: Pick<Api, 'locationsOf'>, ids: readonly string[], signal?: AbortSignal,
): Promise<readonly Location[]> {
  try {
    return await api.locationsOf(ids, signal);
  } catch (cause) {
    const all = recall(allLocationsKey)?.data as Page<Location> | undefined;
    if (all === undefined) {
      throw cause;
    }
    return all.items;
  }
}

// Names and positions of stops.
import { visible } from '../../shared/format';
import type { Position } from '../../shared/map/geo';
import type { Place } from '../../shared/map/places';
import type { MapLine, MapPoint } from '../../shared/map/things';
import { network } from '../network.svelte';
import type { Journey, Places, Planned } from './model';

type Spot = Pick<Planned, 'name' | 'address' | 'at'>;

/** Returns the location of an EVSE, or what the itinerary recorded if it is not loaded. */
export function spotOf({ evse, planned }: { evse: string; planned?: Spot | undefined }): Spot {
  const location = network.evse(evse)?.location;
  if (!location) {
    return planned ?? { name: visible(evse), address: '' };
  }
  return { name: visible(location.name), address: visible(location.address), at: location.at };
}

/** Returns the time zone of a stop. A destination has none, and takes that of the last stop. */
export const zoneOf = (stop: { evse: string; timeZone?: string | null } | undefined) =>
  stop && (network.evse(stop.evse)?.location.timeZone ?? stop.timeZone ?? undefined);

export const siteOf = (evse: string) => network.evse(evse)?.location.id ?? evse;

export const routeName = ({ from, to }: Places) => `${visible(from.name)} → ${visible(to.name)}`;

export const journeyName = ({ trip, stops }: Journey) => trip.itinerary?.route
  ? routeName(trip.itinerary.route)
  : stops.map((each) => spotOf(each).name).join(' → ');

export interface Scene {
  points: MapPoint[];
  lines: MapLine[];
}

/** Returns a route with its numbered stops, for the map. */
export function sceneOf(places: Place[], stops: Spot[], path: Position[]): Scene {
  return {
    points: [
      ...places.map(({ name, at }, i) => (
        { id: `place-${i}`, at, name, mark: String.fromCharCode(65 + i), tone: 'calm' as const })),
      ...stops.flatMap(({ name, at }, i) =>
        at ? { id: `stop-${i}`, at, name, mark: String(i + 1) } : []),
    ],
    lines: path.length > 1 ? [{ id: 'route', points: path }] : [],
  };
}

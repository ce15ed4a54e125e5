// Finds towns, streets and charging locations in the node's own data.
import { request } from '../http';
import { formatCoordinates, parseCoordinates, positionOf } from './geo';
import type { Coordinates, Position } from './geo';

export interface Place {
  /** The value for `from`, `to` or a via point of a plan request. */
  id: string;
  name: string;
  at: Position;
}

export type PlaceKind = 'town' | 'street' | 'location' | 'coordinates';

export interface FoundPlace extends Place {
  kind: PlaceKind;
  /** A town's state or country, a street's town, or a location's address. */
  detail: string;
}

interface SearchAnswer {
  items: (Omit<FoundPlace, 'at'> & { coordinates: Coordinates })[];
}

/** The node rejects a longer search text. */
export const searchLengthMax = 80;

export const placeAt = (at: Position, name = formatCoordinates(at).replace(',', ', ')): Place =>
  ({ id: formatCoordinates(at), name, at });

/** Returns the best matches first. Coordinates need no request. */
export async function findPlaces(text: string, signal?: AbortSignal): Promise<FoundPlace[]> {
  const at = parseCoordinates(text);
  if (at) {
    return [{ ...placeAt(at), kind: 'coordinates', detail: '' }];
  }
  const query = new URLSearchParams({ text: text.slice(0, searchLengthMax) });
  const { items } = await request<SearchAnswer>(`/v1/map/search?${query}`, { signal });
  return items.map(({ coordinates, ...place }) => ({ ...place, at: positionOf(coordinates) }));
}

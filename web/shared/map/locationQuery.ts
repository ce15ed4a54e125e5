// Asks `/v1/locations` for what a map shows: the nearest locations, and the others as clusters.
import { positionOf, type Bounds, type Coordinates, type Position } from './geo';
import type { MapPoint } from './things';

/** The parameters of `/v1/locations` and `/v1/statuses`. Empty values are not sent. */
export interface LocationQuery {
  bounds?: string | undefined;
  near?: string | undefined;
  clusters?: string;
  text?: string;
  code?: string;
  id?: string;
  company?: string;
  standard?: string;
  minPowerW?: number | undefined;
  limit?: number;
}

export interface View { center: Position; bounds: Bounds }

/** The matching locations that a response only counts. */
export interface Rest {
  count: number;
  /** The rectangle around all matches. */
  extent: Bounds;
  points: MapPoint[];
}

/** The node's maximum number of ids in one request. */
export const idsMax = 50;

/** Whether a text has the form of a location's or an EVSE's id. The node rejects any other. */
export const isOwnedId = (text: string): boolean =>
  /^[a-z]{2}-[a-z\d]{3}\/[a-z\d-]{1,40}$/.test(text);

/** Positions are sent in steps of at least 0.01°, or about 1 km, because they may be the user's. */
const coarse = (degrees: number, round: (value: number) => number, step: number) =>
  (round((degrees * 100) / step) * step) / 100;

/** @param step In hundredths of a degree. */
export const nearOf = (at: Position | undefined, step = 1): string | undefined =>
  at && [at.latitude, at.longitude].map((each) => coarse(each, Math.round, step)).join();

export const areaOf = ({ south, west, north, east }: Bounds, step = 1): string => [
  ...[south, west].map((each) => coarse(each, Math.floor, step)),
  ...[north, east].map((each) => coarse(each, Math.ceil, step)),
].join();

/** A wide view is rounded more, so that moving it by a few pixels needs no new request. */
export function viewQuery(view: View | undefined): LocationQuery {
  if (!view) {
    return { clusters: '-90,-180,90,180' };
  }
  const { center, bounds } = view;
  const step = 2 ** Math.max(0, Math.floor(Math.log2(((bounds.east - bounds.west) * 100) / 16)));
  return { near: nearOf(center, step), clusters: areaOf(bounds, step) };
}

interface Counted {
  items: readonly unknown[];
  total?: number | null;
  extent?: readonly number[] | null;
  clusters?: readonly { count: number; coordinates: Coordinates }[] | null;
}

/** Returns undefined if a response has every match. */
export function restOf({ items, total, extent, clusters }: Counted): Rest | undefined {
  const [south = 0, west = 0, north = 0, east = 0] = extent ?? [];
  const count = (total ?? 0) - items.length;
  return count <= 0 ? undefined : {
    count,
    extent: { south, west, north, east },
    points: (clusters ?? []).map(({ count, coordinates }) => ({
      id: `${coordinates.latitude},${coordinates.longitude}`, at: positionOf(coordinates), name: '', count,
    })),
  };
}

// Loads the node's own roads and towns, one tile at a time.
import { request } from '../http';
import { decodePath, positionOf, type Coordinates } from './geo';
import { spotOf, type Frame, type Spot } from './mercator';

export type RoadKind = 'highway' | 'primary' | 'secondary' | 'street' | 'ferry';

export interface Road {
  kind: RoadKind;
  name?: string;
  spots: Spot[];
}

export interface Town {
  name: string;
  population: number;
  spot: Spot;
}

export interface Tile {
  roads: Road[];
  towns: Town[];
}

interface TileAnswer {
  roads: (Omit<Road, 'spots'> & { path: string })[];
  towns: (Omit<Town, 'spot'> & { coordinates: Coordinates })[];
}

/** The node's last level (MapLimits.ZoomMax). The map enlarges it. */
const zoomMax = 14;
const cachedMax = 120;

/** The most recently used last. */
const cache = new Map<string, Promise<Tile>>();

let cacheMode: RequestCache = 'default';

/** Makes this page load all tiles anew. The browser would otherwise keep them for minutes. */
export function reloadTiles(): void {
  cache.clear();
  cacheMode = 'reload';
}

/** Returns "z/x/y" for each tile that a frame touches. */
export function tilesOf({ zoom, scale, left, top, width, height }: Frame): string[] {
  // A tile is 512 pixels wide, twice Leaflet's unit.
  const z = Math.max(0, Math.min(zoomMax, Math.round(zoom) - 1));
  const index = (pixel: number) =>
    Math.max(0, Math.min(2 ** z - 1, Math.floor((pixel / scale) * 2 ** z)));
  const keys: string[] = [];
  for (let y = index(top); y <= index(top + height); y++) {
    for (let x = index(left); x <= index(left + width); x++) {
      keys.push(`${z}/${x}/${y}`);
    }
  }
  return keys;
}

async function fetchTile(key: string): Promise<Tile> {
  const { roads, towns } = await request<TileAnswer>(`/v1/map/tiles/${key}`, {
    fetch: (url, init) => fetch(url, { ...init, cache: cacheMode }),
  });
  return {
    roads: roads.map(({ path, ...road }) => ({ ...road, spots: decodePath(path).map(spotOf) })),
    towns: towns.map(({ coordinates, ...town }) =>
      ({ ...town, spot: spotOf(positionOf(coordinates)) })),
  };
}

/** Never fails: a tile that cannot be loaded is empty, and the next call retries. */
export function loadTile(key: string): Promise<Tile> {
  const tile = cache.get(key) ?? fetchTile(key).catch(() => {
    cache.delete(key);
    return { roads: [], towns: [] };
  });
  cache.delete(key);
  cache.set(key, tile);
  for (const oldest of [...cache.keys()].slice(0, -cachedMax)) {
    cache.delete(oldest);
  }
  return tile;
}

// The detailed background that an operator can configure: a PMTiles file or a tile server.
import L from 'leaflet';
import type { Language } from '../format';
import { request } from '../http';
import { positionOf, type Coordinates } from './geo';

export interface Sources {
  hasOsmRoads: boolean;
  archive?: { zoomMax: number; southWest: Coordinates; northEast: Coordinates };
  tileUrl?: string;
  attribution?: string;
}

let sources: Promise<Sources | undefined> | undefined;

/** Loads the node's settings once. After a failure, the next call retries. */
export function readSources(): Promise<Sources | undefined> {
  sources ??= request<Sources>('/v1/map').catch(() => (sources = undefined));
  return sources;
}

/** Replaces L.TileLayer, whose `data:` placeholder the content security policy forbids. */
class RasterLayer extends L.GridLayer {
  constructor(private readonly template: string) {
    super({ noWrap: true, className: 'raster' });
  }

  protected override createTile({ x, y, z }: L.Coords, done: L.DoneCallback): HTMLElement {
    const image = new Image();
    image.alt = '';
    // Tile providers identify a site by its origin.
    image.referrerPolicy = 'strict-origin';
    image.onload = () => done(undefined, image);
    image.onerror = () => done(new Error('The tile could not be loaded.'), image);
    image.src = this.template
      .replaceAll('{z}', `${z}`).replaceAll('{x}', `${x}`).replaceAll('{y}', `${y}`);
    return image;
  }
}

/** Returns undefined if the operator has configured no background. */
export async function backgroundOf(
  { archive, tileUrl }: Sources, isDark: boolean, language: Language,
): Promise<L.Layer | undefined> {
  if (!archive) {
    return tileUrl === undefined ? undefined : new RasterLayer(tileUrl);
  }
  const { leafletLayer } = await import('protomaps-leaflet');
  const corners = [archive.southWest, archive.northEast].map(positionOf);
  return leafletLayer({
    url: '/v1/map/basemap.pmtiles',
    flavor: isDark ? 'dark' : 'light',
    lang: language.slice(0, 2),
    maxDataZoom: archive.zoomMax,
    bounds: corners.map(({ latitude, longitude }): L.LatLngTuple => [latitude, longitude]),
    noWrap: true,
  }) as unknown as L.Layer;
}

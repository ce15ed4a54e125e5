// The default background: land, roads and names from the node's own data, drawn on a canvas.
import L from 'leaflet';
import type { Position } from './geo';
import { Labels } from './labels';
import { readLand, type Land } from './land';
import { spotOf, type Frame, type Spot } from './mercator';
import { light, paintLand, paintRoads, type Palette } from './paint';
import { loadTile, tilesOf, type Tile } from './tiles';

/** The share of the view that is drawn beyond each edge, so that dragging shows no gap. */
const margin = 0.2;
/** Safari limits the size of a canvas. */
const pixelRatioMax = 2;

/** A canvas that Leaflet moves and scales with the map. */
class Sheet {
  private readonly canvas = document.createElement('canvas');
  private readonly overlay: L.SVGOverlay;

  constructor(private readonly map: L.Map, pane: string, zIndex: number) {
    map.createPane(pane).style.zIndex = String(zIndex);
    this.canvas.ariaHidden = 'true';
    // This overlay positions any element.
    const element = this.canvas as unknown as SVGElement;
    this.overlay = L.svgOverlay(element, [[0, 0], [0, 0]], { pane }).addTo(map);
  }

  /** Moves the canvas to a frame and clears it. */
  open({ left, top, width, height }: Frame): CanvasRenderingContext2D | null {
    const ratio = Math.min(devicePixelRatio, pixelRatioMax);
    Object.assign(this.canvas, { width: width * ratio, height: height * ratio });
    this.overlay.setBounds(L.latLngBounds(
      this.map.unproject([left, top]), this.map.unproject([left + width, top + height])));
    const context = this.canvas.getContext('2d');
    context?.scale(ratio, ratio);
    return context && Object.assign(context, { lineJoin: 'round', lineCap: 'round' });
  }
}

export class BaseMap {
  private readonly ground: Sheet;
  private readonly names: Sheet;
  private colors = light;
  private land: Land | undefined;
  private tiles: Tile[] = [];
  private markers: Spot[] = [];
  private drawn: L.Bounds | undefined;
  private wanted = '';
  private frameRequest = 0;
  private isZooming = false;
  private isRemoved = false;

  constructor(private readonly map: L.Map) {
    // The names lie above routes.
    this.ground = new Sheet(map, 'ground', 150);
    this.names = new Sheet(map, 'names', 450);
    map.on({
      zoomstart: () => (this.isZooming = true),
      zoomend: () => (this.isZooming = false),
      moveend: this.redraw,
      move: () => {
        if (!this.drawn?.contains(map.getPixelBounds())) {
          this.redraw();
        }
      },
      unload: () => (this.isRemoved = true),
    });
    // Without land, the map still shows its roads and markers.
    readLand().then((land) => {
      this.land = land;
      this.redraw();
    }, () => {});
    void document.fonts.ready.then(this.redraw);
  }

  setColors(colors: Palette): void {
    this.colors = colors;
    this.redraw();
  }

  /** Moves the names below an operator's tiles, which have their own. */
  lowerNames(): void {
    this.map.getPane('names')?.style.setProperty('z-index', '160');
  }

  /** Keeps the names away from these positions. */
  setMarkers(positions: Position[]): void {
    const spots = positions.map(spotOf);
    if (JSON.stringify(spots) !== JSON.stringify(this.markers)) {
      this.markers = spots;
      this.redraw();
    }
  }

  private readonly redraw = (): void => {
    this.frameRequest ||= requestAnimationFrame(() => {
      this.frameRequest = 0;
      if (!this.isRemoved && !this.isZooming && this.map.getSize().y > 0) {
        this.draw();
      }
    });
  };

  private draw(): void {
    const { map, colors } = this;
    const zoom = map.getZoom();
    const scale = 256 * 2 ** zoom;
    const size = map.getSize().multiplyBy(1 + 2 * margin).round();
    const corner = map.getPixelBounds().getTopLeft().subtract(map.getSize().multiplyBy(margin));
    // Leaflet cannot position anything beyond the poles.
    const top = Math.max(0, Math.round(corner.y));
    const height = Math.min(size.y, Math.floor(scale) - top);
    const frame = { zoom, scale, left: Math.round(corner.x), top, width: size.x, height };
    const [ground, names] = [this.ground.open(frame), this.names.open(frame)];
    this.drawn = L.bounds(corner, corner.add(size));
    void this.load(tilesOf(frame));
    if (!ground || !names) {
      return;
    }
    const roads = this.tiles.flatMap((tile) => tile.roads);
    paintLand(ground, frame, colors, this.land);
    paintRoads(ground, frame, colors, roads);
    const labels = new Labels(names, frame, colors, this.markers);
    labels.towns(this.tiles.flatMap((tile) => tile.towns));
    labels.roads(roads);
  }

  /** The previous tiles stay until all new ones have arrived. */
  private async load(keys: string[]): Promise<void> {
    const wanted = keys.join();
    if (wanted === this.wanted) {
      return;
    }
    this.wanted = wanted;
    const tiles = await Promise.all(keys.map(loadTile));
    if (wanted === this.wanted) {
      this.tiles = tiles;
      this.redraw();
    }
  }
}

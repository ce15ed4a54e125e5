// Draws land and roads on a canvas.
import { pathOf, type Land } from './land';
import { pixelOf, type Frame } from './mercator';
import type { Road, RoadKind } from './tiles';

export const light = {
  sea: '#c3dceb', land: '#f1f0ea', coast: '#aecbdc', country: '#a9a6b4', state: '#cfccd4',
  highway: '#fbd88f', highwayEdge: '#dfb465', road: '#ffffff', roadEdge: '#d5d2c8',
  primary: '#fdf0c9', ferry: '#7fa9c6', town: '#2f3835', village: '#5a635f', street: '#666c68',
};
export const dark: Palette = {
  sea: '#0e1b26', land: '#222a28', coast: '#2a3a42', country: '#5d6866', state: '#3a4442',
  highway: '#7d7150', highwayEdge: '#191f1d', road: '#424d4a', roadEdge: '#1c2321',
  primary: '#5d5d4c', ferry: '#3c5c75', town: '#dde5e1', village: '#aab4af', street: '#a4aea9',
};
export type Palette = typeof light;

/** The coast is too coarse for a street map. The sea fades out between these zoom levels. */
const [seaUntil, seaGone] = [11, 13];

/** Widths in pixels at zoom level 12, in drawing order. */
const widths: [RoadKind, number][] =
  [['ferry', 1], ['street', 0.9], ['secondary', 1.9], ['primary', 2.8], ['highway', 3.4]];

export function paintLand(
  context: CanvasRenderingContext2D, frame: Frame, colors: Palette, land: Land | undefined,
): void {
  context.fillStyle = colors.land;
  context.fillRect(0, 0, frame.width, frame.height);
  if (!land || frame.zoom >= seaGone) {
    return;
  }
  const stroke = (path: Path2D, color: string, width: number) => {
    [context.strokeStyle, context.lineWidth] = [color, width];
    context.stroke(path);
  };
  const coast = pathOf(land.land, frame);
  context.globalAlpha = Math.min(1, (seaGone - frame.zoom) / (seaGone - seaUntil));
  context.fillStyle = colors.sea;
  context.fillRect(0, 0, frame.width, frame.height);
  stroke(coast, colors.coast, 2);
  context.save();
  [context.globalAlpha, context.fillStyle] = [1, colors.land];
  context.fill(coast);
  context.restore();
  stroke(pathOf(land.states, frame), colors.state, 1);
  stroke(pathOf(land.countries, frame), colors.country, 1);
  context.globalAlpha = 1;
}

export function paintRoads(
  context: CanvasRenderingContext2D, frame: Frame, colors: Palette, roads: Road[],
): void {
  const layers = widths.map(([kind, atTwelve]) => {
    const path = new Path2D();
    for (const road of roads.filter((each) => each.kind === kind)) {
      road.spots.forEach((spot, i) => {
        const { x, y } = pixelOf(spot, frame);
        path[i === 0 ? 'moveTo' : 'lineTo'](x, y);
      });
    }
    // Small roads widen faster, until all are similar at street level.
    const closer = frame.zoom - 12;
    const width = closer < 0 ? atTwelve * 1.17 ** closer : atTwelve + 0.55 * closer ** 1.65;
    return { kind, path, width: kind === 'ferry' ? 1.2 : width };
  });
  for (const { kind, path, width } of layers.filter((each) => each.kind !== 'ferry')) {
    context.strokeStyle = kind === 'highway' ? colors.highwayEdge : colors.roadEdge;
    context.lineWidth = width + 1.4;
    context.stroke(path);
  }
  for (const { kind, path, width } of layers) {
    context.strokeStyle = kind === 'street' || kind === 'secondary' ? colors.road : colors[kind];
    context.lineWidth = width;
    context.setLineDash(kind === 'ferry' ? [5, 5] : []);
    context.stroke(path);
  }
}

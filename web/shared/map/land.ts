// Coasts and the borders of countries and states, from Natural Earth.
import address from './land.json?url';
import { spotOf, type Frame } from './mercator';

/** What makeLand.mjs writes: TopoJSON with these three objects. */
interface LandFile {
  transform: { scale: [number, number]; translate: [number, number] };
  objects: {
    land: { arcs: number[][][] };
    countries: { arcs: number[][] };
    states: { arcs: number[][] };
  };
  arcs: [number, number][][];
}

/** A line as x, y, x, y, …, and the square around it. */
interface Line {
  points: Float64Array;
  west: number;
  east: number;
  north: number;
  south: number;
}

export interface Land {
  land: Line[];
  countries: Line[];
  states: Line[];
}

function lineOf(points: Float64Array): Line {
  const line = { points, west: 2, east: -1, north: 1, south: 0 };
  for (let i = 0; i < points.length; i += 2) {
    const [x, y] = [points[i] ?? 0, points[i + 1] ?? 0];
    line.west = Math.min(line.west, x);
    line.east = Math.max(line.east, x);
    line.north = Math.min(line.north, y);
    line.south = Math.max(line.south, y);
  }
  return line;
}

export function landOf(file: LandFile): Land {
  const { scale, translate } = file.transform;
  const arcs = file.arcs.map((arc) => {
    let [x, y] = [0, 0];
    return arc.flatMap(([dx, dy]) => {
      x += dx;
      y += dy;
      const spot = spotOf({
        longitude: x * scale[0] + translate[0],
        latitude: y * scale[1] + translate[1],
      });
      return [spot.x, spot.y];
    });
  });
  const backwards = (arc: number[]) => {
    const turned: number[] = [];
    for (let i = arc.length - 2; i >= 0; i -= 2) {
      turned.push(arc[i] ?? 0, arc[i + 1] ?? 0);
    }
    return turned;
  };
  // An arc that is named by its complement runs the other way.
  const join = (ids: number[]) => {
    const points = ids.flatMap((id) => (id < 0 ? backwards(arcs[~id] ?? []) : (arcs[id] ?? [])));
    // What crosses the date line goes on beyond the edge.
    for (let i = 2; i < points.length; i += 2) {
      const [x = 0, before = 0] = [points[i], points[i - 2]];
      points[i] = x + Math.round(before - x);
    }
    return lineOf(Float64Array.from(points));
  };
  return {
    land: file.objects.land.arcs.flat().map(join),
    countries: file.objects.countries.arcs.map(join),
    states: file.objects.states.arcs.map(join),
  };
}

let read: Promise<Land> | undefined;

/** Loads the file once. After a failure, the next call retries. */
export function readLand(): Promise<Land> {
  read ??= fetch(address)
    .then((answer) => answer.json() as Promise<LandFile>)
    .then(landOf)
    .catch((failed: unknown) => {
      read = undefined;
      throw failed;
    });
  return read;
}

/** Returns the lines that may be visible, as one path. */
export function pathOf(lines: Line[], { scale, left, top, width, height }: Frame): Path2D {
  const path = new Path2D();
  // A line that crosses the date line continues on the other side of the world.
  for (const start of [left - scale, left, left + scale]) {
    const visible = lines.filter((line) =>
      line.east * scale > start && line.west * scale < start + width
      && line.south * scale > top && line.north * scale < top + height);
    for (const { points } of visible) {
      for (let i = 0; i < points.length; i += 2) {
        path[i === 0 ? 'moveTo' : 'lineTo'](
          (points[i] ?? 0) * scale - start, (points[i + 1] ?? 0) * scale - top);
      }
    }
  }
  return path;
}

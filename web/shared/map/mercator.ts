// Web Mercator coordinates, and the part of the world that a canvas shows.
import type { Position } from './geo';

/** From 0 to 1, west to east and north to south; or pixels on a canvas. */
export interface Spot {
  x: number;
  y: number;
}

/** A canvas. All lengths are CSS pixels. */
export interface Frame {
  zoom: number;
  /** The width of the whole world. */
  scale: number;
  left: number;
  top: number;
  width: number;
  height: number;
}

export const latitudeMax = 85.05;

export function spotOf({ latitude, longitude }: Position): Spot {
  const bounded = Math.max(-latitudeMax, Math.min(latitudeMax, latitude));
  const sine = Math.sin((bounded * Math.PI) / 180);
  return { x: longitude / 360 + 0.5, y: 0.5 - Math.log((1 + sine) / (1 - sine)) / (4 * Math.PI) };
}

export const pixelOf = ({ x, y }: Spot, frame: Frame): Spot =>
  ({ x: x * frame.scale - frame.left, y: y * frame.scale - frame.top });

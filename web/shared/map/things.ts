// The objects that a page puts on a map.
import type { Position } from './geo';

export type Tone = 'accent' | 'calm' | 'wait' | 'bad' | 'faint';

/** Shows a status without relying on color. */
export type Shape = 'disc' | 'square' | 'diamond' | 'cross' | 'ring';

export interface MapPoint {
  id: string;
  at: Position;
  /** The tooltip, and the name for screen readers. */
  name: string;
  /** One or two characters inside the marker. Default: a charging symbol. */
  mark?: string;
  /** Replaces the marker with a shape that `Sign` can repeat in a legend. */
  shape?: Shape;
  /** Default: accent. */
  tone?: Tone;
  /** Makes it a cluster of this many locations that are not loaded. */
  count?: number;
}

/** The appearance of a cluster of points. */
export interface MapGroup {
  name: string;
  tone: Tone;
  /** Shows a status without relying on color. */
  hollow?: boolean;
}

export interface MapLine {
  id: string;
  points: readonly Position[];
  /** Default: accent. */
  tone?: Tone;
}

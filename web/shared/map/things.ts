// What a page puts on a map.
import type { Position } from './geo';

export type Tone = 'accent' | 'calm' | 'wait' | 'bad' | 'faint';

/** For who sees no colours. */
export type Shape = 'disc' | 'square' | 'diamond' | 'cross' | 'ring';

export interface MapPoint {
  id: string;
  at: Position;
  /** For who cannot see the map, and shown when it is pointed at. */
  name: string;
  /** A letter or two inside it. */
  mark?: string;
  /** Instead of a mark. */
  shape?: Shape;
  /** Default: accent. */
  tone?: Tone;
}

/** What is shown in the place of points that would cover each other. */
export interface MapGroup {
  name: string;
  tone: Tone;
  /** For who sees no colours, where the tone means something. */
  hollow?: boolean;
}

export interface MapLine {
  id: string;
  points: readonly Position[];
  /** Default: accent. */
  tone?: Tone;
}

import type { Component } from 'svelte';

/** An icon of the Lucide set: `import Zap from '@lucide/svelte/icons/zap'`. */
export type Icon = Component;

export type Tone = 'good' | 'wait' | 'bad' | 'calm';

export interface NavItem {
  href: string;
  label: string;
  icon?: Icon;
  isCurrent: boolean;
  /** The number of things that need attention there. */
  count?: number;
}

/** One day of a chart. Both values are whole numbers, such as Wh or cents. */
export interface Bar {
  /** The start of the day in UTC, in ISO 8601. */
  day: string;
  whole: number;
  part?: number;
}

import { Limits } from './limits';

export interface Tap {
  control: Element | null;
  ms: number;
  x: number;
  y: number;
}

/** Whether a tap is the second of a double tap, and hits something that the first has uncovered. */
export const isStray = (first: Tap, second: Tap): boolean =>
  first.control !== null && second.control !== first.control && second.ms - first.ms < Limits.doubleTapMs
  && Math.hypot(second.x - first.x, second.y - first.y) < Limits.doubleTapPx;

/** A dialog opens or closes under the finger, so a second tap could confirm it or leave the page. */
export function ignoreStrayTaps(): void {
  let first: Tap | undefined;
  let isTouch = false;
  addEventListener('pointerdown', ({ pointerType }) => (isTouch = pointerType === 'touch'), true);
  addEventListener('click', (event) => {
    const control = event.target instanceof Element ? event.target.closest('a, button') : null;
    const tap = { control, ms: event.timeStamp, x: event.clientX, y: event.clientY };
    // Not every phone counts taps in `detail`. A key press has a `detail` of 0.
    if (first && event.detail > (isTouch ? 0 : 1) && isStray(first, tap)) {
      event.preventDefault();
      event.stopPropagation();
    } else {
      first = tap;
    }
  }, true);
}

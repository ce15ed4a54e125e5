import { untrack } from 'svelte';

export interface Resource<T> {
  /** The latest result. It stays when a refresh fails. */
  readonly data: T | undefined;
  /** The latest failure; null after a success. */
  readonly error: unknown;
  refresh: () => void;
}

/**
 * Loads data for as long as a component is shown. It loads again when state changes that `load`
 * reads before its first `await`, and every `periodMs` while the tab is visible.
 */
export function resource<T>(
  load: (signal: AbortSignal) => Promise<T>,
  periodMs?: number,
): Resource<T> {
  let data = $state.raw<T>();
  let error = $state.raw<unknown>(null);
  let round = $state(0);
  const refresh = () => {
    untrack(() => round++);
  };

  $effect(() => {
    const started = round;
    const stop = new AbortController();
    let timer: ReturnType<typeof setInterval> | undefined;
    const settle = (apply: () => void) => {
      if (stop.signal.aborted || started !== round) {
        return;
      }
      apply();
      if (periodMs !== undefined) {
        timer = setInterval(() => document.hidden || refresh(), periodMs);
      }
    };
    load(stop.signal).then(
      (value) => settle(() => ([data, error] = [value, null])),
      (cause: unknown) => settle(() => (error = cause)),
    );
    return () => {
      stop.abort();
      clearInterval(timer);
    };
  });

  return {
    get data() { return data; },
    get error() { return error; },
    refresh,
  };
}

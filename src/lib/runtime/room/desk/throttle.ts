import type { Clock } from '#runtime/platform/clock.ts';

/** Returns a function that calls `run` at once, but at most every `everyMs`. Calls in between cause one later call. */
export function throttled(clock: Clock, everyMs: number, run: () => void): () => void {
  let state: 'idle' | 'resting' | 'due' = 'idle';
  const runNow = (): void => {
    state = 'resting';
    clock.setTimeout(() => (state === 'due' ? runNow() : (state = 'idle')), everyMs);
    run();
  };
  return () => {
    if (state === 'idle') runNow();
    else state = 'due';
  };
}

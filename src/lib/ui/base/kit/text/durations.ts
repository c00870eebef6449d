/** Durations and times of day in words. */

/** `0.4 s`, `12 s`, `3 min`. */
export function formatDuration(ms: number): string {
  if (ms < 9_950) return `${(Math.max(0, ms) / 1_000).toFixed(1)} s`;
  if (ms < 99_500) return `${Math.round(ms / 1_000)} s`;
  return `${Math.round(ms / 60_000)} min`;
}

/** `42 s ago`, `3 min ago`. */
export const formatAgo = (ms: number): string => `${formatElapsed(Math.max(0, ms))} ago`;

/** `8 s`, `40 s`, `3 min`: a duration without tenths, for a counter that is still running. */
export const formatElapsed = (ms: number): string =>
  ms < 9_950 ? `${Math.round(ms / 1_000)} s` : formatDuration(ms);

/** `0.8 ms`, `42 ms`, `1.3 s`. */
export function formatLatency(ms: number): string {
  if (ms < 9.95) return `${ms.toFixed(1)} ms`;
  if (ms < 999.5) return `${Math.round(ms)} ms`;
  return formatDuration(ms);
}

/** `10:41:07`, in the reader's own time zone; `1.62 s` in a simulated run, which begins at 0. */
export function formatClockTime(at: number): string {
  if (at < 1e9) return `${(at / 1_000).toFixed(at < 1e5 ? 2 : 0)} s`;
  return new Date(at).toTimeString().slice(0, 8);
}

/** Converts the time `at` on a run's clock to Unix time, in ms. */
export const wallClockOf = (
  { zeroAt }: { readonly zeroAt?: number | undefined },
  at: number,
): number => (zeroAt ?? Date.now() - performance.now()) + at;

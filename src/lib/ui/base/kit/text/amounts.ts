/** Formats counts and times. The first screen needs them too, so this file stays small. */

/** Formats a count with its noun: `3 seats`, `1 seat`. */
export function pluralize(n: number, noun: string): string {
  return `${n} ${noun}${n === 1 ? '' : 's'}`;
}

/** Formats how long ago `at` was: `just now`, `5 minutes ago`, `2 days ago`. */
export function formatLastSeen(at: number, now: number): string {
  const minutes = Math.floor((now - at) / 60_000);
  if (minutes < 1) return 'just now';
  if (minutes < 60) return `${pluralize(minutes, 'minute')} ago`;
  const hours = Math.floor(minutes / 60);
  if (hours < 48) return `${pluralize(hours, 'hour')} ago`;
  return `${pluralize(Math.floor(hours / 24), 'day')} ago`;
}

/** The words for a timer that a person lets expire. */
import type { Terms } from '#protocols/shared/contract/display/terms.ts';

/** What a replica does when the timer expires: `Stand for election`. */
export function timerActionText(terms: Terms, timer: string): string {
  return terms.timers[timer]?.actionText ?? `Timer “${timer}”`;
}

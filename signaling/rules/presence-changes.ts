/** Splits long lists of arrivals and departures into batches that fit the message schema. */
import { signalingLimits } from './messages.ts';

export interface PresenceChanges<Person> {
  readonly came: Person[];
  /** The member ids of the people who have left. */
  readonly left: string[];
}

/** Splits arrivals and departures into non-empty batches. Returns no batch if nobody came or left. */
export function batchPresenceChanges<Person>({
  came,
  left,
}: PresenceChanges<Person>): PresenceChanges<Person>[] {
  const { presenceBatchMax } = signalingLimits;
  const length = Math.ceil(Math.max(came.length, left.length) / presenceBatchMax);
  return Array.from({ length }, (_, i) => ({
    came: came.slice(i * presenceBatchMax, (i + 1) * presenceBatchMax),
    left: left.slice(i * presenceBatchMax, (i + 1) * presenceBatchMax),
  }));
}

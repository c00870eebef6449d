/** The failed replicas, as input for a forecast of the delay. With rotating leaders, each failed leader costs a timeout. */
import type { ReplicaId } from '../ids.ts';
import type { Timing } from '../timing.ts';

export interface Outage {
  /** The voting replicas, in roster order. */
  readonly voters: readonly ReplicaId[];
  /** The voters that have failed. The remaining ones still form a quorum. */
  readonly failedVoters: ReadonlySet<ReplicaId>;
  /** The present leader, if there is one. */
  readonly leader: ReplicaId | null;
  readonly timing: Timing;
  readonly switches: readonly string[];
  /** Whether the cluster may also be busy or its links slow, so that timers which adapt are at their longest. */
  readonly isStrained?: boolean;
}

/** Counts the consecutive absent voters from `first` on, wrapping around at the end of the roster. */
export function countAbsentInARow(
  { voters, failedVoters }: Outage,
  first: ReplicaId | null,
): number {
  if (first === null) return 0;
  const start = voters.indexOf(first);
  const rotated = [...voters.slice(start), ...voters.slice(0, start)];
  return Math.max(
    0,
    rotated.findIndex((id) => !failedVoters.has(id)),
  );
}

/** What all replicas of one cluster agree on beforehand, and the arithmetic that follows from it. */
import type { ScriptWorld } from '#protocols/shared/checking/schedule.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { byzantineQuorum, faultsTolerated } from '#protocols/shared/contract/quorum.ts';

export interface SlotSetting {
  /** The voting replicas, in roster order. */
  readonly voters: readonly ReplicaId[];
  /** K: sequence numbers between two checkpoints (P11). */
  readonly checkpointEvery: number;
  /** L: sequence numbers between the last stable checkpoint h and the high water mark H (P11); a multiple of K. */
  readonly window: number;
}

/** Upper bound for one signed statement about a slot as JSON text, in bytes. */
export const statementBytesMax = 400;

/** 2f + 1 of 3f + 1: any two quorums share an honest replica. */
export function quorumOf({ voters }: Pick<SlotSetting, 'voters'>): number {
  return byzantineQuorum(voters.length);
}

/** f + 1: at least one of them is honest. */
export function weakQuorumOf({ voters }: Pick<SlotSetting, 'voters'>): number {
  return faultsTolerated(voters.length) + 1;
}

/** A checkpoint every `every` slots, so that short runs have many. 0: the default. */
export function checkpointSetting({ every }: ScriptWorld['snapshots']): {
  checkpointEvery?: number;
} {
  return every === 0 ? {} : { checkpointEvery: every };
}

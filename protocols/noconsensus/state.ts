/** The state of one replica, and the step that its handlers share. */
import type { Result, StampedRequest } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import type { StoreNote } from './events.ts';
import type { StoreMessage, Version } from './messages.ts';
import { quorumOf, type Rules } from './rules.ts';
import { emptyVersionStore, type VersionStore } from './versions.ts';

export const heartbeatTimer = 'heartbeat';

/** A client's request that waits for R or W replicas (NC4). */
export type QuorumOperation = {
  readonly request: StampedRequest;
  /** The replicas that have answered. */
  readonly responders: Set<ReplicaId>;
} & (
  | { readonly awaitedReply: 'Found'; highestVersion: Version | undefined }
  | { readonly awaitedReply: 'Written'; readonly version: Version; readonly result: Result }
);

/** Where the next repair with one replica begins. */
export interface RepairCursor {
  readonly bucket: number;
  /** The last key that was sent; empty at the start of the bucket. */
  readonly lastSentKey: string;
}

/** A write that a concurrent write has overwritten (NC9). */
export interface LostWrite {
  readonly loser: Version;
  readonly winner: Version;
}

export interface StoreState {
  readonly self: ReplicaId;
  readonly voters: readonly ReplicaId[];
  readonly others: readonly ReplicaId[];
  /** The write quorum W and the read quorum R, which are equal. */
  readonly quorum: number;
  /** The current version of each key. This is the only durable part of the state. */
  readonly versions: VersionStore;
  /** The client requests that wait for a quorum, keyed by {@link requestIdOf}, oldest first. */
  readonly pendingOperations: Map<string, QuorumOperation>;
  /** Heartbeats since the start. The count selects the next peer for repair. */
  heartbeatCount: number;
  readonly repairCursors: Map<ReplicaId, RepairCursor>;
  /**
   * `awaitedRepairs`: peers that got our digests and have sent no `Repair` since.
   * `sentRepairs`: peers that got a `Repair` from us since the last heartbeat.
   */
  readonly awaitedRepairs: Set<ReplicaId>;
  readonly sentRepairs: Set<ReplicaId>;
  /** How many versions were stored since the start. */
  mergedCount: number;
  /** The last lost writes that the replica has noticed since the start, the newest first. */
  lostWrites: readonly LostWrite[];
}

export const requestIdOf = ({ client, seq }: Pick<Version, 'client' | 'seq'>): string =>
  `${client} ${seq}`;

export function initialState({ self, voters, switches }: ReplicaContext): StoreState {
  return {
    self,
    voters,
    others: voters.filter((id) => id !== self),
    quorum: quorumOf(voters.length, switches),
    versions: emptyVersionStore(),
    pendingOperations: new Map(),
    heartbeatCount: 0,
    repairCursors: new Map(),
    awaitedRepairs: new Set(),
    sentRepairs: new Set(),
    mergedCount: 0,
    lostWrites: [],
  };
}

export type StoreEffect = Effect<StoreMessage, StoreNote>;

export interface StoreStep extends Pick<ReplicaContext, 'service' | 'timing'> {
  readonly state: StoreState;
  readonly rules: Rules;
  readonly effects: StoreEffect[];
}

export function send(
  { effects }: StoreStep,
  to: readonly ReplicaId[],
  message: StoreMessage,
): void {
  if (to.length > 0) effects.push({ type: 'send', to, message });
}

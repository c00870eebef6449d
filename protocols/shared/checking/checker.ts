/** Checkers test a running cluster from outside: they see all replicas, which no replica can. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { DurableState, Effect, Event } from '#protocols/shared/contract/replica.ts';

/** A violated invariant. */
export interface Violation {
  /** The invariant's number in the protocol's README. */
  readonly id: string;
  /** A human-readable description of the violation. */
  readonly text: string;
}

/** The current content of a replica's disk. */
export type DiskLookup = (id: ReplicaId) => DurableState;

/** Follows one cluster from its start. Each call returns the violations it found. */
export interface Checker<M, S, N> {
  /** Called after a replica has handled `event`. A new `state` object means that the replica has restarted. */
  check(state: Readonly<S>, effects: readonly Effect<M, N>[], event: Event<M>): Iterable<Violation>;
  /** Called when a message leaves the machine. If the machine crashes before that, no other replica sees the step. */
  checkSent(self: ReplicaId, effect: Effect<M, N>): Iterable<Violation>;
  /** The replica crashed, so its state in memory is void. */
  markCrashed(self: ReplicaId): void;
  /** The replica lies from now on: nothing it sends, holds or stores is checked any more. */
  markByzantine(self: ReplicaId): void;
}

/**
 * The environment of one replica, as its host sees it. The tab and the simulator each implement it, and the host works
 * the same in both. All times are milliseconds on the machine's own clock.
 */
import type { ClientMessage, ClientReply } from '#protocols/shared/contract/service/client.ts';
import type { ClientId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import type {
  JobResult,
  OperatorRequest,
  Ticks,
  Write,
} from '#protocols/shared/contract/replica.ts';
import type { PersistOutcome } from './storage/storage.ts';
import type { TraceEvent } from './trace/trace.ts';

/** Everything that one flush of a turn sends to other replicas and clients. */
export interface OutgoingMessages<M> {
  /** The messages of each receiver, in order. Receivers of exactly the same messages share one element. */
  readonly messages: readonly {
    readonly to: readonly ReplicaId[];
    readonly envelope: Envelope<M>;
  }[];
  readonly replies: readonly AddressedReply[];
}

export interface AddressedReply {
  readonly client: ClientId;
  readonly reply: ClientReply;
}

/** Messages of one replica to another, with the metadata that the receiver's host needs. */
export interface Envelope<M> {
  /** First 16 hex digits of the genesis digest. Messages of another epoch are dropped. */
  readonly cluster: string;
  /** How often the sender has started. Messages of an earlier incarnation are dropped once a later one has arrived. */
  readonly incarnation: number;
  readonly lamport: number;
  /** Vector clock, one count per seat in the order of the roster. */
  readonly clock: readonly number[];
  /** For each message, the number of the step that sent it. Only screens use it, to draw its arrow. */
  readonly steps: readonly number[];
  readonly messages: readonly M[];
  /** Set if a person has sent the one message by hand. The receiver answers with a receipt of this number. */
  readonly receipt?: number;
}

export interface HostEnvironment<M, N> {
  now(): Ticks;
  /** The time that `now` has missed since the last call: the system slept, or its wall clock was set forward. */
  takeMissedTicks?(): Ticks;
  /**
   * Calls `ReplicaHost.alarm` once, at `at` or as soon as possible after it. Replaces the previous alarm. `null`: no alarm.
   */
  setAlarm(at: Ticks | null): void;
  /** A uniform random 32-bit unsigned integer. The simulator seeds it, and a script there can force a coin flip. */
  random(use?: 'flip'): number;
  /** Milliseconds since 1970, for the trace only. */
  wallClock(): number;
  send(outgoing: OutgoingMessages<M>): void;
  /** Calls `done` once all `writes` are durable. Callbacks come in the order of the calls. */
  persist(writes: readonly Write[], done: (outcome: PersistOutcome) => void): void;
  /** Receives the replica's trace events. If it is absent, the host creates none. */
  trace?(event: TraceEvent<M, N>): void;
  /** The host stopped because its disk failed. It sends nothing more. */
  halted(why: string): void;
}

/** Input for a replica that has not been stepped yet. */
export type ReplicaInput<M> =
  | { readonly type: 'envelope'; readonly from: ReplicaId; readonly envelope: Envelope<M> }
  /** Votes of `from` that came after the decision, and that were not verified. */
  | { readonly type: 'unverified'; readonly from: ReplicaId; readonly envelope: Envelope<M> }
  | { readonly type: 'requests'; readonly requests: readonly ClientMessage[] }
  | { readonly type: 'operation'; readonly operation: OperatorRequest }
  /** The answer to a job of the core. */
  | { readonly type: 'answer'; readonly answer: JobResult };

/**
 * The interface of every protocol core. A core is a deterministic function of its state and one event; the host owns all
 * clocks, disks, links and random numbers. `protocols/README.md` lists the rules that a core must keep.
 */
import type { AggregateAnswer, AggregateJob } from '#protocols/shared/kit/signatures/aggregate.ts';
import type {
  SignRequestsResult,
  SignRequestsJob,
} from '#protocols/shared/kit/signatures/request-jobs.ts';
import type { ThresholdAnswer, ThresholdJob } from '#protocols/shared/kit/signatures/threshold.ts';
import type { ClientMessage, ClientReply, Result } from './service/client.ts';
import type { Command, StoreCommand } from './service/commands.ts';
import type { ClientId, ReplicaId } from './ids.ts';
import type { Bit } from './instances.ts';

/** Milliseconds of the host's own clock: an integer, never negative. */
export type Ticks = number;

export type Json =
  | null
  | boolean
  | number
  | string
  | readonly Json[]
  | { readonly [key: string]: Json };

/** Durable records by key. Keys are ASCII and ordered by code unit; the host returns what was persisted last. */
export type DurableState = ReadonlyMap<string, Json>;

/** One small change to the durable state, never the whole state. */
export type Write =
  | { readonly type: 'put'; readonly key: string; readonly value: Json }
  /** Deletes every key with `from` <= key < `to`. */
  | { readonly type: 'deleteRange'; readonly from: string; readonly to: string };

/** What the person at a replica asks it to do. A replica that cannot do it reports that in a note. */
export type OperatorRequest =
  /** The replica's own input, in a protocol without a log. */
  | { readonly type: 'propose'; readonly instance: number; readonly value: Bit }
  /** The person flips the coin that the replica waits for. */
  | { readonly type: 'toss' }
  | { readonly type: 'transferLeadership'; readonly to: ReplicaId }
  | {
      readonly type: 'changeMembership';
      readonly voters: readonly ReplicaId[];
      readonly learners: readonly ReplicaId[];
    };

/** Everything that can happen to a replica. */
export type Event<M> =
  /** Always the first event: first boot, or restart after a crash. `incarnation` grows with each start. */
  | { readonly type: 'start'; readonly durable: DurableState; readonly incarnation: number }
  /** A message that passed all checks. `from` is what the link proved, never a field of the message (K9). */
  | { readonly type: 'receive'; readonly from: ReplicaId; readonly message: M }
  /**
   * A message that comes from its signer and can no longer affect any decision (`Protocol.relevanceOf`). Nobody has
   * checked its signature, so it must not count for anything.
   */
  | { readonly type: 'unverified'; readonly from: ReplicaId; readonly message: M }
  | { readonly type: 'timeout'; readonly timer: string }
  /** The host was suspended for `elapsedTicks` (K13). The core re-arms its timers. */
  | { readonly type: 'wake'; readonly elapsedTicks: Ticks }
  /** All client requests and queries that arrived in one turn, in order of arrival. */
  | { readonly type: 'request'; readonly requests: readonly ClientMessage[] }
  | { readonly type: 'operate'; readonly operation: OperatorRequest }
  /** The result of a job that the core requested with an `ask` effect since its last start. */
  | { readonly type: 'answer'; readonly answer: JobResult };

/**
 * The timer that ends a leader's lease. It may expire early, but never late. So the host also counts time against it that
 * its own clock may have missed (K13).
 */
export const leaseTimer = 'lease';

/** The timer after which a leader announces a commit in a message of its own. It may expire late. */
export const commitNoticeTimer = 'commit news';
/** The timer of a leader's heartbeats. In a slow room it runs longer, but well within the shortest election timeout. */
export const heartbeatTimer = 'heartbeat';
/** The host lets this timer expire when a lie with words begins, because an idle replica takes no step. Cores ignore it. */
export const lieStartTimer = 'byzantine start';
/**
 * With this timer, a lie with words checks that it has arrived. Saved runs of 0.6.0 lack it, and must still
 * replay: the host draws no random number for it, and a replay does not demand it in a recording.
 */
export const lieCheckTimer = 'byzantine check';

/** Work that a core must hand to its host. */
export type HostJob = CryptoJob | CoinFlipJob | SignRequestsJob;
export type JobResult = CryptoResult | CoinFlipResult | SignRequestsResult;

/** Work that needs keys. */
export type CryptoJob = AggregateJob | ThresholdJob;
export type CryptoResult = AggregateAnswer | ThresholdAnswer;

/** Asks for a private random integer from 0 to `below` - 1. `below` is at most 2^32. */
export interface CoinFlipJob {
  readonly type: 'flip';
  readonly below: number;
}
export interface CoinFlipResult {
  readonly type: 'flipped';
  readonly value: number;
}

/** What a core wants the host to do, performed strictly in this order. */
export type Effect<M, N> =
  /** The host makes the writes durable, as with fsync, before any later effect leaves the machine (K2). */
  | { readonly type: 'persist'; readonly writes: readonly Write[] }
  /** Sends `message`. `to` may include the sender, which thus gets its own acknowledgement once it is durable (K4). */
  | { readonly type: 'send'; readonly to: readonly ReplicaId[]; readonly message: M }
  /** The host draws the delay uniformly from [ticksMin, ticksMax]. Setting a timer again replaces it. */
  | {
      readonly type: 'setTimer';
      readonly timer: string;
      readonly ticksMin: Ticks;
      readonly ticksMax: Ticks;
    }
  | { readonly type: 'cancelTimer'; readonly timer: string }
  /** `command` was executed at `index` (from 1, without gaps). `null` for an entry without a command. */
  | {
      readonly type: 'apply';
      readonly index: number;
      readonly command: Command | null;
      /** The member whose client sent `command`. Screens need it to hide what a removed guest wrote. */
      readonly writer?: ReplicaId;
      readonly result: Result;
    }
  /** The service now holds everything executed up to `index`, taken from a snapshot instead of applied. */
  | { readonly type: 'restore'; readonly index: number }
  /** In a protocol without a log: the store has applied a write by `writer`. Other replicas may use another order. */
  | { readonly type: 'take'; readonly command: StoreCommand; readonly writer: ReplicaId }
  | { readonly type: 'reply'; readonly to: ClientId; readonly reply: ClientReply }
  /** Asks the host to run `job`. An `answer` event brings the result later, unless the replica crashes first. */
  | { readonly type: 'ask'; readonly job: HostJob }
  /** Something to show on screens: a change of role, a refusal with its reason. */
  | { readonly type: 'note'; readonly note: N };

/**
 * One replica of one protocol. `step` is total: no input from outside makes it throw; assertions only guard against our
 * own bugs. The same state and event give the same effects.
 *
 * @typeParam M messages between replicas
 * @typeParam S the state, which checkers and screens may read but never write
 * @typeParam N notes
 */
export interface Replica<M, S, N> {
  readonly state: Readonly<S>;
  step(event: Event<M>): readonly Effect<M, N>[];
  /** Called after the last step. A replica that runs a student's file releases its sandbox for reuse. */
  close?(): void;
}

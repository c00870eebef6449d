/** The trace: one event per step of a replica. Screens, checkers, exports and replays read only this. */
import type {
  ClientMessage,
  ClientReply,
  Result,
} from '#protocols/shared/contract/service/client.ts';
import type { Command, StoreCommand } from '#protocols/shared/contract/service/commands.ts';
import type { ClientId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import type {
  JobResult,
  HostJob,
  OperatorRequest,
  Ticks,
} from '#protocols/shared/contract/replica.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';

/** Names one step of a replica within an epoch. */
export type ReplicaStepId = readonly [incarnation: number, number: number];

/** The input of a step. */
export type TracedCause<M> =
  | { readonly type: 'start'; readonly incarnation: number; readonly records: number }
  /** A received message. It may be unverified, because a vote that arrives after the decision is not checked. */
  | {
      readonly type: 'receive';
      readonly from: ReplicaId;
      readonly message: M;
      /** The step of `from` that sent the message, according to its envelope. Absent if a replica sent it to itself. */
      readonly sentIn?: ReplicaStepId;
    }
  | { readonly type: 'timeout'; readonly timer: string; readonly silentTicks: Ticks }
  | { readonly type: 'wake'; readonly elapsedTicks: Ticks }
  | { readonly type: 'request'; readonly requests: readonly ClientMessage[] }
  | { readonly type: 'operate'; readonly operation: OperatorRequest }
  | { readonly type: 'answer'; readonly answer: JobResult }
  /** A person has sent edited messages, which are the step's effects. The core took no part in it. */
  | { readonly type: 'edit' };

/** An effect of a step as the trace records it: with the chosen random timeout, and only a count of writes. */
export type TracedEffect<M, N> =
  | { readonly type: 'persist'; readonly records: number }
  | { readonly type: 'send'; readonly to: readonly ReplicaId[]; readonly message: M }
  | { readonly type: 'setTimer'; readonly timer: string; readonly ticks: Ticks }
  | { readonly type: 'cancelTimer'; readonly timer: string }
  | {
      readonly type: 'apply';
      readonly index: number;
      readonly command: Command | null;
      readonly writer?: ReplicaId;
      readonly result: Result;
    }
  | { readonly type: 'restore'; readonly index: number }
  | { readonly type: 'take'; readonly command: StoreCommand; readonly writer: ReplicaId }
  | { readonly type: 'reply'; readonly to: ClientId; readonly reply: ClientReply }
  | { readonly type: 'ask'; readonly job: HostJob }
  | { readonly type: 'note'; readonly note: N };

export interface TraceEvent<M, N> {
  readonly replica: ReplicaId;
  readonly incarnation: number;
  /** The step's number within this incarnation, from 1. A gap means that events are missing. */
  readonly number: number;
  /** Milliseconds since 1970 on the replica's own machine. */
  readonly at: number;
  readonly lamport: number;
  readonly clock: readonly number[];
  readonly cause: TracedCause<M>;
  readonly effects: readonly TracedEffect<M, N>[];
}

/** A step with its whole messages, and the state of its replica right after it. */
export interface SummarizedStep {
  readonly event: TraceEvent<unknown, unknown>;
  readonly summary: ReplicaSummary;
}

/** The interface through which a lesson controls and observes a replica. */
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import type { Result } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import type { ReplicaControls, ReplicaSettings } from '#runtime/controls/actions.ts';
import type { ApplicationClient } from '../applications/applications.ts';
import type { UnstoredWrites } from '#runtime/host/storage/disk-cache.ts';
import type { SummarizedStep } from '#runtime/host/trace/trace.ts';
import type { ReplicaReport } from '../messages.ts';

/** An event of the protocol, with its fields. */
export interface ProtocolEvent {
  readonly note: string;
  readonly [field: string]: unknown;
}

export interface LessonReplicaState {
  readonly epoch: number;
  readonly condition: ReplicaReport['condition'];
  readonly summary: ReplicaSummary;
  readonly store: readonly (readonly [string, string])[];
  /** How many messages the replica has sent, by kind. */
  readonly sent: Readonly<Record<string, number>>;
  /** Whether the replica's owner has changed a setting. Link faults that others have set do not count. */
  readonly hasSettings: boolean;
  /** The settings in effect. The link faults may include those that the other end has set. */
  readonly settings: ReplicaSettings;
  /** The writes that a lying disk keeps only in memory, or has lost in the crash; `null` if there are none. */
  readonly unstored: UnstoredWrites | null;
  readonly lies: readonly Behaviour[];
  /** Whether the code of `lies` has yet to load. Until then the replica is honest. */
  readonly isLoadingLies: boolean;
}

/**
 * Called when a client command is answered.
 * @param ms the latency of the command
 * @param sends how often the client has sent its request
 */
export type AnswerCallback = (result: Result, ms: number, sends: number) => void;

/**
 * Controls one replica and its client as a person would, and reads their state. The replica runs in a tab or in a
 * simulated cluster.
 */
export interface LessonReplica extends ReplicaControls {
  /** The replica's current state; `null` until it has started. */
  state(): LessonReplicaState | null;
  /** Calls `onAnswer` when the command that its client sent last is answered. */
  awaitAnswer(onAnswer: AnswerCallback): void;
  /** Calls `onStep` after every step of its replica, until the cluster ends. */
  watchSteps(onStep: (step: SummarizedStep) => void): void;
  /** A uniformly random 32-bit unsigned integer, from the device or from the seed of a simulated cluster. */
  random(): number;
  /** The client of the cluster's application; `null` if there is none, or until the client is ready. */
  application?(): ApplicationClient | null;
  /** Plays the steps of the cluster's scenario after the tick `after`, up to `until`. Only a simulated cluster can. */
  play?(after: number, until: number): void;
}

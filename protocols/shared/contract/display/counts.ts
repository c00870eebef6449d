/**
 * How a protocol describes its message counts for screens: what a decision takes in theory, and what each message sent
 * is for. Only messages between distinct replicas count; a multicast to k replicas counts as k.
 */
import type { ReplicaId } from '../ids.ts';
import type { ReplicaSummary } from './summary.ts';

/** Messages that are counted together. */
export interface CountedKind {
  readonly id: string;
  /** The label of this kind of message, for example `appends with entries`. */
  readonly title: string;
}

/** The theoretical count in one situation, for `n` replicas that are all up. */
export interface CountFormula {
  /** The situation, for example `by itself`. */
  readonly title: string;
  /** The formula, for example `4(n − 1)`. */
  readonly text: string;
  /** Messages of one decision by kind; kinds not named are not sent. */
  perDecision(n: number): Readonly<Record<string, number>>;
}

/** Messages between distinct replicas by kind. Missing kinds are not sent. */
export type MessageCounts<M extends { readonly type: string }> = Readonly<
  Partial<Record<M['type'], number>>
>;

/** A received message, the cause of the messages sent in the same step. */
export interface CausingMessage<M> {
  readonly from: ReplicaId;
  readonly message: M;
}

/** Assigns kinds to messages. It sees everything that one replica receives and sends, in order. */
export interface MessageClassifier<M> {
  /** A step begins, caused by this message, or by something else (`null`). */
  beginStep(cause: CausingMessage<M> | null): void;
  /** Classifies a message to another replica, and returns the id of its kind. */
  classify(to: ReplicaId, message: M): string;
}

export interface MessageCountSpec<M> {
  /** Set if a decision takes a random number of phases or rounds. All counts are then per phase or round. */
  readonly countedPer?: 'phase' | 'round';
  /** Kinds that make up decisions, in the order they are sent. A round has n − 1 messages of the first kind. */
  readonly kinds: readonly CountedKind[];
  /** Kinds that belong to no decision, and retransmissions. */
  readonly overheadKinds: readonly CountedKind[];
  /** The theoretical message counts, the most expensive case first. There is at least one. */
  readonly formulas: readonly CountFormula[];
  /** How many decisions a replica has reached since the start of the epoch. */
  decisionCount(summary: ReplicaSummary): number;
  createClassifier(): MessageClassifier<M>;
}

/** The ids of all kinds that a protocol counts; none if it has no `messageCounts`. */
export const countedKindIds = (
  counts: Pick<MessageCountSpec<unknown>, 'kinds' | 'overheadKinds'> | undefined,
): string[] => (counts ? [...counts.kinds, ...counts.overheadKinds].map(({ id }) => id) : []);

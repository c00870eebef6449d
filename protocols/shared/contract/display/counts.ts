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

/** A message that a replica sends, to another replica or to itself. */
export interface OutgoingMessage<M> {
  readonly message: M;
  /** The kind that the {@link MessageClassifier} gave it; `null` if it goes to the sender itself. */
  readonly kind: string | null;
  /** The received message that caused the step, if any. It may be unverified. */
  readonly cause: CausingMessage<M> | null;
}

/**
 * Tells how a leader's change shows in the messages of one replica. An era is a term, a view, a ballot or the like.
 * `LeaderChangeTally` has the definition of what is counted. It asks once for each receiver, first `eraSought`.
 */
export interface LeaderChangeClassifier<M> {
  /** Takes each received message, also one that causes no other. */
  remember?(message: M): void;
  /**
   * For a message that replaces a leader, or runs again what the old one began: the era of the new leader, or
   * {@link unknownEra}. `null` for any other message.
   */
  eraSought(sent: OutgoingMessage<M>): number | null;
  /**
   * For a message which shows that the sender leads or follows a leader: the era that the last leader's change began.
   * Any lower number, such as 0, says that no change has happened. `null` for any other message.
   */
  eraServed(sent: OutgoingMessage<M>): number | null;
}

/** The era of a leader that is still to be chosen. */
export const unknownEra = Infinity;

export interface LeaderChangeSpec<M> {
  /** The types of messages that screens list for a change, in the order they are sent. The rest are {@link otherType}. */
  readonly types: readonly string[];
  /** What a reader must know to compare this protocol's count with another's. */
  readonly caveat?: string;
  createClassifier(): LeaderChangeClassifier<M>;
}

export const otherType = 'other';

/** All names under which the messages of a leader's change are counted. */
export const leaderChangeTypes = (
  counts: Pick<MessageCountSpec<unknown>, 'leaderChange'> | undefined,
): string[] => [...(counts?.leaderChange?.types ?? []), otherType];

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
  /** Absent if the protocol has no leader to change. */
  readonly leaderChange?: LeaderChangeSpec<M>;
}

/** The ids of all kinds that a protocol counts; none if it has no `messageCounts`. */
export const countedKindIds = (
  counts: Pick<MessageCountSpec<unknown>, 'kinds' | 'overheadKinds'> | undefined,
): string[] => (counts ? [...counts.kinds, ...counts.overheadKinds].map(({ id }) => id) : []);

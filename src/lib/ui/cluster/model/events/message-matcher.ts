/**
 * Matches receive events in traces with their send events. A receive event names the sending step, and the sender's own
 * trace must show the same message in that step. If either event is missing, there is no match.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { MessageSummary } from '#protocols/shared/contract/display/summary.ts';
import type { WireTraceEvent } from '#runtime/host/trace/trace-wire.ts';
import type { ReplicaStepId } from '#runtime/host/trace/trace.ts';
import type { StepVectorClock, SpaceTimePoint } from './space-time-chart.ts';

/** The most unmatched messages kept per sender. Older ones were lost, or their receipt was not traced. */
const expectedMax = 512;
/** How many matched messages are kept per sender, because a duplicate may still arrive. */
const receivedMax = 256;

/** One message to one receiver. */
export interface SentMessage {
  readonly to: ReplicaId;
  readonly message: MessageSummary;
  /** The step that sent the message, and the sender's vector clock after that step. */
  readonly sentIn: ReplicaStepId;
  readonly knows: StepVectorClock;
  /** The diagram's point that sent the message; absent if that step is not drawn. */
  point?: SpaceTimePoint;
  /** The point that first received the message; absent if this screen knows of no receipt. */
  arrived?: SpaceTimePoint;
}

type Receipt = Extract<WireTraceEvent<unknown>['cause'], { type: 'receive' }>;

/** The messages that a step of `seat` sends to others. */
export const messagesSentBy = (
  seat: ReplicaId,
  { effects }: WireTraceEvent<unknown>,
): readonly Pick<SentMessage, 'to' | 'message'>[] =>
  effects.flatMap((effect) =>
    effect.type === 'send'
      ? effect.to.filter((to) => to !== seat).map((to) => ({ to, message: effect.message }))
      : [],
  );

export class MessageMatcher {
  /** The unmatched and the matched messages of each sender, oldest first. */
  readonly #expected = new Map<ReplicaId, SentMessage[]>();
  readonly #received = new Map<ReplicaId, SentMessage[]>();

  add(
    from: ReplicaId,
    sent: readonly Pick<SentMessage, 'to' | 'message'>[],
    step: Pick<SentMessage, 'sentIn' | 'knows'>,
  ): readonly SentMessage[] {
    const sendings = sent.map((one): SentMessage => ({ ...one, ...step }));
    const expected = [...(this.#expected.get(from) ?? []), ...sendings];
    this.#expected.set(from, expected.slice(-expectedMax));
    return sendings;
  }

  /** Finds the send that matches a message received by `to`; `null` if unknown. A duplicate matches the same send. */
  receive(to: ReplicaId, { from, message, sentIn }: Receipt): SentMessage | null {
    if (!sentIn) return null;
    const matches = (one: SentMessage): boolean =>
      one.sentIn[1] === sentIn[1] &&
      one.sentIn[0] === sentIn[0] &&
      one.to === to &&
      isSame(one.message, message);
    const expected = this.#expected.get(from) ?? [];
    const received = this.#received.get(from) ?? [];
    // Search from the newest: sends whose receipts were not traced stay in the list.
    const place = expected.findLastIndex(matches);
    const sentMessage = expected[place];
    if (!sentMessage) return received.findLast(matches) ?? null;
    expected.splice(place, 1);
    if (received.push(sentMessage) > receivedMax) received.shift();
    this.#received.set(from, received);
    return sentMessage;
  }
}

const isSame = (one: MessageSummary, other: MessageSummary): boolean =>
  one.name === other.name &&
  one.term === other.term &&
  one.shape === other.shape &&
  one.heavy === other.heavy;

/**
 * Matches each received message with the sent one. Messages have no ids in a trace, but every step carries a vector
 * clock. The receiver's clock tells how many steps the sender had taken when the message left.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { MessageSummary } from '#protocols/shared/contract/summary.ts';
import type { WireTraceEvent } from '#runtime/host/trace-wire.ts';
import type { StepVectorClock, SpaceTimePoint } from './space-time-chart.ts';

/** Messages of one sender that are still expected somewhere. Older ones were lost, or their receipts are not shown. */
const expectedMax = 512;

const noSteps = { shown: 0, leftOut: 0 };

/** One message to one receiver. */
export interface SentMessage {
  readonly to: ReplicaId;
  readonly message: MessageSummary;
  /** The sender's step: its number, its Lamport time, and what the sender knew after it. */
  readonly number: number;
  readonly lamport: number;
  readonly knows: StepVectorClock;
  /** Where it left; absent if that step is not drawn. */
  point?: SpaceTimePoint;
  /** Where it arrived; absent if it did not, or if this screen does not know. */
  arrived?: SpaceTimePoint;
  /** Set when a later message has arrived over the same link: this one is lost, or is held back. */
  isOvertaken?: true;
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
  /** In the order of the vector clocks. */
  readonly #voters: readonly ReplicaId[];
  readonly #expected = new Map<ReplicaId, SentMessage[]>();
  /** By sender: the number of its last step in the traces, and of the last one that they left out. */
  readonly #steps = new Map<ReplicaId, { readonly shown: number; readonly leftOut: number }>();

  constructor(voters: readonly ReplicaId[]) {
    this.#voters = voters;
  }

  /** `seat` starts again, and counts its steps from 1. */
  restart(seat: ReplicaId): void {
    this.#expected.delete(seat);
    this.#steps.delete(seat);
  }

  add(
    from: ReplicaId,
    sent: readonly Pick<SentMessage, 'to' | 'message'>[],
    { event, knows }: { readonly event: WireTraceEvent<unknown>; readonly knows: StepVectorClock },
  ): readonly SentMessage[] {
    const { number, lamport } = event;
    const before = this.#steps.get(from) ?? noSteps;
    const leftOut = number > before.shown + 1 ? number - 1 : before.leftOut;
    this.#steps.set(from, { shown: number, leftOut });
    const sendings = sent.map((one): SentMessage => ({ ...one, number, lamport, knows }));
    const expected = [...(this.#expected.get(from) ?? []), ...sendings];
    this.#expected.set(from, expected.slice(-expectedMax));
    return sendings;
  }

  /** The sent message that `to` received with `event`; `null` if it is not known. */
  receive(
    to: ReplicaId,
    { from, message }: Receipt,
    event: WireTraceEvent<unknown>,
  ): SentMessage | null {
    const expected = this.#expected.get(from) ?? [];
    const steps = event.clock[this.#voters.indexOf(from)] ?? Infinity;
    // Links keep the order. So it is the last possible one, and equal ones before it were lost.
    const found = expected.findLastIndex(
      (one) =>
        one.number <= steps &&
        one.lamport < event.lamport &&
        one.to === to &&
        isSame(one.message, message),
    );
    const sentMessage = expected[found];
    if (!sentMessage) return null;
    // A step that the traces left out is a likelier sender than a message that was overtaken.
    const { shown, leftOut } = this.#steps.get(from) ?? noSteps;
    if (sentMessage.isOvertaken && (leftOut > sentMessage.number || steps > shown)) return null;
    for (const earlier of expected.slice(0, found)) {
      if (earlier.to === to) earlier.isOvertaken = true;
    }
    expected.splice(found, 1);
    return sentMessage;
  }
}

const isSame = (one: MessageSummary, other: MessageSummary): boolean =>
  one.name === other.name &&
  one.term === other.term &&
  one.shape === other.shape &&
  one.heavy === other.heavy;

/** Finds the messages of a saved run: when each left, and when it arrived, if it did. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { WireTraceEvent } from '#runtime/host/trace-wire.ts';
import { flightVisibleMsMin, type InFlightMessage } from '#ui/cluster/model/in-flight-messages.ts';
import {
  messagesSentBy,
  MessageMatcher,
  type SentMessage,
} from '#ui/cluster/model/events/message-matcher.ts';

/**
 * A message counts as lost only if its receiver's recording continues for `settled` × `flightVisibleMsMin` after it was
 * sent.
 */
const settled = 6;

type Flight = { -readonly [Field in keyof InFlightMessage]: InFlightMessage[Field] };

export class PlaybackInFlightMessages {
  readonly #sendings = new MessageMatcher();
  readonly #all: Flight[] = [];
  readonly #open = new Map<SentMessage, Flight>();
  /** When each replica took its last step. */
  readonly #lastAt = new Map<ReplicaId, number>();
  /** For each key `sender receiver`: the arrival time of the last message that could not be matched to a send. */
  readonly #unmatchedAt = new Map<string, number>();

  /** Records the next step of `seat`: the message that it received, and those that it sent. */
  add(seat: ReplicaId, incarnation: number, event: WireTraceEvent<unknown>): void {
    const { at, cause } = event;
    this.#lastAt.set(seat, at);
    const received = cause.type === 'receive' ? this.#sendings.receive(seat, cause) : null;
    if (cause.type === 'receive' && !received) this.#unmatchedAt.set(`${cause.from} ${seat}`, at);
    const arrived = received && this.#open.get(received);
    if (arrived) {
      arrived.durationMs = Math.max(flightVisibleMsMin, at - arrived.startedAt);
      this.#open.delete(received);
    }
    const sent = messagesSentBy(seat, event);
    const sentIn = [incarnation, event.number] as const;
    for (const sending of this.#sendings.add(seat, sent, { sentIn, knows: new Map() })) {
      const { to, message } = sending;
      const id = this.#all.length + 1;
      const flight = { id, from: seat, to, message, startedAt: at, durationMs: flightVisibleMsMin };
      this.#all.push(flight);
      this.#open.set(sending, flight);
    }
  }

  /** All messages in the order in which they left. Those that never arrived are marked as lost. */
  end(): readonly InFlightMessage[] {
    for (const flight of this.#open.values()) {
      // Assume a loss only if the receiver's recording continues long enough: its last messages may be unrecorded.
      const isKnown =
        (this.#lastAt.get(flight.to) ?? -Infinity) >
        flight.startedAt + settled * flightVisibleMsMin;
      const mayHaveArrived =
        (this.#unmatchedAt.get(`${flight.from} ${flight.to}`) ?? -Infinity) >= flight.startedAt;
      if (isKnown && !mayHaveArrived) flight.lost = true;
    }
    this.#open.clear();
    return this.#all;
  }
}

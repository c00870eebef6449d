/** Finds the messages of a saved run: when each left, and when it arrived, if it did. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ShownEvent } from '#runtime/host/trace-wire.ts';
import { visibleMs, type FlightView } from '#ui/cluster/model/flights.ts';
import { sentBy, Sendings, type Sending } from '#ui/cluster/model/story/sendings.ts';

/** Slow messages have arrived after this many times the shortest time that one is shown. */
const settled = 6;

type Flight = { -readonly [Field in keyof FlightView]: FlightView[Field] };

export class PlayedFlights {
  readonly #sendings: Sendings;
  readonly #all: Flight[] = [];
  readonly #open = new Map<Sending, Flight>();
  /** When each replica took its last step. */
  readonly #lastAt = new Map<ReplicaId, number>();

  /** @param voters in the order of the vector clocks */
  constructor(voters: readonly ReplicaId[]) {
    this.#sendings = new Sendings(voters);
  }

  /** Takes the next step of `seat`. */
  add(seat: ReplicaId, event: ShownEvent<unknown>): void {
    const { at, cause } = event;
    this.#lastAt.set(seat, at);
    if (cause.type === 'start') this.#sendings.restart(seat);
    const received = cause.type === 'receive' ? this.#sendings.receive(seat, cause, event) : null;
    const arrived = received && this.#open.get(received);
    if (arrived) {
      arrived.durationMs = Math.max(visibleMs, at - arrived.startedAt);
      this.#open.delete(received);
    }
    const sent = sentBy(seat, event);
    for (const sending of this.#sendings.add(seat, sent, { event, knows: new Map() })) {
      const { to, message } = sending;
      const id = this.#all.length + 1;
      const flight = { id, from: seat, to, message, startedAt: at, durationMs: visibleMs };
      this.#all.push(flight);
      this.#open.set(sending, flight);
    }
  }

  /** All messages in the order in which they left. Those that never arrived are marked as lost. */
  end(): readonly FlightView[] {
    for (const flight of this.#open.values()) {
      // The last messages that a replica received may be missing in its recording.
      const isKnown =
        (this.#lastAt.get(flight.to) ?? -Infinity) > flight.startedAt + settled * visibleMs;
      if (isKnown) flight.lost = true;
    }
    this.#open.clear();
    return this.#all;
  }
}

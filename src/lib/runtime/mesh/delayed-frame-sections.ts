/** Queues the frame sections (payloads) for one peer while an injected delay or the timing profile holds them back. */
import { meshLimits } from './limits.ts';
import type { FrameSection } from './transport.ts';

interface Flight {
  readonly section: FrameSection;
  readonly sentAt: number;
  dueAt: number;
}

export class DelayedFrameSections {
  /** The sections in flight, sorted by `dueAt` and then in the order in which they were sent. */
  #flights: Flight[] = [];
  #bytes = 0;
  /** When the last in-order section arrives. Later in-order sections must not arrive before it. */
  #lastDueAt = -Infinity;

  get size(): number {
    return this.#flights.length;
  }

  /** When the next section is due; `null` if nothing is in flight. */
  get nextDueAt(): number | null {
    return this.#flights[0]?.dueAt ?? null;
  }

  /** When an in-order section sent at `at` arrives. */
  arrivalOf(at: number, flightMs: number): number {
    return Math.max(at + flightMs, this.#lastDueAt);
  }

  /** Queues a section, or returns `false` if the queue is full. Later sections may overtake a `late` one. */
  add(flight: Flight, order: 'in-order' | 'late'): boolean {
    const { section, dueAt } = flight;
    const size = section.bytes.byteLength;
    const crowded = this.#flights.length >= meshLimits.heldSectionsMax;
    if (crowded || this.#bytes + size > meshLimits.heldBytesMax) return false;
    if (order === 'in-order') this.#lastDueAt = dueAt;
    let at = this.#flights.length;
    while (at > 0 && (this.#flights[at - 1] as Flight).dueAt > dueAt) at--;
    this.#flights.splice(at, 0, flight);
    this.#bytes += size;
    return true;
  }

  /** Lets every section arrive at most `flightMs` after it was sent. The order stays. */
  shortenTo(flightMs: number): void {
    let latest = -Infinity;
    for (const flight of this.#flights) {
      latest = Math.max(latest, Math.min(flight.dueAt, flight.sentAt + flightMs));
      flight.dueAt = latest;
    }
    this.#lastDueAt = Math.min(this.#lastDueAt, latest);
  }

  /** Removes and returns what is due. Timers may fire a fraction of a millisecond early. */
  removeDue(now: number): FrameSection[] {
    const waiting = this.#flights.findIndex(({ dueAt }) => dueAt > now + 0.5);
    const count = waiting === -1 ? this.#flights.length : waiting;
    const due = this.#flights.splice(0, count).map(({ section }) => section);
    for (const { bytes } of due) this.#bytes -= bytes.byteLength;
    return due;
  }

  /** Drops all delayed sections, and returns their number. */
  dropAll(): number {
    const lost = this.#flights.length;
    this.#flights = [];
    this.#bytes = 0;
    this.#lastDueAt = -Infinity;
    return lost;
  }
}

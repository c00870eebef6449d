/** Lamport and vector clock of one replica, over its steps. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Envelope } from '../environment.ts';

/** A moment of a replica: its incarnation, and the Lamport time within it. */
export type LogicalMoment = readonly [incarnation: number, lamport: number];

/**
 * The length of a Lamport interval. Intervals let screens show a consistent cut (after Lai and Yang 1987): no reported
 * state depends on a step that another reported state lacks. A replica begins the next interval when it reports its
 * state, and it reports its state before it processes a message of a later interval.
 */
const intervalSteps = 4_096;

/** Caps `heard` at the size that the trace schema allows, so that Sybil senders cannot invalidate an honest trace. */
const heardMax = 2 * limits.votersMax;

export class LogicalClock {
  lamport = 0;
  /** The latest incarnation and Lamport time that each other replica has sent to this one. */
  readonly heard = new Map<ReplicaId, LogicalMoment>();
  readonly #voters: readonly ReplicaId[];
  readonly #seat: number;
  readonly #counts: number[];

  /** @param voters the replicas that have an entry in the vector clock; `self` need not be among them */
  constructor(self: ReplicaId, voters: readonly ReplicaId[]) {
    this.#voters = voters;
    this.#seat = voters.indexOf(self);
    this.#counts = voters.map(() => 0);
  }

  /** Merges the clocks of a message. Ignores Lamport times so far ahead that only a liar can send them. */
  observe(
    from: ReplicaId,
    { incarnation, lamport, clock }: Pick<Envelope<unknown>, 'incarnation' | 'lamport' | 'clock'>,
  ): void {
    const before = this.heard.get(from);
    if (!before || isLaterMoment([incarnation, lamport], before)) {
      this.heard.set(from, [incarnation, lamport]);
    }
    if (this.heard.size > heardMax) this.#forgetStranger();
    if (this.#isPossible(lamport)) this.lamport = Math.max(this.lamport, lamport);
    const sender = this.#voters.indexOf(from);
    for (let seat = 0; seat < this.#counts.length; seat++) {
      const count = clock[seat] ?? 0;
      // Always take the sender's own count, even if it is lower: a restarted replica counts from 0 again.
      const isNew = seat === sender || count > (this.#counts[seat] ?? 0);
      if (seat !== this.#seat && isNew) this.#counts[seat] = count;
    }
  }

  /** Whether a message with the time `lamport` belongs to a later interval. */
  isOfLaterInterval(lamport: number): boolean {
    return this.#isPossible(lamport) && intervalOf(lamport) > intervalOf(this.lamport);
  }

  beginInterval(): void {
    this.lamport = Math.min((intervalOf(this.lamport) + 1) * intervalSteps, limits.integerMax);
  }

  /** Counts one step of this replica; `events` is the number of its steps so far. */
  tick(events: number): void {
    // Cap the clock, so that a liar cannot push it beyond the largest integer that receivers accept.
    this.lamport = Math.min(this.lamport + 1, limits.integerMax);
    if (this.#seat >= 0) this.#counts[this.#seat] = events;
  }

  /** A copy of the vector clock: one count per seat, in the order of the roster. */
  vector(): readonly number[] {
    return this.#counts.slice();
  }

  #forgetStranger(): void {
    const oldest = [...this.heard.keys()].find((id) => !this.#voters.includes(id));
    if (oldest) this.heard.delete(oldest);
  }

  #isPossible(lamport: number): boolean {
    return lamport - this.lamport <= limits.clockLeadMax;
  }
}

export const isLaterMoment = (
  [incarnation, lamport]: LogicalMoment,
  [otherIncarnation, other]: LogicalMoment,
): boolean => (incarnation === otherIncarnation ? lamport > other : incarnation > otherIncarnation);

export const intervalOf = (lamport: number): number => Math.floor(lamport / intervalSteps);

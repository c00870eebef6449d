/**
 * Who may do what in the replicated service (T10). Keys cost nothing, and a leader can propose any request. So rights
 * are decided where commands execute, from the genesis and the log alone, and are equal on all replicas.
 *
 * 1. A member with a *grant* has its own share of the client table, the store and the pools. The genesis gives the first
 *    grants.
 * 2. All other keys are *strangers*, and have one small share together. So a latecomer can write before its grant, and a
 *    thousand made-up keys get no more than one.
 * 3. `grant`, `withdraw` and `stop` are *orders*. An order takes effect when the founder sends it, or when so many seats
 *    have sent it that one of them is honest. The seats thus stand in for an absent founder, and for deputies.
 */
import * as v from 'valibot';
import { evictOldest } from '#protocols/shared/kit/collections/bounded-map.ts';
import { replicaIdSchema } from './client.ts';
import type { Order } from './commands.ts';
import type { MemberId, ReplicaId } from '../ids.ts';
import { limits } from '../limits.ts';
import { faultsTolerated, majority } from '../quorum.ts';

export const strangers = 'strangers';

/** Whose part of a resource a request uses. */
export type Share = MemberId | typeof strangers;

const idsSchema = (max: number) => v.pipe(v.array(replicaIdSchema), v.maxLength(max));

/** The grants that the founder and a full roster leave. */
export const initialMembersMax = limits.grantsMax - limits.votersMax - 1;

/** The rights at the start of an epoch. */
export const initialRightsSchema = v.strictObject({
  /** `null`: only seats give orders. */
  founder: v.nullable(replicaIdSchema),
  seats: idsSchema(limits.votersMax),
  /** Who has a grant besides the founder and the seats. */
  members: idsSchema(initialMembersMax),
  /** If so, an order needs f + 1 seats; otherwise a majority. */
  toleratesLiars: v.boolean(),
});
export type InitialRights = v.InferOutput<typeof initialRightsSchema>;

/** Everybody is a stranger, and no order takes effect. */
export const noRights: InitialRights = {
  founder: null,
  seats: [],
  members: [],
  toleratesLiars: false,
};

/** The end of the epoch, or the change of this member's grant. */
type Subject = MemberId | 'stop';

/** One order for each grant that could be given or withdrawn, so an honest seat loses none. */
const subjectsPerSeatMax = limits.grantsMax;

/** What the log has made of the initial rights. */
export const rightsStateSchema = v.strictObject({
  seats: idsSchema(limits.votersMax),
  granted: idsSchema(limits.grantsMax),
  /** For each of `seats`: its orders that wait for other seats, oldest first. */
  waiting: v.pipe(
    v.array(
      v.pipe(
        v.array(v.union([v.literal('stop'), replicaIdSchema])),
        v.maxLength(subjectsPerSeatMax),
      ),
    ),
    v.maxLength(limits.votersMax),
  ),
});
type RightsState = v.InferOutput<typeof rightsStateSchema>;

/** How many of `n` seats must send an order, if `f` of them may lie. */
export const seatsForOrder = (n: number, f: number): number => (f > 0 ? f + 1 : majority(n));

export class Rights {
  readonly #founder: MemberId | null;
  readonly #toleratesLiars: boolean;
  #granted: Set<MemberId>;
  /** By seat: its orders that wait for other seats. */
  #waiting = new Map<ReplicaId, Set<Subject>>();

  constructor({ founder, seats, members, toleratesLiars }: InitialRights) {
    this.#founder = founder;
    this.#toleratesLiars = toleratesLiars;
    this.#granted = new Set([...(founder ? [founder] : []), ...seats, ...members]);
    this.setSeats(seats);
  }

  /** The number of members with a grant. */
  get grants(): number {
    return this.#granted.size;
  }

  shareOf(member: MemberId): Share {
    return this.#granted.has(member) ? member : strangers;
  }

  /**
   * Counts `order` as the word of `sender`, and returns whether it takes effect now. If so, the caller performs it. A
   * grant or a withdrawal that would change nothing holds anyway, and takes back the sender's word for the opposite.
   */
  authorize(sender: MemberId, order: Order): boolean {
    const subject = order.op === 'stop' ? 'stop' : order.member;
    const own = this.#waiting.get(sender);
    if (sender !== this.#founder && !own) return false;
    if (order.op !== 'stop' && this.#granted.has(order.member) === (order.op === 'grant')) {
      own?.delete(subject);
      return true;
    }
    own?.add(subject);
    if (own) evictOldest(own, subjectsPerSeatMax);
    const all = [...this.#waiting.values()];
    const seats = all.filter((subjects) => subjects.has(subject)).length;
    if (sender !== this.#founder && seats < this.#seatsNeeded) return false;
    for (const subjects of all) subjects.delete(subject);
    return true;
  }

  grant(member: MemberId): void {
    this.#granted.add(member);
  }

  /** `member` becomes a stranger. It stays in the client table, so none of its requests executes twice. */
  withdraw(member: MemberId): void {
    this.#granted.delete(member);
  }

  /** The log has changed the voters. Those that stay keep their word. */
  setSeats(seats: readonly ReplicaId[]): void {
    this.#waiting = new Map(seats.map((seat) => [seat, this.#waiting.get(seat) ?? new Set()]));
  }

  /** Equal rights serialise to equal texts. */
  snapshot(): RightsState {
    return {
      seats: [...this.#waiting.keys()],
      granted: [...this.#granted].sort(),
      waiting: [...this.#waiting.values()].map((subjects) => [...subjects]),
    };
  }

  restore({ seats, granted, waiting }: RightsState): void {
    this.#granted = new Set(granted);
    this.#waiting = new Map(seats.map((seat, i) => [seat, new Set(waiting[i])]));
  }

  get #seatsNeeded(): number {
    const n = this.#waiting.size;
    return seatsForOrder(n, this.#toleratesLiars ? faultsTolerated(n) : 0);
  }
}

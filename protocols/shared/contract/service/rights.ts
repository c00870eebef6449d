/**
 * Access control and quotas of the replicated service (T10). Anybody can generate keys, and a leader can propose any
 * request. So replicas decide rights when a command executes, from the genesis and the log alone, and all decide alike.
 *
 * A member with a *grant* has its own quota in the client table, the store and the request pools. The genesis gives the
 * first grants. All other keys (*strangers*) use one small *common quota*. So a latecomer can write before its grant, and
 * a thousand Sybil identities get no more than one key does.
 *
 * `grant`, `withdraw` and `stop` are *admin commands* (*orders*). One takes effect when the founder sends it, or when so
 * many seats have sent it that one of them is honest. The seats can thus act for an absent founder, and for deputies.
 */
import * as v from 'valibot';
import { evictOldest } from '#protocols/shared/kit/collections/bounded-map.ts';
import { replicaIdSchema } from './client.ts';
import type { AdminCommand } from './commands.ts';
import type { MemberId, ReplicaId } from '../ids.ts';
import { limits } from '../limits.ts';
import { faultsTolerated, majority } from '../quorum.ts';

export const commonQuota = 'strangers';

/** The quota that a request is charged to: its member's own, or the common one. */
export type QuotaId = MemberId | typeof commonQuota;

const idsSchema = (max: number) => v.pipe(v.array(replicaIdSchema), v.maxLength(max));

/** The grants that remain after the founder and a full roster have theirs. */
export const initialMembersMax = limits.grantsMax - limits.votersMax - 1;

/** The rights at the start of an epoch. */
export const initialRightsSchema = v.strictObject({
  /** The member who can issue admin commands alone; `null` if only a quorum of seats can issue them. */
  founder: v.nullable(replicaIdSchema),
  seats: idsSchema(limits.votersMax),
  /** The members that have a grant, besides the founder and the seats. */
  members: idsSchema(initialMembersMax),
  /** If set, an admin command needs f + 1 seats; otherwise a majority. */
  toleratesLiars: v.boolean(),
});
export type InitialRights = v.InferOutput<typeof initialRightsSchema>;

/** Nobody has a grant, and no admin command takes effect. */
export const noRights: InitialRights = {
  founder: null,
  seats: [],
  members: [],
  toleratesLiars: false,
};

/** What seats vote on: a change of this member's grant, or the end of the epoch. */
type VoteSubject = MemberId | 'stop';

/** A seat may have one open vote for each possible grant, so an honest seat loses none. */
const votesPerSeatMax = limits.grantsMax;

/** The current rights, as a checkpoint stores them. */
export const rightsStateSchema = v.strictObject({
  seats: idsSchema(limits.votersMax),
  granted: idsSchema(limits.grantsMax),
  /** For each of `seats`: its votes for admin commands that still lack a quorum, oldest first. */
  waiting: v.pipe(
    v.array(
      v.pipe(v.array(v.union([v.literal('stop'), replicaIdSchema])), v.maxLength(votesPerSeatMax)),
    ),
    v.maxLength(limits.votersMax),
  ),
});
type RightsState = v.InferOutput<typeof rightsStateSchema>;

/** How many of `n` seats must send an admin command, if `f` of them may be Byzantine. */
export const adminQuorum = (n: number, f: number): number => (f > 0 ? f + 1 : majority(n));

export class Rights {
  readonly #founder: MemberId | null;
  readonly #toleratesLiars: boolean;
  #grantedMembers: Set<MemberId>;
  /** By seat: its votes for admin commands that still lack a quorum. */
  #adminVotes = new Map<ReplicaId, Set<VoteSubject>>();

  constructor({ founder, seats, members, toleratesLiars }: InitialRights) {
    this.#founder = founder;
    this.#toleratesLiars = toleratesLiars;
    this.#grantedMembers = new Set([...(founder ? [founder] : []), ...seats, ...members]);
    this.setSeats(seats);
  }

  /** The number of members with a grant. */
  get grantCount(): number {
    return this.#grantedMembers.size;
  }

  quotaOf(member: MemberId): QuotaId {
    return this.#grantedMembers.has(member) ? member : commonQuota;
  }

  /**
   * Counts `command` as a vote of `sender`, and returns whether it takes effect now. If so, the caller performs it. A
   * grant or a withdrawal that changes nothing succeeds at once, and cancels the sender's vote for the opposite.
   */
  authorize(sender: MemberId, command: AdminCommand): boolean {
    const subject = command.op === 'stop' ? 'stop' : command.member;
    const senderVotes = this.#adminVotes.get(sender);
    if (sender !== this.#founder && !senderVotes) return false;
    if (
      command.op !== 'stop' &&
      this.#grantedMembers.has(command.member) === (command.op === 'grant')
    ) {
      senderVotes?.delete(subject);
      return true;
    }
    senderVotes?.add(subject);
    if (senderVotes) evictOldest(senderVotes, votesPerSeatMax);
    const allVotes = [...this.#adminVotes.values()];
    const seats = allVotes.filter((subjects) => subjects.has(subject)).length;
    if (sender !== this.#founder && seats < this.#seatsNeeded) return false;
    for (const subjects of allVotes) subjects.delete(subject);
    return true;
  }

  grant(member: MemberId): void {
    this.#grantedMembers.add(member);
  }

  /** Moves `member` to the common quota. It stays in the client table, so none of its requests executes twice. */
  withdraw(member: MemberId): void {
    this.#grantedMembers.delete(member);
  }

  /** Called after a membership change. The seats that remain keep their open votes. */
  setSeats(seats: readonly ReplicaId[]): void {
    this.#adminVotes = new Map(
      seats.map((seat) => [seat, this.#adminVotes.get(seat) ?? new Set()]),
    );
  }

  /** The current rights for a checkpoint. Equal rights serialise to the same text. */
  snapshot(): RightsState {
    return {
      seats: [...this.#adminVotes.keys()],
      granted: [...this.#grantedMembers].sort(),
      waiting: [...this.#adminVotes.values()].map((subjects) => [...subjects]),
    };
  }

  restore({ seats, granted, waiting }: RightsState): void {
    this.#grantedMembers = new Set(granted);
    this.#adminVotes = new Map(seats.map((seat, i) => [seat, new Set(waiting[i])]));
  }

  get #seatsNeeded(): number {
    const n = this.#adminVotes.size;
    return adminQuorum(n, this.#toleratesLiars ? faultsTolerated(n) : 0);
  }
}

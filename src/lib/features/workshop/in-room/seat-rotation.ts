/**
 * Chooses the players of each lesson in turn. In a room with a hall, it brings them from there, and sends the previous
 * ones back.
 */
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import type { RoleCandidate } from '#features/workshop/lessons/lesson-run.ts';
import {
  seatQueueOf,
  seatHistorySchema,
  withSeatOffers,
  type SeatHistory,
} from '#features/workshop/lessons/roles/seat-queue.ts';
import { isReachableMember } from '#runtime/room/entry/guest-list.ts';
import { promoteGuests } from '#runtime/room/entry/promote-guests.ts';
import type { RoomHandle } from '#runtime/room/entry/room-entry.ts';

/** The turns are on this tab's disk, so they outlast a reload. Another facilitator counts its own. */
export class SeatRotation {
  readonly #handle: RoomHandle;
  /** `null` until it has been read from the disk. */
  #history: SeatHistory | null = null;

  constructor(handle: RoomHandle) {
    this.#handle = handle;
  }

  /**
   * Resolves to at most `seats` people who are members by then. With a hall, that takes up to `callMsMax`. If a guest
   * does not connect in that time, the next in line gets its seat.
   *
   * @param members the members who want a seat
   * @param staying those of them who get one in any case; that is no new turn
   */
  async fill(
    seats: number,
    members: readonly RoleCandidate[],
    staying: readonly MemberId[],
  ): Promise<readonly RoleCandidate[]> {
    const { hall, door, session } = this.#handle;
    const history = this.#history ?? (await this.#load());
    const here = members.flatMap(({ id }) => (session.isInHall(id) ? [] : id));
    const guests = (session.door.hall ? hall.guests : [])
      .filter(({ id, isPresent, hasSpoken }) => isPresent && hasSpoken && !here.includes(id))
      .filter(({ isWatching, isFlooding }) => !isWatching && !isFlooding)
      .filter(({ hasMissedCall, handSince }) => !hasMissedCall || handSince !== null);
    const queue = seatQueueOf({
      members: here,
      guests,
      history,
      random: session.options.platform.random,
    });
    const line = [...new Set([...here.filter((id) => staying.includes(id)), ...queue])];
    const seated = await promoteGuests(this.#handle, { line, seats, members: here });
    const offered = seated.filter((id) => !staying.includes(id));
    this.#history = withSeatOffers(history, offered);
    void session.options.seat.put(this.#key, this.#history as unknown as Json);
    // Members who only watch stay, as long as they are here.
    const leaving = (session.door.hall?.members ?? [])
      .filter((id) => !seated.includes(id) && !session.facilitators.includes(id))
      .filter((id) => here.includes(id) || !isReachableMember(session, id));
    if (leaving.length > 0) await door.sendToHall(leaving);
    return seated.map((id) => ({ id, isBot: false }));
  }

  async #load(): Promise<SeatHistory> {
    const stored = await this.#handle.session.options.seat.get(this.#key);
    const parsed = v.safeParse(seatHistorySchema, stored.ok ? stored.value : null);
    return parsed.success ? parsed.output : [];
  }

  get #key(): string {
    return `synod-turns/${this.#handle.code}/${this.#handle.session.id}`;
  }
}

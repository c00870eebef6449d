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
   * Resolves to at most `seats` people who are members by then. With a hall, that takes up to `promotionWaitMsMax`. If a guest
   * does not connect in that time, one of `members` keeps its place.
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
    const here = members.map(({ id }) => id);
    const guests = (session.door.hall ? hall.guests : []).filter(
      ({ id, isPresent, hasSpoken, isWatching, isFlooding }) =>
        isPresent && hasSpoken && !isWatching && !isFlooding && !here.includes(id),
    );
    const queue = seatQueueOf({
      members: here,
      guests,
      history,
      random: session.options.platform.random,
    });
    const ranked = [...new Set([...here.filter((id) => staying.includes(id)), ...queue])];
    const called = ranked.slice(0, seats).filter((id) => !here.includes(id));
    for (const id of called) hall.lowerHand(id);
    const arrived = called.length > 0 ? await promoteGuests(this.#handle, called) : [];
    const seated = ranked.filter((id) => here.includes(id) || arrived.includes(id)).slice(0, seats);
    const offered = [...new Set([...seated, ...called])].filter((id) => !staying.includes(id));
    this.#history = withSeatOffers(history, offered);
    void session.options.seat.put(this.#key, this.#history as unknown as Json);
    const leaving = [...here, ...called].filter(
      (id) => !seated.includes(id) && !session.facilitators.includes(id),
    );
    if (session.door.hall && leaving.length > 0) await door.sendToHall(leaving);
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

/**
 * Rotates the seats among people from lesson to lesson. In a room with a hall, it calls the new players from the hall,
 * and sends the previous players back.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { WorkshopRoom } from './workshop-room.ts';
import type { RoleCandidate } from '#features/workshop/lessons/lesson-run.ts';
import {
  seatQueueOf,
  seatHistorySchema,
  withSeatOffers,
  type SeatHistory,
} from '#features/workshop/lessons/roles/seat-queue.ts';
import type { DiskValue } from '#runtime/room/seats/member-storage.ts';

/** Keeps the history of who has had a seat on disk, so that it survives a reload. Each facilitator has its own. */
export class SeatRotation {
  readonly #handle: WorkshopRoom;
  readonly #storedHistory: DiskValue<SeatHistory>;
  /** The seats offered so far; `null` until the history has been read from the disk. */
  #history: SeatHistory | null = null;

  constructor(handle: WorkshopRoom) {
    this.#handle = handle;
    this.#storedHistory = handle.room.storage.onDisk('turns', seatHistorySchema);
  }

  /**
   * Chooses at most `seats` people, and resolves when they are members. With a hall, that takes up to `callMsMax`. If a
   * guest does not connect in that time, the next in line gets its seat.
   * @param members the members who want a seat
   * @param staying the members who get a seat in any case, without using up a turn
   */
  async fill(
    seats: number,
    members: readonly RoleCandidate[],
    staying: readonly MemberId[],
  ): Promise<readonly RoleCandidate[]> {
    const { hall, seating, links, room } = this.#handle;
    const history = this.#history ?? (await this.#storedHistory.load()) ?? [];
    const here = members.flatMap(({ id }) => (seating.isInHall(id) ? [] : id));
    const guests = (seating.outsideHall() ? hall.guests : [])
      .filter(({ id, isPresent, hasSpoken }) => isPresent && hasSpoken && !here.includes(id))
      .filter(({ isWatching, isFlooding }) => !isWatching && !isFlooding)
      .filter(({ hasMissedCall, handSince }) => !hasMissedCall || handSince !== null);
    const queue = seatQueueOf({
      members: here,
      guests,
      history,
      random: room.platform.random,
    });
    const line = [...new Set([...here.filter((id) => staying.includes(id)), ...queue])];
    const seated = await seating.promote({ line, seats, members: here });
    const offered = seated.filter((id) => !staying.includes(id));
    this.#history = withSeatOffers(history, offered);
    void this.#storedHistory.save(this.#history);
    // Send members without a seat back to the hall, except facilitators and spectators who are still connected.
    const leaving = (seating.outsideHall() ?? [])
      .filter((id) => !seated.includes(id) && !room.facilitators.includes(id))
      .filter((id) => here.includes(id) || !links.isReachable(id));
    if (leaving.length > 0) await seating.sendToHall(leaving);
    return seated.map((id) => ({ id, isBot: false }));
  }
}

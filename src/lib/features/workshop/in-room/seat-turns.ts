/**
 * Chooses the players of each lesson in turn. In a room with a hall, it brings them from there, and sends the previous
 * ones back.
 */
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import type { Person } from '#features/workshop/lessons/run.ts';
import {
  nextForSeats,
  turnsSchema,
  withTurn,
  type Turns,
} from '#features/workshop/lessons/roles/turns.ts';
import { bringAndLink } from '#runtime/room/entry/hall-moves.ts';
import type { RoomHandle } from '#runtime/room/entry/room-entry.ts';

/** The turns are on this tab's disk, so they outlast a reload. Another facilitator counts its own. */
export class SeatTurns {
  readonly #visit: RoomHandle;
  /** `null` until it has been read from the disk. */
  #turns: Turns | null = null;

  constructor(visit: RoomHandle) {
    this.#visit = visit;
  }

  /**
   * Resolves to at most `seats` people who are members by then. With a hall, that takes up to `arrivalMsMax`. If a guest
   * does not connect in that time, one of `members` keeps its place.
   *
   * @param members the members who want a seat
   * @param staying those of them who get one in any case; that is no new turn
   */
  async fill(
    seats: number,
    members: readonly Person[],
    staying: readonly MemberId[],
  ): Promise<readonly Person[]> {
    const { hall, door, session } = this.#visit;
    const turns = this.#turns ?? (await this.#load());
    const here = members.map(({ id }) => id);
    const guests = (session.door.hall ? hall.guests : []).filter(
      ({ id, isPresent, hasSpoken, isWatching, isFlooding }) =>
        isPresent && hasSpoken && !isWatching && !isFlooding && !here.includes(id),
    );
    const queue = nextForSeats({
      members: here,
      guests,
      turns,
      random: session.options.platform.random,
    });
    const ranked = [...new Set([...here.filter((id) => staying.includes(id)), ...queue])];
    const called = ranked.slice(0, seats).filter((id) => !here.includes(id));
    for (const id of called) hall.lowerHand(id);
    const arrived = called.length > 0 ? await bringAndLink(this.#visit, called) : [];
    const seated = ranked.filter((id) => here.includes(id) || arrived.includes(id)).slice(0, seats);
    const offered = [...new Set([...seated, ...called])].filter((id) => !staying.includes(id));
    this.#turns = withTurn(turns, offered);
    void session.options.seat.put(this.#key, this.#turns as unknown as Json);
    const leaving = [...here, ...called].filter(
      (id) => !seated.includes(id) && !session.facilitators.includes(id),
    );
    if (session.door.hall && leaving.length > 0) await door.sendToHall(leaving);
    return seated.map((id) => ({ id, isBot: false }));
  }

  async #load(): Promise<Turns> {
    const stored = await this.#visit.session.options.seat.get(this.#key);
    const parsed = v.safeParse(turnsSchema, stored.ok ? stored.value : null);
    return parsed.success ? parsed.output : [];
  }

  get #key(): string {
    return `synod-turns/${this.#visit.code}/${this.#visit.session.id}`;
  }
}

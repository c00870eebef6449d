/** Chooses the players of a lesson in a room: people in rotation, and bots for the remaining roles. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import {
  lessonRolesOf,
  sortedById,
  type RoleCandidate,
} from '#features/workshop/lessons/lesson-run.ts';
import {
  lessonLimits,
  type LessonRun,
  type Workshop,
} from '#features/workshop/lessons/messages.ts';
import { assignRoles, wipesDisks } from '#features/workshop/lessons/roles/assign-roles.ts';
import { replacementNameOf } from '#runtime/room/moderation/kept-names.ts';
import { SeatRotation } from './seat-rotation.ts';
import type { WorkshopRoom } from './workshop-room.ts';

interface CastingOptions {
  /** The member who gets the first secret card; `null` for a random one. */
  readonly holder: MemberId | null;
  /** These members get seats, even if it is the turn of others. */
  readonly staying: readonly MemberId[];
}

export class LessonCasting {
  readonly #handle: WorkshopRoom;
  readonly #seatRotation: SeatRotation;

  constructor(handle: WorkshopRoom) {
    this.#handle = handle;
    this.#seatRotation = new SeatRotation(handle);
  }

  /**
   * Appends the people whom the slides of `run` name to `players`: its cast, or those of a group's lie. They are sorted by
   * id, so that the order does not reveal their roles. Every latecomer gets this list, so hidden names are replaced.
   */
  withPlayersOf(run: LessonRun | null, players: Workshop['players'] = []) {
    const { room, hall, moderation } = this.#handle;
    const people = [
      ...(run?.cast.filter(({ isBot }) => !isBot) ?? []),
      ...(run?.groupResults?.lie?.seats.flatMap(({ id }) => (id ? { id } : [])) ?? []),
    ];
    const added = sortedById(people).flatMap(({ id }) => {
      const name = room.members.get(id)?.name ?? hall.guests.find((one) => one.id === id)?.name;
      return name ? { id, name } : [];
    });
    const others = players.filter(({ id }) => !added.some((one) => one.id === id));
    return [...others, ...added]
      .slice(-lessonLimits.playersMax)
      .map(({ id, name }) => ({ id, name: replacementNameOf(moderation, id) ?? name }));
  }

  /**
   * Whether every pair of people in `cast` is connected, as reported by either of the two. Bots need no check: they run
   * in this tab, and a guest gets a seat only after connecting to it.
   */
  areLinked(cast: LessonRun['cast']): boolean {
    const { members } = this.#handle.room;
    const people = cast.flatMap(({ id, isBot }) => (isBot ? [] : id));
    const reports = (a: MemberId, b: MemberId) => members.get(a)?.linkedWith.includes(b);
    return people.every((a, i) => people.slice(i + 1).every((b) => reports(a, b) || reports(b, a)));
  }

  /** @throws Error with a sentence for the lecturer, if this tab cannot add enough bots */
  async cast(
    lesson: Lesson,
    willing: readonly RoleCandidate[],
    { holder, staying }: CastingOptions,
  ): Promise<LessonRun['cast']> {
    const { seating, room } = this.#handle;
    // In a lesson that wipes disks, other facilitators get no role, since a wipe would destroy their identity key. The
    // presenter gets the only role that is safe from this.
    const isAtRisk = ({ id }: RoleCandidate): boolean =>
      wipesDisks(lesson) && id !== room.id && room.facilitators.includes(id);
    const seats = lessonRolesOf(lesson, Infinity).length;
    const members = willing.filter((person) => !isAtRisk(person));
    const people = await this.#seatRotation.fill(seats, members, staying);
    const missing = (): number =>
      lessonRolesOf(lesson, people.length).length - people.length - seating.bots().length;
    const problem = missing() > 0 ? await seating.addBots(missing()) : '';
    if (missing() > 0)
      throw new Error(`This lesson needs ${missing()} more people or bots. ${problem}`.trim());
    const bots = seating.bots().map((id) => ({ id, isBot: true }));
    return assignRoles(lesson, {
      people,
      bots,
      holder,
      facilitator: room.id,
      random: room.platform.random,
    });
  }
}

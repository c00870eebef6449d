/** Tracks, in the presenter's tab, which people are present and can play or vote. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { WorkshopRoom } from './workshop-room.ts';
import type { RoleCandidate } from '#features/workshop/lessons/lesson-run.ts';
import type { LessonRunnerInput } from '#features/workshop/lessons/runner/lesson-runner.ts';
import type { LessonRun } from '#features/workshop/lessons/messages.ts';

/** A member that has not reported for this long counts as gone, in ms. */
const silentMs = 10_000;
/**
 * A player is overdue after this many ms without a report (tabs report every 2 s). No step ends until that player
 * reports again or counts as gone.
 */
const overdueMs = 3_000;

export class LessonAttendance {
  readonly #handle: WorkshopRoom;
  /** For how many ms each member has not reported. */
  readonly #silent = new Map<MemberId, number>();
  /** The people who were present and allowed to vote at the last tick. */
  #voters: ReadonlySet<MemberId> = new Set();
  /** The rest of the grace period in which people may still reconnect, in ms. */
  #returningMs = 0;

  constructor(handle: WorkshopRoom) {
    this.#handle = handle;
  }

  /** The present people who want a seat and have proved their key. Bots and screens are left out. */
  get people(): readonly RoleCandidate[] {
    const { roomConfig } = this.#handle.room;
    return this.#present
      .filter(({ id, wantsSeat }) => wantsSeat && !roomConfig?.bots.some((bot) => bot.id === id))
      .filter(({ id }) => this.#handle.links.hasProvedKey(id))
      .map(({ id }) => ({ id, isBot: false }));
  }

  /** Whether the grace period that {@link expectReturns} starts is over. */
  get isSettled(): boolean {
    return this.#returningMs <= 0;
  }

  /** Starts a grace period for people to reconnect, after a reload (of this tab or theirs) or a takeover. */
  expectReturns(): void {
    this.#returningMs = silentMs;
  }

  /** Whether this member or hall guest may vote on questions. Bots and screens may not. */
  mayVote(id: MemberId): boolean {
    return this.#voters.has(id) || this.#handle.hall.mayVote(id);
  }

  onReport(from: MemberId): void {
    this.#silent.set(from, 0);
  }

  /** Clears the silence timers: while this tab runs no lesson, nobody counts as silent. */
  reset(): void {
    this.#silent.clear();
  }

  tick(ms: number, { phase }: LessonRun): void {
    const { room, hall } = this.#handle;
    for (const { id } of room.members.present())
      this.#silent.set(id, (this.#silent.get(id) ?? 0) + ms);
    const guests = hall.guests.filter(({ isPresent, isWatching }) => isPresent && !isWatching);
    const voters = new Set([...this.people, ...guests].map(({ id }) => id));
    this.#returningMs -= ms;
    if (phase === 'ask' && [...this.#voters].some((id) => !voters.has(id))) this.expectReturns();
    this.#voters = voters;
  }

  runnerInputOf(
    cast: readonly MemberId[],
  ): Pick<LessonRunnerInput, 'voters' | 'areVotersKnown' | 'isKnown' | 'present' | 'overdue'> {
    const { room, hall } = this.#handle;
    return {
      voters: this.#voters,
      areVotersKnown: this.isSettled,
      isKnown: (id) => hall.mayVote(id) || room.members.get(id) !== undefined,
      present: this.#present.map(({ id }) => id),
      overdue: cast.filter((id) => (this.#silent.get(id) ?? 0) >= overdueMs),
    };
  }

  get #present() {
    return this.#handle.room.members
      .present()
      .filter(({ id }) => (this.#silent.get(id) ?? 0) < silentMs);
  }
}

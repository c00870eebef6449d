/** Tracks, in the presenter's tab, which people are present and can play or vote. */
import * as v from 'valibot';
import { replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { DiskValue } from '#runtime/room/seats/member-storage.ts';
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
/** After a reload or a takeover, a vote that opens within this time waits for all who were here before, in ms. */
const awaitMsMax = 60_000;
/** The shortest interval between two writes of the voters to disk, in ms. */
const writePauseMs = 1_000;

export class LessonAttendance {
  /** The people whom a vote waits for although they are not here, as of the last tick. */
  missing: readonly MemberId[] = [];
  readonly #handle: WorkshopRoom;
  /** For how many ms each member has not reported. */
  readonly #silent = new Map<MemberId, number>();
  readonly #reporters = new Set<MemberId>();
  /** The people who were present and allowed to vote at the last tick. */
  #voters: ReadonlySet<MemberId> = new Set();
  /** The rest of the grace period in which people may still reconnect, in ms. */
  #returningMs = 0;
  /** The people who may be on their way back. Nobody is taken off while a vote is open: the lecturer closes that. */
  readonly #awaited = new Set<MemberId>();
  #awaitMs = 0;
  /** The voters and the awaited, for the time after a reload. */
  readonly #stored: DiskValue<readonly MemberId[]>;
  #written = { text: '', pauseMs: writePauseMs };

  constructor(handle: WorkshopRoom) {
    this.#handle = handle;
    this.#stored = handle.room.storage.onDisk('voters', v.array(replicaIdSchema));
  }

  /** The present people who want a seat and have proved their key. Bots and screens are left out. */
  get people(): readonly RoleCandidate[] {
    return this.#people
      .filter((id) => this.#handle.links.hasProvedKey(id))
      .map((id) => ({ id, isBot: false }));
  }

  /** Whether the grace period that {@link expectReturns} starts is over. */
  get isSettled(): boolean {
    return this.#returningMs <= 0;
  }

  /** The awaited people who are not here, unless they were removed, have become screens, or use another device. */
  get #absent(): readonly MemberId[] {
    const absent = [...this.#awaited].filter((id) => !this.#voters.has(id));
    if (absent.length === 0) return [];
    const { room, hall, moderation } = this.#handle;
    const excused = new Set([
      ...hall.guests.flatMap(({ id, isWatching }) => (isWatching ? id : [])),
      ...room.members.present().flatMap(({ id, wantsSeat }) => (wantsSeat ? [] : id)),
      ...moderation.rules.given.flatMap(({ was }) => was ?? []),
    ]);
    return absent.filter((id) => !excused.has(id) && !moderation.isRemoved(id));
  }

  /** Starts a grace period for people to reconnect, after a reload of this tab or a takeover. */
  expectReturns(): void {
    this.#returningMs = silentMs;
    this.#awaitMs = awaitMsMax;
    for (const id of this.#hallVoters) this.#awaited.add(id);
    for (const id of this.#people) this.#awaited.add(id);
  }

  /** After a reload: also waits for those who were here before it. */
  async recallVoters(): Promise<void> {
    for (const id of (await this.#stored.load()) ?? []) this.#awaited.add(id);
  }

  /** Whether this member or hall guest may vote on questions. Bots and screens may not. */
  mayVote(id: MemberId): boolean {
    return this.#voters.has(id) || this.#handle.hall.mayVote(id);
  }

  onReport(from: MemberId): void {
    this.#silent.set(from, 0);
    this.#reporters.add(from);
  }

  /** Clears the silence timers: while this tab runs no lesson, nobody counts as silent or missing. */
  reset(): void {
    this.#silent.clear();
    this.#reporters.clear();
    this.missing = [];
  }

  tick(ms: number, { phase }: LessonRun): void {
    for (const { id } of this.#handle.room.members.present())
      this.#silent.set(id, (this.#silent.get(id) ?? 0) + ms);
    this.#voters = new Set([...this.people.map(({ id }) => id), ...this.#hallVoters]);
    this.#returningMs -= ms;
    this.#awaitMs -= ms;
    if (phase === 'ask') this.#awaitVoters();
    else if (this.#awaitMs <= 0) this.#awaited.clear();
    this.missing = this.#absent;
    this.#store(ms);
  }

  /**
   * A phone may reload or sleep during a vote, or still be connecting. One that is connected and never reports has
   * failed to load the lessons, so nobody waits for it.
   */
  #awaitVoters(): void {
    const { links } = this.#handle;
    const members = this.#people.filter((id) => this.#reporters.has(id) || !links.isReachable(id));
    for (const id of [...members, ...this.#hallVoters]) this.#awaited.add(id);
  }

  #store(ms: number): void {
    this.#written.pauseMs -= ms;
    if (this.#written.pauseMs > 0) return;
    const ids = [...this.#voters, ...this.missing].sort();
    const text = ids.join();
    if (text !== this.#written.text) void this.#stored.save(ids);
    this.#written = { text, pauseMs: writePauseMs };
  }

  runnerInputOf(
    cast: readonly MemberId[],
  ): Pick<
    LessonRunnerInput,
    'voters' | 'missingVoters' | 'areVotersKnown' | 'isKnown' | 'present' | 'overdue'
  > {
    const { room, hall } = this.#handle;
    return {
      voters: this.#voters,
      missingVoters: this.missing,
      areVotersKnown: this.isSettled,
      isKnown: (id) => hall.mayVote(id) || room.members.get(id) !== undefined,
      present: this.#present.map(({ id }) => id),
      overdue: cast.filter((id) => this.#isSilentFor(id, overdueMs)),
    };
  }

  get #hallVoters(): readonly MemberId[] {
    const { guests } = this.#handle.hall;
    return guests.flatMap(({ id, isPresent, isWatching }) => (isPresent && !isWatching ? id : []));
  }

  /** The present people who want a seat, also those who have yet to prove their key. */
  get #people(): readonly MemberId[] {
    const bots = this.#handle.room.roomConfig?.bots ?? [];
    return this.#present.flatMap(({ id, wantsSeat }) =>
      wantsSeat && !bots.some((bot) => bot.id === id) ? id : [],
    );
  }

  get #present() {
    return this.#handle.room.members.present().filter(({ id }) => !this.#isSilentFor(id, silentMs));
  }

  /** In a slow room a report takes longer: its sender may stall, and so may this tab. */
  #isSilentFor(id: MemberId, ms: number): boolean {
    return (this.#silent.get(id) ?? 0) >= ms + 2 * this.#handle.room.stretcher.delayMs;
  }
}

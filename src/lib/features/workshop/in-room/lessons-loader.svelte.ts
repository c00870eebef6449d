/**
 * Loads the code of lessons for one member, once that member needs it. Nothing is queued meanwhile: the presenter sends
 * its whole state to every tab that lacks it, and repeats the agenda and its status.
 */
import { lessonsActivity } from '#features/workshop/activity.ts';
import { emptyLessonReport, lessonRepeatMs } from '#features/workshop/lessons/messages.ts';
import { repeatOnClock, type TimerHandle } from '#runtime/platform/clock.ts';
import type { RoomHandle } from '#runtime/room/handle.ts';
import { refetchCode } from '#runtime/platform/code-schedule.ts';
import type { RoomLessons } from './room-lessons.svelte.ts';

/** The facilitator of a demo loads the lessons this late, in ms, so that they do not delay the first commit. */
const demoDelayMs = 5_000;

interface LessonsLoaderOptions {
  /** Whether this is the room of a group, in which nobody leads lessons. */
  readonly isGroup: boolean;
  readonly isDemo: () => boolean;
  /** Imports the code, and resolves to the function that opens this member's lessons. */
  readonly importCode: () => Promise<() => RoomLessons>;
}

export class LessonsLoader {
  /** This member's lessons; `null` until their code has loaded. */
  lessons = $state.raw<RoomLessons | null>(null);
  /** Whether the room shows lessons. A member knows this without their code. */
  isOn = $state(false);
  /** Whether the code is missing because a load has failed. The loader keeps trying. */
  hasFailed = $state(false);
  readonly #room: RoomHandle;
  readonly #options: LessonsLoaderOptions;
  readonly #closed = new AbortController();
  readonly #stops: (() => void)[];
  #hasBegun = false;
  /** The timer after which a facilitator loads the code, although no lesson runs. */
  #timer: TimerHandle | null = null;
  /** Stops the reports that stand in for those of the lessons; `null` while none are sent. */
  #stopReports: (() => void) | null = null;
  /** The version of the workshop that the presenter has last announced. */
  #version = 0;

  constructor(room: RoomHandle, options: LessonsLoaderOptions) {
    this.#room = room;
    this.#options = options;
    this.#stops = [
      room.listen(({ type }) => type === 'roomConfig' && this.#followConfig()),
      room.channel(lessonsActivity).listen((from, message) => {
        if (message.type === 'lesson' && from === room.presenter) this.#version = message.version;
      }),
    ];
    this.#followConfig();
  }

  /** Begins to load the code. A second call does nothing. */
  load(): void {
    if (this.#hasBegun) return;
    this.#hasBegun = true;
    void this.#loadUntilDone();
  }

  close(): void {
    this.#closed.abort();
    for (const stop of this.#stops) stop();
    if (this.#timer !== null) this.#room.clock.clear(this.#timer);
    this.#stopReports?.();
    this.lessons?.close();
  }

  #followConfig(): void {
    const { presenter, isFacilitator, roomConfig, clock } = this.#room;
    if (this.#options.isGroup) return;
    this.isOn = presenter !== null;
    this.#reportWhileAwaited();
    if (this.isOn && (isFacilitator || !roomConfig?.split)) this.load();
    // The tab marks a new room as a demo only after this screen exists, so ask in a later task.
    else if (isFacilitator) this.#timer ??= clock.setTimeout(() => this.#loadToLead(), 0);
  }

  #loadToLead(): void {
    if (!this.#options.isDemo()) return this.load();
    this.#timer = this.#room.clock.setTimeout(() => this.load(), demoDelayMs);
  }

  async #loadUntilDone(): Promise<void> {
    const { platform } = this.#room;
    const { signal } = this.#closed;
    while (!signal.aborted) {
      // Download first, because a browser remembers a failed import until the page reloads.
      const open = await platform
        .fetchCode(['lessons'])
        .then(() => platform.load(this.#options.importCode))
        .catch(() => null);
      if (signal.aborted) return;
      this.lessons = open && open();
      this.hasFailed = !open;
      this.#reportWhileAwaited();
      if (open) return;
      await refetchCode(platform, ['lessons'], signal);
    }
  }

  /**
   * Sends empty reports until the code is here, so that the presenter keeps this member's role and waits for its vote.
   * After a failure the member falls silent, so that the lesson can go on without it.
   */
  #reportWhileAwaited(): void {
    if (this.isOn && !this.lessons && !this.hasFailed) {
      this.#stopReports ??= repeatOnClock(this.#room.clock, lessonRepeatMs, () => this.#report());
      return;
    }
    this.#stopReports?.();
    this.#stopReports = null;
  }

  /** The report names the presenter's version, because any other one asks for the whole workshop. */
  #report(): void {
    const { presenter, id } = this.#room;
    if (presenter === null || presenter === id) return;
    this.#room
      .channel(lessonsActivity)
      .send(presenter, { type: 'lessonReport', version: this.#version, report: emptyLessonReport });
  }
}

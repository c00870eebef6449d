/**
 * The position in time that a screen shows: live, or a moment in the past. The run goes on meanwhile. The facilitator
 * can show the same moment on all screens.
 */
import type { LookBackMessage } from '#runtime/room/messages.ts';
import {
  PlainClock,
  repeatOnClock,
  type Clock,
  type TimerHandle,
} from '#runtime/platform/clock.ts';
import { liveStageClock, readStageClock, type StageClock } from './stage-clock.ts';
import {
  milestonesOf,
  momentIndexAt,
  stagePictureAt,
  type HistoryMoment,
  type PastStagePicture,
  type StageHistory,
} from './stage-history.ts';

/** How fast the past can be played. */
export const playbackRates = [0.01, 0.02, 0.05, 0.1, 0.25, 0.5, 1, 2, 5, 10] as const;
export type PlaybackRate = (typeof playbackRates)[number];

/** How often the position moves while it plays, in ms. Messages in flight move by themselves. */
const stepMs = 100;
/** The facilitator's screen broadcasts its position at most this often, in ms: dragging changes it all the time. */
const broadcastMs = 250;
/** The shared view is sent again after this time, in ms, for a screen that has opened since. */
const repeatMs = 2_000;

/** Controls the time of a simulated cluster, which is simulated only as far as the user has watched. */
export interface SimulatedTimeControl {
  /** The moments at which playback pauses, in ascending order. */
  stops(): readonly number[];
  /** Advances the simulation towards the time `to`. Returns `false` if time cannot advance automatically. */
  goOn(to: number): boolean;
  /** Resumes the simulated time, if the user has stopped it. */
  resume(): void;
  /** The moment of the next or the previous event. */
  eventFrom(position: number, by: 1 | -1): number;
  /** Simulates until something important happens, and returns that moment. */
  nextMilestone(): number;
}

export interface TimeTravelOptions {
  /** Returns the run until now. */
  readonly run: () => StageHistory;
  /** Sends this screen's position to all screens of the room; `null` for a saved run, which has an end. */
  readonly broadcast: ((order: LookBackMessage) => void) | null;
  readonly simulated?: SimulatedTimeControl;
  /** The clock for timers. A room passes its platform's clock; the default uses the browser's timers. */
  readonly pageClock?: Clock;
}

export class TimeTravel {
  /** The history of the run, up to the last time that the room was drawn. */
  run = $state.raw<StageHistory>({ moments: [], events: [] });
  /** The past picture that the stage shows; `null` while it shows the live room. A saved run always has one. */
  picture = $state.raw<PastStagePicture | null>(null);
  /** The playback position in the run, in ms. */
  position = $state(0);
  /** Where the last {@link seek} went, in ms. Playing does not change it. */
  soughtTo = $state(0);
  rate = $state<PlaybackRate>(1);
  isPlaying = $state(false);
  clock = $state.raw<StageClock>(liveStageClock);
  /** Whether all screens follow this one. */
  isShared = $state(false);
  /** Whether this screen follows the facilitator's. */
  isFollowing = $state(false);
  /** Set while *What happened* is open, with the operation that it shows first. */
  timeline = $state.raw<{ readonly first: 'waiting' | null } | null>(null);
  /** How often it was opened. */
  timelineOpenings = 0;
  /** Whether the user has opened the time bar. Only a simulated cluster needs this, because it has no live mode. */
  #isBarWanted = $state(false);
  readonly #options: TimeTravelOptions;
  readonly #pageClock: Clock;
  /** The recorded moment that the stage currently shows. */
  #moment: HistoryMoment | undefined;
  #stopPlaying: (() => void) | undefined;
  #broadcastTimer: TimerHandle | undefined;
  #repeatTimer: TimerHandle | undefined;
  /** The id of the tour (a facilitator's shared view of the past) that this screen's user has left. */
  #left = 0;
  #tour = 0;

  constructor(options: TimeTravelOptions) {
    this.#options = options;
    this.#pageClock = options.pageClock ?? new PlainClock();
    this.publish();
    if (!this.isOpen) this.#jumpTo(-Infinity);
  }

  /** Whether the run is a live room, rather than a saved run or a simulation. */
  get isOpen(): boolean {
    return this.#options.broadcast !== null;
  }

  /** Whether the run is a saved run, rather than a live room or a simulation. */
  get isSaved(): boolean {
    return !this.isOpen && !this.#options.simulated;
  }

  /** Whether the time bar is shown: in a room's past, always in a saved run, and on request in a simulation. */
  get isBarOpen(): boolean {
    return this.isOpen ? this.picture !== null : this.isSaved || this.#isBarWanted;
  }

  /** Opens the time bar. In a room, this pauses the view. A simulated cluster keeps playing. */
  openBar(): void {
    if (this.isOpen) this.show(this.end);
    else this.#isBarWanted = true;
  }

  closeBar(): void {
    if (this.isOpen) this.live();
    else this.#isBarWanted = false;
  }

  /** Opens *What happened*. A simulated or a saved run pauses meanwhile. */
  openTimeline(first: 'waiting' | null = null): void {
    if (!this.isOpen && this.isPlaying) this.toggle();
    this.publish();
    this.timeline = { first };
    this.timelineOpenings++;
  }

  /** Updates {@link run}. Called whenever the room is drawn. */
  publish(): void {
    this.run = this.#options.run();
    // An update can change what is known of the past: a log arrives late, or an entry is removed.
    if (this.isOpen && this.picture) this.picture = stagePictureAt(this.run, this.position);
  }

  /** The time of the picture on the stage, in ms; `Infinity` for a live room. A room shows its next drawing after `position`. */
  get shownAt(): number {
    return this.picture ? Math.max(this.position, this.picture.at) : Infinity;
  }

  /** The run, with the time of the picture on the stage in ms. */
  get history(): { readonly run: StageHistory; readonly now: number } {
    const { run } = this;
    return { run, now: this.picture ? this.shownAt : (run.moments.at(-1)?.at ?? 0) };
  }

  /** The newest moment that can be shown. */
  get end(): number {
    const { end, moments } = this.#options.run();
    return this.isOpen ? this.#pageClock.now() : (end ?? moments.at(-1)?.at ?? 0);
  }

  /** What the stage's clock shows now. */
  get #shownTime(): number {
    return readStageClock(this.clock, this.#pageClock.now());
  }

  /** Jumps to the moment `to`, clamped to the run, and stops following a facilitator. */
  seek(to: number): void {
    this.soughtTo = to;
    if (!this.isOpen && to < this.position) this.#isBarWanted = true;
    this.#stopFollowing();
    this.#jumpTo(to);
  }

  /** Jumps to `moment` and pauses, so that people can read the picture. */
  show(moment: number): void {
    this.isPlaying = false;
    this.seek(moment);
  }

  /** Jumps to the next event (`by` is 1) or the previous one (-1). After a room's last event, it goes live. */
  stepEvent(by: 1 | -1): void {
    const { simulated } = this.#options;
    if (simulated) this.show(simulated.eventFrom(this.position, by));
    else
      this.#step(
        by,
        this.run.events.map(({ moment }) => moment),
      );
  }

  /** Jumps to the next or the previous milestone. Within a scenario, its captions serve as the milestones. */
  stepMilestone(by: 1 | -1): void {
    const milestones = milestonesOf(this.run).map(({ moment }) => moment);
    const stops = this.#options.simulated?.stops() ?? [];
    const hasCaption = stops.length > 1 && this.position + by <= Math.max(...stops);
    this.#step(by, hasCaption ? stops : milestones);
  }

  #step(by: 1 | -1, moments: readonly number[]): void {
    const { simulated } = this.#options;
    const from = this.picture ? this.position : Infinity;
    const left = moments.filter((moment) => (by > 0 ? moment > from : moment < from));
    if (left.length > 0) this.show(by > 0 ? Math.min(...left) : Math.max(...left));
    else if (by < 0) this.show(-Infinity);
    else if (simulated && from >= this.end) this.show(simulated.nextMilestone());
    else this.live();
  }

  /** Plays or pauses this view. The room goes on. */
  toggle(): void {
    if (!this.picture) return this.show(this.end);
    this.#stopFollowing();
    this.isPlaying = !this.isPlaying;
    const { simulated } = this.#options;
    const at = this.#shownTime;
    const isAtEnd = this.isPlaying && at >= this.end;
    if (isAtEnd) simulated?.resume();
    // Pressing Play at the end of a saved run restarts it from the beginning.
    this.#jumpTo(isAtEnd && !simulated ? -Infinity : at);
  }

  setRate(rate: PlaybackRate): void {
    this.rate = rate;
    if (!this.picture) return;
    this.#stopFollowing();
    this.#jumpTo(this.#shownTime);
  }

  /** Returns to the live room, or jumps to the end of a saved run. */
  live(): void {
    if (!this.isOpen) return this.show(Infinity);
    this.#stopFollowing();
    this.#returnToLive();
    this.#broadcastSoon();
    this.isShared = false;
  }

  /** Shows this moment on all screens. From now on they follow this one. */
  share(): void {
    this.#tour = this.#pageClock.wallClock();
    this.isShared = true;
    this.#broadcastSoon();
  }

  /** Follows a facilitator's shared view, unless the user has left that tour. This screen stops sharing its own. */
  follow({ tour, agoMs, percent }: LookBackMessage): void {
    if (tour === this.#left) return;
    if (agoMs === null) {
      if (this.isFollowing) this.#returnToLive();
      return;
    }
    this.#tour = tour;
    this.isShared = false;
    this.isFollowing = true;
    this.isPlaying = percent > 0;
    this.rate = playbackRates.find((rate) => rate * 100 === percent) ?? this.rate;
    this.#jumpTo(this.#pageClock.now() - agoMs);
  }

  close(): void {
    this.#stopPlaying?.();
    if (this.#broadcastTimer !== undefined) this.#pageClock.clear(this.#broadcastTimer);
    if (this.#repeatTimer !== undefined) this.#pageClock.clear(this.#repeatTimer);
  }

  /** Stops following the facilitator's screen, because the person here has chosen a position. */
  #stopFollowing(): void {
    if (this.isFollowing) this.#left = this.#tour;
    this.isFollowing = false;
  }

  #returnToLive(): void {
    this.#stopPlaying?.();
    this.picture = null;
    this.clock = liveStageClock;
    this.#moment = undefined;
    this.isPlaying = false;
    this.isFollowing = false;
  }

  #jumpTo(to: number): void {
    const { moments } = this.#options.run();
    const [first] = moments;
    if (!first) return;
    this.#stopPlaying?.();
    const at = Math.min(Math.max(to, first.at), this.end);
    const rate = this.isPlaying ? this.rate : 0;
    this.clock = { at, since: this.#pageClock.now(), rate };
    this.#draw(at);
    if (this.isPlaying)
      this.#stopPlaying = repeatOnClock(this.#pageClock, stepMs, () => this.#tick());
    this.#broadcastSoon();
  }

  #tick(): void {
    const at = this.#shownTime;
    const { simulated } = this.#options;
    const goesOn = at >= this.end && simulated?.goOn(at);
    const stop = simulated?.stops().find((stop) => stop > this.position && stop <= at);
    if (stop !== undefined) this.show(stop);
    else if (at < this.end) this.#draw(at);
    // If the simulation is too slow, the clock waits for it.
    else if (goesOn && at - this.end >= 1) this.#jumpTo(at);
    else if (goesOn) this.#draw(this.end);
    else if (this.isFollowing) this.#returnToLive();
    else this.live();
  }

  /** Moves the position to `at`, and rebuilds the picture only if the moment has changed. */
  #draw(at: number): void {
    const run = this.#options.run();
    const moment = run.moments[momentIndexAt(run, at)];
    this.position = at;
    if (run.end !== this.run.end) this.run = run;
    if (moment === this.#moment) return;
    this.#moment = moment;
    this.picture = stagePictureAt(run, at);
  }

  #broadcastSoon(): void {
    if (!this.isShared || this.#broadcastTimer !== undefined) return;
    this.#broadcastTimer = this.#pageClock.setTimeout(() => {
      this.#broadcastTimer = undefined;
      const agoMs = this.picture && Math.round(this.#pageClock.now() - this.#shownTime);
      this.#options.broadcast?.({
        type: 'lookBack',
        tour: this.#tour,
        agoMs,
        percent: this.clock.rate * 100,
      });
      if (this.#repeatTimer !== undefined) this.#pageClock.clear(this.#repeatTimer);
      this.#repeatTimer = this.#pageClock.setTimeout(() => {
        if (this.picture) this.#broadcastSoon();
      }, repeatMs);
    }, broadcastMs);
  }
}

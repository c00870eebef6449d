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

/** The time of a simulated cluster, which goes on only as far as somebody looks. */
export interface SimulatedTimeControl {
  /** Moments at which it stops playing, in the order of time. */
  stops(): readonly number[];
  /** Simulates towards `to`. Returns `false` if its time cannot go on by itself. */
  goOn(to: number): boolean;
  /** Lets its time go on, if a person has stopped it. */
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
  /** A room gives that of its platform. By default, the ordinary timers. */
  readonly pageClock?: Clock;
}

export class TimeTravel {
  /** The run until the room was last drawn. */
  run = $state.raw<StageHistory>({ moments: [], events: [] });
  /** What the stage shows; `null`: the room as it is now. A saved run is always past. */
  picture = $state.raw<PastStagePicture | null>(null);
  /** The moment in the past, in ms. */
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
  /** Only for a simulated cluster, which has no live picture to tell by. */
  #isBarWanted = $state(false);
  readonly #options: TimeTravelOptions;
  readonly #pageClock: Clock;
  /** The moment on the stage. */
  #moment: HistoryMoment | undefined;
  #stopPlaying: (() => void) | undefined;
  #broadcastTimer: TimerHandle | undefined;
  /** The number of the tour that the person at this screen has left. */
  #left = 0;
  #tour = 0;

  constructor(options: TimeTravelOptions) {
    this.#options = options;
    this.#pageClock = options.pageClock ?? new PlainClock();
    this.publish();
    if (!this.isOpen) this.#jumpTo(-Infinity);
  }

  /** Whether the run goes on. */
  get isOpen(): boolean {
    return this.#options.broadcast !== null;
  }

  /** Whether it plays a saved run. */
  get isSaved(): boolean {
    return !this.isOpen && !this.#options.simulated;
  }

  /** Whether the screen shows the time bar: in the past of a room, always in a saved run, and alone on request. */
  get isBarOpen(): boolean {
    return this.isOpen ? this.picture !== null : this.isSaved || this.#isBarWanted;
  }

  /** In a room, the view stands still from now on. A simulated cluster goes on as before. */
  openBar(): void {
    if (this.isOpen) this.show(this.#end);
    else this.#isBarWanted = true;
  }

  closeBar(): void {
    if (this.isOpen) this.live();
    else this.#isBarWanted = false;
  }

  /** Updates {@link run}. Called whenever the room is drawn. */
  publish(): void {
    this.run = this.#options.run();
    // An update can change what is known of the past: a log arrives late, or an entry is removed.
    if (this.isOpen && this.picture) this.picture = stagePictureAt(this.run, this.position);
  }

  /** The run, with the time of the picture on the stage in ms. */
  get history(): { readonly run: StageHistory; readonly now: number } {
    const { run } = this;
    return { run, now: this.picture ? this.position : (run.moments.at(-1)?.at ?? 0) };
  }

  /** The newest moment that can be shown. */
  get #end(): number {
    const { end, moments } = this.#options.run();
    return this.isOpen ? this.#pageClock.now() : (end ?? moments.at(-1)?.at ?? 0);
  }

  /** What the stage's clock shows now. */
  get #shownTime(): number {
    return readStageClock(this.clock, this.#pageClock.now());
  }

  /** Shows the moment `to`; the newest one is live. */
  seek(to: number): void {
    this.soughtTo = to;
    if (!this.isOpen && to < this.position) this.#isBarWanted = true;
    this.#stopFollowing();
    this.#jumpTo(to);
  }

  /** Shows `moment` standing still, so that people can read it. */
  show(moment: number): void {
    this.isPlaying = false;
    this.seek(moment);
  }

  /** To the next event (`by`: 1), which may be the present, or to the one before (`by`: -1). */
  stepEvent(by: 1 | -1): void {
    const { simulated } = this.#options;
    if (simulated) this.show(simulated.eventFrom(this.position, by));
    else
      this.#step(
        by,
        this.run.events.map(({ moment }) => moment),
      );
  }

  /** The same for milestones. Where captions are left, they are the milestones. */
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
    else if (simulated && from >= this.#end) this.show(simulated.nextMilestone());
    else this.live();
  }

  /** Plays or pauses this view. The room goes on. */
  toggle(): void {
    if (!this.picture) return this.show(this.#end);
    this.#stopFollowing();
    this.isPlaying = !this.isPlaying;
    const { simulated } = this.#options;
    const at = this.#shownTime;
    const isAtEnd = this.isPlaying && at >= this.#end;
    if (isAtEnd) simulated?.resume();
    // A saved run that has ended begins again.
    this.#jumpTo(isAtEnd && !simulated ? -Infinity : at);
  }

  setRate(rate: PlaybackRate): void {
    this.rate = rate;
    if (!this.picture) return;
    this.#stopFollowing();
    this.#jumpTo(this.#shownTime);
  }

  /** Back to the room as it is now, or to the end of a saved run. */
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

  /** Follows a facilitator's screen, unless the person here has left this tour. It ends a tour of this screen's own. */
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
    const at = Math.min(Math.max(to, first.at), this.#end);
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
    const goesOn = at >= this.#end && simulated?.goOn(at);
    const stop = simulated?.stops().find((stop) => stop > this.position && stop <= at);
    if (stop !== undefined) this.show(stop);
    else if (at < this.#end) this.#draw(at);
    // If the simulation is too slow, the clock waits for it.
    else if (goesOn && at - this.#end >= 1) this.#jumpTo(at);
    else if (goesOn) this.#draw(this.#end);
    else if (this.isFollowing) this.#returnToLive();
    else this.live();
  }

  /** Does not touch the picture while it stays the same. */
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
    }, broadcastMs);
  }
}

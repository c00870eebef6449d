/** Feeds the events of a chronicle to the model, as the room did, and keeps the pictures. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { inputBudgets, OverBudgetError } from '#runtime/budget/limits.ts';
import type { ClusterEvent } from '#runtime/cluster/cluster-events.ts';
import type { ChronicleEntry } from '#runtime/chronicle/chronicle-format.ts';
import { seatViewsOf } from '#runtime/cluster/seat-views.ts';
import { namedRosterOf } from '#runtime/membership/genesis.ts';
import { unknownName } from '#runtime/room/moderation/name-table.ts';
import { hasChronicle, type SavedRunHeader } from '#runtime/room/recording/saved-run-format.ts';
import { formatDuration } from '#ui/base/kit/text/durations.ts';
import { addVerbatimName } from '#ui/base/translation/verbatim.ts';
import { watcherForensicsOf } from '#ui/cluster/lies/evidence/forensics.ts';
import { RoomMeasurements } from '#ui/cluster/measure/room-measurements.ts';
import { ClusterPresenter, type PresenterOptions } from '#ui/cluster/model/cluster-presenter.ts';
import { CommandHistory } from '#ui/cluster/model/events/command-history.ts';
import { EventLog } from '#ui/cluster/model/events/event-log.ts';
import { ObjectInterner } from '#ui/cluster/time/object-interner.ts';
import type { HistoryMoment, ShownMoment, StageHistory } from '#ui/cluster/time/stage-history.ts';
import { TimelineRecorder } from '#ui/cluster/timeline/timeline-recorder.ts';
import { AnonymousEvidence } from './anonymous-evidence.ts';
import { OwnCommands } from './own-commands.ts';
import { PlaybackEvidence } from './playback-evidence.ts';

/** The most pictures that are kept. At this limit, every second one is dropped. */
const momentsMax = 12_000;
/** The interval between pictures during routine steps, in ms. `idleMs` is the interval while there are no events. */
const quietMs = 100;
const idleMs = 1_000;
/** The most pictures for one idle period, because a false timestamp may lie centuries ahead. */
const idlePicturesMax = 60;
/** The most steps that a space–time diagram keeps. */
const pointsMax = 100_000;

export class PlaybackBuilder {
  /** The time of the first event, in ms since 1970. All other times count from it. */
  #zeroAt: number | null = null;
  #now = 0;
  readonly #names: Map<MemberId, string>;
  readonly #gaps: ReadonlySet<number>;
  readonly #isAnonymous: boolean;
  readonly #lacksProofs: boolean;
  readonly #options: PresenterOptions;
  readonly #sharing = new ObjectInterner();
  readonly #measurements = new RoomMeasurements();
  readonly #ownCommands = new OwnCommands();
  readonly #hasPictures: boolean;
  #presenter: ClusterPresenter | null = null;
  #evidence: PlaybackEvidence | AnonymousEvidence | null = null;
  #moments: HistoryMoment[] = [];
  /** Whether the present differs from the last picture in more than heartbeats. */
  #hasNews = false;
  #apartMs = 0;

  /** @param wanted with `timeline`, the run gets no pictures */
  constructor(header: SavedRunHeader, wanted: 'pictures' | 'timeline' = 'pictures') {
    this.#hasPictures = wanted === 'pictures';
    const { names, gaps, anonymous, omitted } = header;
    this.#isAnonymous = anonymous;
    this.#lacksProofs = omitted.includes('proofs') || (anonymous && !hasChronicle(header));
    this.#names = new Map(names);
    this.#gaps = new Set(gaps.map(([, to]) => to));
    const name = (id: MemberId): string => this.#names.get(id) ?? unknownName;
    this.#options = {
      eventLog: new EventLog(
        () => this.#now,
        () => this.#zeroAt ?? 0,
      ),
      commands: new CommandHistory(),
      timeline: new TimelineRecorder({ name, isAnonymous: anonymous }),
      name,
      isOurs: () => false,
      pointsMax,
    };
  }

  /** @throws OverBudgetError */
  add({ at, event }: ChronicleEntry): void {
    this.#passUntil(at);
    if (event.type === 'epoch') {
      for (const { id, name } of namedRosterOf(event.genesis))
        if (!this.#names.has(id)) this.#names.set(id, name);
      this.#presenter = ClusterPresenter.after(this.#presenter, event, this.#options);
      this.#measurements.begin({ ...event.genesis, timing: event.timing });
      const Evidence = this.#isAnonymous ? AnonymousEvidence : PlaybackEvidence;
      this.#evidence = new Evidence(event.genesis, this.#options.name);
    }
    for (const report of this.#ownCommands.reportsOf(event, this.#now)) this.#show(report);
    if (event.type !== 'convicted' && event.type !== 'forked') return this.#show(event);
    for (const proved of this.#evidence?.verify(event) ?? []) this.#show(proved);
  }

  end(): void {
    this.#presenter?.advance(Infinity);
    this.#presenter?.observed.end(this.#now);
    this.#draw();
  }

  /** The run so far. */
  run(): StageHistory {
    for (const name of this.#names.values()) addVerbatimName(name);
    return {
      moments: [...this.#moments],
      events: this.#options.eventLog.lines,
      timeline: this.#options.timeline,
      isExact: true,
      zeroAt: this.#zeroAt ?? 0,
    };
  }

  #show(event: ClusterEvent): void {
    const presenter = this.#presenter;
    if (!presenter?.add(event)) return;
    presenter.advance();
    this.#hasNews = true;
    if (Object.keys(presenter.state.seats).length > inputBudgets.run.membersMax)
      throw new OverBudgetError(`it has more than ${inputBudgets.run.membersMax} tabs`);
  }

  /** Draws the present, and the time until `wallClock`. A clock that was set back does not move the time. */
  #passUntil(wallClock: number): void {
    this.#zeroAt ??= wallClock;
    const until = wallClock - this.#zeroAt;
    const spanMs = until - this.#now;
    if (spanMs <= 0) return;
    const sinceMs = this.#now - (this.#moments.at(-1)?.at ?? -Infinity);
    if (sinceMs >= Math.max(this.#apartMs, this.#hasNews ? 0 : quietMs)) this.#draw();
    if (this.#gaps.has(wallClock)) {
      const text = `Nothing was recorded for ${formatDuration(spanMs)} from here`;
      this.#options.eventLog.add(text, 'warning', []);
    } else {
      const stepMs = Math.max(idleMs, this.#apartMs, spanMs / idlePicturesMax);
      for (this.#now += stepMs; this.#now < until; this.#now += stepMs) this.#draw();
    }
    this.#now = until;
  }

  #draw(): void {
    const presenter = this.#presenter;
    if (!presenter) return;
    presenter.advance();
    if (!this.#hasPictures) return;
    const { state, reports, steps } = presenter;
    const viewer = { self: null, name: this.#options.name };
    const counts = this.#measurements.countsIn(state, this.#now);
    const picture = this.#sharing.share<ShownMoment>({
      ...presenter.picture(null, seatViewsOf(state, viewer, this.#now)),
      ...(this.#lacksProofs && { lacksProofs: true }),
      forensics: watcherForensicsOf({ ...viewer, cluster: state, reports }),
      // A chronicle leaves out the counts of a leader's change.
      counts: counts && { ...counts, leaderChanges: null },
      steps,
    });
    if (this.#moments.at(-1)?.at === this.#now) this.#moments.pop();
    this.#moments.push({ at: this.#now, picture });
    this.#hasNews = false;
    if (this.#moments.length < momentsMax) return;
    this.#moments = this.#moments.filter((_, i) => i % 2 === 1);
    this.#apartMs = Math.max(20, 2 * this.#apartMs);
  }
}

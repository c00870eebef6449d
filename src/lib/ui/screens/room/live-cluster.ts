/** The cluster of a live room, as one member's screen sees it. Its texts are tagged for the untrusted-text filter. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { TracedStep } from '#runtime/cluster/causal-order.ts';
import { isSeatUpdate, type ClusterEvent } from '#runtime/cluster/cluster-events.ts';
import { ClusterFeed } from '#runtime/chronicle/cluster-feed.ts';
import { Chronicle } from '#runtime/chronicle/chronicle.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { seatViewsOf, type Viewer } from '#runtime/cluster/seat-views.ts';
import type { JoinedRoom, ScreenSession } from '#runtime/room/joined-room.ts';
import type { SessionEvent } from '#runtime/room/session-events.ts';
import { RoomLies, type DockedLiar } from '#ui/cluster/lies/told/room-lies.ts';
import { ClusterPresenter, type PresenterOptions } from '#ui/cluster/model/cluster-presenter.ts';
import { CommandHistory } from '#ui/cluster/model/events/command-history.ts';
import { EventLog } from '#ui/cluster/model/events/event-log.ts';
import { describeOrders } from '#ui/cluster/model/events/order-texts.ts';
import { storeViewOf } from '#ui/cluster/model/stage-picture.ts';
import { memberNameTag } from '#runtime/room/moderation/text-tags.ts';
import type { ShownMoment } from '#ui/cluster/time/stage-history.ts';
import { TimelineRecorder } from '#ui/cluster/timeline/timeline-recorder.ts';
import { PictureHistory } from './picture-history.ts';
import { batchSummarySchema } from '#protocols/shared/contract/display/summary.ts';
import { UntrustedTextTagger } from '#ui/cluster/model/untrusted/text-tagger.ts';

interface LiveClusterListener {
  readonly onSteps: (steps: readonly TracedStep[]) => void;
  /** Called when the descriptions of the lies have loaded. */
  readonly onLoaded: () => void;
}

export class LiveCluster {
  readonly eventLog: EventLog;
  readonly commands = new CommandHistory();
  readonly history = new PictureHistory();
  readonly chronicle: Chronicle;
  readonly timeline = new TimelineRecorder({
    name: memberNameTag,
    complete: (onProgress) => this.#completeTimeline(onProgress),
  });
  /** Both belong to the current epoch; `null` before the first. */
  presenter: ClusterPresenter | null = null;
  lies: RoomLies | null = null;
  readonly #session: ScreenSession;
  readonly #feed: ClusterFeed;
  readonly #viewer: Viewer;
  readonly #options: PresenterOptions;
  readonly #listener: LiveClusterListener;
  /** When this screen began, in ms since 1970. The chronicle has what was before. */
  readonly #beganAt: number;
  #readingEarlier: Promise<void> | null = null;

  constructor(handle: JoinedRoom, listener: LiveClusterListener) {
    const { session, bots } = handle;
    const { clock } = session;
    this.#session = session;
    this.#listener = listener;
    this.#beganAt = clock.wallClock();
    session.operations.forgetKnown();
    this.chronicle = new Chronicle(handle);
    this.#feed = new ClusterFeed(session);
    this.#viewer = { self: session.id, name: memberNameTag };
    this.eventLog = new EventLog(
      () => clock.now(),
      () => clock.wallClock() - clock.now(),
    );
    this.#options = {
      eventLog: this.eventLog,
      commands: this.commands,
      timeline: this.timeline,
      name: memberNameTag,
      isOurs: (id) => [session, ...bots.sessions].some((member) => member.id === id),
      seesAcross: (id) => session.isFacilitator && session.links.isOnOtherSide(id),
    };
    this.#add(this.#feed.begin());
  }

  /** Takes a tagged event of the session. Returns `false` if it was a report that needs no redraw. */
  onSessionEvent(event: SessionEvent): boolean {
    const events = this.#feed.translate(event);
    const isNews = this.#add(events);
    if (event.type === 'roomConfig')
      for (const text of describeOrders(event, memberNameTag)) this.notice(text, 'room');
    if (event.type === 'link') this.presenter?.logger.link(event.status);
    if (event.type === 'changed') this.lies?.update(() => this.seats());
    if (!events.some(isSeatUpdate)) return event.type !== 'operations';
    if (isNews) this.#advance();
    return isNews;
  }

  /** Adds a line to the list of events. */
  notice(text: string, tone: 'room' | 'warning'): void {
    this.#add([{ type: 'notice', text, tone }]);
  }

  /** The seats now, after all updates that can be shown. */
  seats(): readonly SeatView[] {
    this.#add(this.#feed.changes());
    this.#advance();
    if (!this.presenter) return [];
    const links = this.#session.links.needed();
    const seats = seatViewsOf(this.presenter.state, this.#viewer, this.eventLog.now());
    return seats.map((seat) => ({ ...seat, link: links.get(seat.id) ?? null }));
  }

  /** The moment of `seats`, without its header, which says more in a room, and without the counts. */
  present(seats: readonly SeatView[], dock: DockedLiar): Omit<ShownMoment, 'header' | 'counts'> {
    const { presenter, lies } = this;
    if (presenter && lies) {
      const picture = presenter.picture(this.#session.id, seats, lies.own(dock));
      return { ...picture, forensics: lies.forensics(seats), steps: presenter.steps };
    }
    const store = storeViewOf(null, this.#viewer);
    const none = { flights: [], commands: [], convictions: [], lie: null, forensics: null };
    return { ...none, seats, store, isForked: false, steps: null };
  }

  async #completeTimeline(onProgress: (share: number) => void): Promise<void> {
    const { clock, operations } = this.#session;
    if (this.chronicle.hasEarlierPieces) {
      const { readEarlierTimeline } = await import('./earlier-timeline.ts');
      const times = { until: this.#beganAt, zeroAt: clock.wallClock() - clock.now() };
      this.#readingEarlier ??= readEarlierTimeline(
        this.chronicle,
        this.timeline,
        times,
        onProgress,
      );
    }
    await this.#readingEarlier;
    await operations.catchUpWithAll();
  }

  #advance(): void {
    if (this.presenter) this.#listener.onSteps(this.presenter.advance());
  }

  /** Returns whether any of `events` changes the picture. */
  #add(events: readonly ClusterEvent[]): boolean {
    let isNews = false;
    for (const event of events.map((one) => this.#tagged(one))) {
      if (event.type === 'epoch') this.#begin(event);
      if (event.type === 'removed') this.#forget(event.members);
      if (this.presenter) this.chronicle.add(event);
      if (this.presenter) isNews = this.presenter.add(event) || isNews;
      else if (event.type === 'notice') this.eventLog.add(event.text, event.tone, []);
    }
    return isNews;
  }

  /** A proposal is a fact that the feed reads from the session, so it has no tags yet. */
  #tagged(event: ClusterEvent): ClusterEvent {
    if (event.type !== 'proposal') return event;
    const tagger = new UntrustedTextTagger(this.#session.moderation);
    return { ...event, batch: tagger.data(batchSummarySchema, event.batch, event.signer) };
  }

  /** Takes the reports of newly removed members out of the past too (T4). */
  #forget(removed: readonly MemberId[]): void {
    const known = new Set(this.presenter?.state.removed);
    for (const id of removed) if (!known.has(id)) this.history.forget(id);
  }

  #begin(epoch: Extract<ClusterEvent, { type: 'epoch' }>): void {
    const { id, platform } = this.#session;
    const presenter = ClusterPresenter.after(this.presenter, epoch, this.#options);
    presenter.proposals.persistIn(
      platform.tabStorage,
      `synod-proposals/${id}/${epoch.genesis.epoch}`,
    );
    if (this.presenter && this.presenter !== presenter)
      this.history.keepChart(this.presenter.steps.chart);
    this.presenter = presenter;
    this.lies = new RoomLies(this.#session, presenter, this.#listener.onLoaded);
  }
}

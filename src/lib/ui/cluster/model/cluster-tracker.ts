/**
 * The state of one epoch's cluster. It is built only from consistent cuts of the traces, so it can show any moment of a
 * trace.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { replicaSettingsOf } from '#runtime/controls/actions.ts';
import { isCorroborated } from '#runtime/room/corroboration.ts';
import type { EpochConfig } from '#runtime/tab/worker-messages.ts';
import type { WireTraceEvent } from '#runtime/host/trace-wire.ts';
import type { LeaderRequestStatus } from './events/leader-request-status.ts';
import type { ConsistentCut, ReceivedUpdate, SeatUpdate } from '#runtime/cluster/causal-order.ts';
import { InFlightMessages } from './in-flight-messages.ts';
import { ForkDetector } from '#runtime/room/accountability/fork-detector.ts';
import {
  SpaceTimeChart,
  type IsNotableStep,
  type SpaceTimeView,
} from './events/space-time-chart.ts';
import { SeatTrackers, seatStaleMs } from '#runtime/cluster/seat-tracker.ts';
import { StoreCopySelector, type StoreCopy } from '#runtime/cluster/store-copy-selector.ts';
import type { EventLogger } from './events/event-logger.ts';
import { ProposalIndex } from './events/proposal-index.ts';

type Setting = Pick<EpochConfig, 'protocol' | 'timing' | 'voters'>;

interface ClusterTrackerOptions {
  readonly eventLogger: EventLogger;
  readonly requestStatus: LeaderRequestStatus;
  /** The maximum number of steps that the diagram keeps. The default suits a live screen. */
  readonly pointsMax?: number;
}

export class ClusterTracker {
  readonly seats: SeatTrackers;
  readonly flights = new InFlightMessages();
  readonly requestStatus: LeaderRequestStatus;
  readonly proposals: ProposalIndex;
  readonly forks: ForkDetector;
  readonly #stores = new StoreCopySelector();
  readonly #chart: SpaceTimeChart;
  readonly #setting: Setting;
  readonly #eventLogger: EventLogger;

  constructor(setting: Setting, { eventLogger, requestStatus, pointsMax }: ClusterTrackerOptions) {
    const { claimSource } = eventLogger.sources;
    this.requestStatus = requestStatus;
    this.seats = new SeatTrackers(claimSource);
    this.proposals = new ProposalIndex(setting.protocol, claimSource);
    this.forks = new ForkDetector(claimSource);
    this.#setting = setting;
    this.#eventLogger = eventLogger;
    const { events } = protocolNamed(setting.protocol);
    const isNotable: IsNotableStep = ({ effects }) =>
      effects.some((effect) => effect.type === 'note' && !events.isRoutine(effect.note));
    this.#chart = new SpaceTimeChart(isNotable, pointsMax);
  }

  /** The store to show: that of this tab's replica or, if the tab has no replica, that of another seat. */
  get store(): StoreCopy | null {
    return this.#stores.shown;
  }

  /** The space–time diagram so far. */
  get steps(): SpaceTimeView {
    return { chart: this.#chart, end: this.#chart.end };
  }

  /** Whether `update` changes nothing on the screen: it has only heartbeats, or an unchanged machine report. */
  isRepeated(update: SeatUpdate): boolean {
    const { summary, condition, settings, waiting, unstored } = this.seats.of(update.from);
    if (update.type === 'steps') return summary !== null && update.batch.events.every(isHeartbeat);
    if (update.type !== 'machine' || (update.report.waiting ?? 0) !== waiting) return false;
    if (!isSame(update.report.unstored ?? null, unstored)) return false;
    return (
      update.report.condition === condition && isSame(replicaSettingsOf(update.report), settings)
    );
  }

  addCut(cut: ConsistentCut, now: number): void {
    for (const received of cut.updates) this.#addTrace(received, now);
    this.#chart.addCut(cut);
    for (const { update } of cut.updates)
      if (!this.#isOwn(update.from)) this.#chart.limit(update.from);
    this.#eventLogger.addCut(cut, this.#setting.protocol);
    this.requestStatus.addCut(cut, protocolNamed(this.#setting.protocol));
  }

  /** Compares the digests so far, and logs the first fork. See `ForkDetector.check` for `isUnsafe`. */
  checkForFork(isUnsafe = false): void {
    const fork = this.forks.check(isUnsafe) && this.forks.found;
    if (fork) this.#eventLogger.reportedFork(fork);
  }

  /** Drops everything that `id` has reported. */
  forget(id: MemberId): void {
    this.seats.forget(id);
    this.flights.forget(id);
    this.forks.forget(id);
    this.#stores.forget(id);
    this.#chart.clear(id);
    this.#eventLogger.forget(id);
  }

  #isOwn(id: MemberId): boolean {
    return isCorroborated([this.#eventLogger.sources.claimSource(id)]);
  }

  #applyStore(copy: StoreCopy, now: number): void {
    if (this.#isOwn(copy.from)) return this.#stores.show(copy);
    // Skip this tab's own id: a watcher gets reports of its own machine too, but has no copy of the store.
    const others = this.seats.ids().filter((id) => id !== copy.from && !this.#isOwn(id));
    const isAlone = others.every(
      (id) => now - (this.seats.of(id).heardAt ?? -Infinity) > seatStaleMs,
    );
    this.#stores.addCopy(copy, { isAlone });
  }

  #addTrace({ update, heardAt }: ReceivedUpdate, now: number): void {
    const { from } = update;
    const tracker = this.seats.of(from);
    const { condition, lag, settings } = tracker;
    if (update.type === 'store') this.#applyStore(update, heardAt);
    if (update.type === 'steps') this.#applySteps(update, heardAt, now);
    if (update.type === 'machine') tracker.applyReport(update.report, heardAt);
    if (update.type === 'faults') tracker.applyFaults(update.faults);
    if (update.type === 'store' || update.type === 'steps') return;
    this.#eventLogger.seat(from, { condition, lag, settings }, tracker, heardAt);
  }

  #applySteps(
    { from, batch }: Extract<SeatUpdate, { type: 'steps' }>,
    heardAt: number,
    now: number,
  ): void {
    const { protocol, timing } = this.#setting;
    const { leaderTimers } = protocolNamed(protocol).terms;
    const tracker = this.seats.of(from);
    if (!tracker.applySteps(batch, leaderTimers, heardAt)) return;
    this.proposals.addSummary(from, batch.summary);
    this.forks.add(from, batch.digests ?? []);
    const lost = (to: MemberId): boolean =>
      tracker.isCutTowards(to) || this.seats.of(to).isCutFrom(from);
    this.flights.addSteps(from, batch, { now, flightMs: timing.flightTicks, lost });
  }
}

/** Whether a step only sends light messages, such as heartbeats, and sets or cancels timers. */
const isHeartbeat = ({ effects }: WireTraceEvent<unknown>): boolean =>
  effects.every((effect) =>
    effect.type === 'send'
      ? !effect.message.heavy
      : effect.type === 'setTimer' || effect.type === 'cancelTimer',
  );

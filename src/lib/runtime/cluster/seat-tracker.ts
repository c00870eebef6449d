/** Tracks the state of a seat, from its replica's traces and its page's reports. */
import {
  rescaleTicks,
  realTimeTicks,
  type ClockRate,
} from '#protocols/shared/contract/device-clock.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { heartbeatsMissedMs, type Timing } from '#protocols/shared/contract/timing.ts';
import {
  noReplicaSettings,
  replicaSettingsOf,
  type ReplicaSettings,
} from '#runtime/controls/actions.ts';
import { isLinkCut, type LinkFault } from '#runtime/controls/link-fault.ts';
import type { UnstoredWrites } from '#runtime/host/disk-cache.ts';
import { sumMessageTotals, type MessageTotals } from '#runtime/host/message-tally.ts';
import type { TraceBatch } from '#runtime/host/trace-wire.ts';
import type { MachineReport, TabLagReport } from '#runtime/room/messages.ts';
import { reportIntervalMs } from '#runtime/room/status-reports.ts';
import { trustedClaimSource, type ClaimSource } from '#runtime/room/corroboration.ts';
import type { ReplicaCondition, SeatView } from './seat-view.ts';

/** After this long without an update, in ms, the picture of a seat is out of date. */
export const seatStaleMs = 3 * reportIntervalMs + 500;

/** The most messages that one honest replica is assumed to send while the others are down. */
const sentAloneMax = 10_000;

/** A period in which a replica was running, but this screen received no trace from it. */
export interface SilentPeriod {
  readonly from: number;
  readonly to: number;
  /** The replica's state in its first trace after the silence, before it caught up with the others. */
  readonly summary: ReplicaSummary;
}

type Timer = NonNullable<SeatView['timer']>;

export class SeatTracker {
  summary: ReplicaSummary | null = null;
  condition: ReplicaCondition = 'unknown';
  timer: SeatView['timer'] = null;
  settings: ReplicaSettings = noReplicaSettings;
  unstored: UnstoredWrites | null = null;
  /** The latest lag report of the seat's tab. */
  lag: TabLagReport | null = null;
  /** The number of messages queued for this replica while the room is frozen. */
  waiting = 0;
  /** The `performance.now()` of the last update; `null` if none has arrived. */
  heardAt: number | null = null;
  /** The counts of messages that the replica sent before its last restart, as far as this screen knows. */
  #sentBefore: MessageTotals = {};
  #sent: MessageTotals = {};
  /** When the replica sent its last trace batch, on this screen's clock. */
  reportedAt = 0;
  /** When the last trace batch arrived. */
  #arrivedAt = 0;
  silence: SilentPeriod | null = null;
  /** The last change of the replica's clock rate: when it was reported, and the previous rate. */
  #rateChange: { readonly at: number; readonly before: ClockRate } = { at: -Infinity, before: 1 };
  #incarnation = 0;
  /** The incarnation of `summary`. */
  #summarized = -1;
  #lastNumber = 0;
  /** The number of trace events that this screen has missed. */
  gaps = 0;

  /** Applies a trace batch. Returns `false`, and ignores the batch, if it is from an earlier incarnation. */
  applySteps(batch: TraceBatch<unknown>, arcTimers: readonly string[], now: number): boolean {
    if (batch.incarnation < this.#incarnation) return false;
    if (batch.incarnation > this.#incarnation) this.#begin(batch.incarnation);
    this.heardAt = now;
    // Compare arrival times, not send times: the first batch after a partition may have been queued during it.
    if (this.isSummaryCurrent && now - this.#arrivedAt > seatStaleMs) {
      this.silence = { from: this.reportedAt, to: now, summary: batch.summary };
    }
    this.#arrivedAt = now;
    this.reportedAt = batch.at;
    this.summary = batch.summary;
    this.#summarized = batch.incarnation;
    this.#sent = batch.sent;
    if (this.condition === 'unknown') this.condition = 'running';
    for (const { number, at, cause, effects } of batch.events) {
      this.gaps += Math.max(0, number - this.#lastNumber - 1);
      this.#lastNumber = number;
      if (cause.type === 'timeout' && arcTimers.includes(cause.timer)) this.timer = null;
      for (const effect of effects) {
        if (effect.type !== 'setTimer' && effect.type !== 'cancelTimer') continue;
        if (!arcTimers.includes(effect.timer)) continue;
        this.timer = effect.type === 'cancelTimer' ? null : this.#timerSet(at, effect.ticks);
      }
    }
    if (batch.summary.role === 'leader') this.timer = null;
    return true;
  }

  /** Whether `summary` is from after the last restart. */
  get isSummaryCurrent(): boolean {
    return this.#summarized === this.#incarnation;
  }

  /** The number of messages of each kind that the replica has sent to others in this epoch, across restarts. */
  get sent(): MessageTotals {
    return sumMessageTotals([this.#sentBefore, this.#sent]);
  }

  get faults(): readonly LinkFault[] {
    return this.settings.faults;
  }

  /** Applies a machine report, unless it is from an earlier incarnation. */
  applyReport(report: MachineReport, now: number): void {
    if (report.incarnation < this.#incarnation) return;
    if (report.incarnation > this.#incarnation) this.#begin(report.incarnation);
    this.heardAt = now;
    this.condition = report.condition;
    this.lag = report.lag;
    this.waiting = report.waiting ?? 0;
    this.unstored = report.unstored ?? null;
    const before = this.settings.clock.rate;
    this.settings = replicaSettingsOf(report);
    if (before === report.clock.rate) return;
    this.#rateChange = { at: now, before };
    this.timer &&= this.#rescaled(this.timer);
  }

  /** Stores the seat's declared link faults. They do not show that the replica is alive, so `heardAt` stays. */
  applyFaults(faults: readonly LinkFault[]): void {
    this.settings = { ...this.settings, faults };
  }

  /** Whether this seat has declared a link fault that drops all its messages to `peer`. */
  isCutTowards(peer: ReplicaId): boolean {
    return this.faults.some((fault) => fault.peer === peer && isLinkCut(fault, 'out'));
  }

  isCutFrom(peer: ReplicaId): boolean {
    return this.faults.some((fault) => fault.peer === peer && isLinkCut(fault, 'in'));
  }

  /** Converts a timer from the replica's ticks to real time. The clock's rate may have changed since it was set. */
  #timerSet(setAt: number, ownTicks: number): Timer {
    const { at, before } = this.#rateChange;
    if (setAt < at) return this.#rescaled({ setAt, ticks: realTimeTicks(ownTicks, before) });
    return { setAt, ticks: realTimeTicks(ownTicks, this.settings.clock.rate) };
  }

  /** Adjusts a timer to a new clock rate: its arc keeps its progress, and continues at the new rate (CK2). */
  #rescaled({ setAt, ticks }: Timer): Timer {
    const { at, before } = this.#rateChange;
    const { rate } = this.settings.clock;
    return {
      setAt: at - rescaleTicks(at - setAt, before, rate),
      ticks: rescaleTicks(ticks, before, rate),
    };
  }

  #begin(incarnation: number): void {
    this.#incarnation = incarnation;
    this.#sentBefore = this.sent;
    this.#sent = {};
    this.#lastNumber = 0;
    this.timer = null;
    this.unstored = null;
  }
}

/** The trackers of one epoch's seats, made on first use. Screens read them when they publish. */
export class SeatTrackers {
  /** How far the reports of a seat are trusted. */
  readonly claimSource: (id: ReplicaId) => ClaimSource;
  readonly #trackers = new Map<ReplicaId, SeatTracker>();

  constructor(claimSource: SeatTrackers['claimSource'] = () => trustedClaimSource) {
    this.claimSource = claimSource;
  }

  /** The tracker of `id`; an empty one if nothing is known yet. */
  of(id: ReplicaId): SeatTracker {
    const known = this.#trackers.get(id);
    if (known) return known;
    const tracker = new SeatTracker();
    this.#trackers.set(id, tracker);
    return tracker;
  }

  /** The messages sent by all replicas. A seat's count is ignored as false if it is far above all others. */
  get sent(): MessageTotals {
    const counts = this.all().map(({ sent }) => {
      return { sent, all: Object.values(sent).reduce((sum, count) => sum + count, 0) };
    });
    const [, second] = counts.toSorted((one, other) => other.all - one.all);
    const most = second ? sentAloneMax + 4 * counts.length * second.all : Infinity;
    return sumMessageTotals(counts.filter(({ all }) => all <= most).map(({ sent }) => sent));
  }

  /** What each seat reports of itself, and how far it is trusted. */
  get claimSources(): readonly (ClaimSource & Pick<SeatTracker, 'summary'>)[] {
    return [...this.#trackers].map(([id, { summary }]) => ({ summary, ...this.claimSource(id) }));
  }

  /** Clears the tracker of `id`, and marks the seat as removed from the room. */
  forget(id: ReplicaId): void {
    this.#trackers.delete(id);
    this.of(id).condition = 'removed';
  }

  /** Resets the tracker of `id` after its removal was undone. The seat's state is unknown until it reports again. */
  readmit(id: ReplicaId): void {
    this.#trackers.delete(id);
  }

  ids(): readonly ReplicaId[] {
    return [...this.#trackers.keys()];
  }

  all(): readonly SeatTracker[] {
    return [...this.#trackers.values()];
  }
}

/**
 * The timer to draw as an arc. Without simulated latency, heartbeats reset it too often to see it move, so it is drawn
 * only after the replica has missed some heartbeats.
 */
export function visibleTimerOf(
  { timer, reportedAt }: SeatTracker,
  timing: Timing,
): SeatView['timer'] {
  const isReset =
    timer && timing.flightTicks === 0 && reportedAt - timer.setAt < heartbeatsMissedMs(timing);
  return isReset ? null : timer;
}

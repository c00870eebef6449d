/** Tracks the state of a seat, from its replica's traces and its page's reports. */
import {
  rescaleTicks,
  trueTicks,
  type ClockRate,
} from '#protocols/shared/contract/device-clock.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import type { Timing } from '#protocols/shared/contract/timing.ts';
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

/** Messages that one honest replica may have sent while the others were down. */
const sentAloneMax = 10_000;

/** A time in which this screen heard nothing of a replica that ran. */
export interface SilentPeriod {
  readonly from: number;
  readonly to: number;
  /** The state of the replica when it was heard again, before it learned from the others. */
  readonly summary: ReplicaSummary;
}

type Timer = NonNullable<SeatView['timer']>;

export class SeatTracker {
  summary: ReplicaSummary | null = null;
  condition: ReplicaCondition = 'unknown';
  timer: SeatView['timer'] = null;
  settings: ReplicaSettings = noReplicaSettings;
  unstored: UnstoredWrites | null = null;
  /** How well its tab runs, by its last report. */
  lag: TabLagReport | null = null;
  /** Messages that wait for it in a frozen room. */
  waiting = 0;
  /** `performance.now()` of the last update; `null` before the first. */
  heardAt: number | null = null;
  /** Messages sent before its last restart, as far as this screen knows. */
  #sentBefore: MessageTotals = {};
  #sent: MessageTotals = {};
  /** When its last batch left, on the clock of this screen. */
  reportedAt = 0;
  /** When that batch arrived. */
  #arrivedAt = 0;
  silence: SilentPeriod | null = null;
  /** The last change of its clock's rate: when it was reported, and the rate before. */
  #rateChange: { readonly at: number; readonly before: ClockRate } = { at: -Infinity, before: 1 };
  #incarnation = 0;
  /** The incarnation of `summary`. */
  #summarized = -1;
  #lastNumber = 0;
  /** Events that this screen never saw. */
  gaps = 0;

  /** Takes a batch; `false` if it is from before the last restart. */
  applySteps(batch: TraceBatch<unknown>, arcTimers: readonly string[], now: number): boolean {
    if (batch.incarnation < this.#incarnation) return false;
    if (batch.incarnation > this.#incarnation) this.#begin(batch.incarnation);
    this.heardAt = now;
    // Its arrival counts, because the first batch after a healing may have waited for its link during the cut.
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

  /** Messages that it sent to others in this epoch, by kind. */
  get sent(): MessageTotals {
    return sumMessageTotals([this.#sentBefore, this.#sent]);
  }

  get faults(): readonly LinkFault[] {
    return this.settings.faults;
  }

  /** Takes a report, unless it is from before the last restart. */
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

  /** Takes the declared faults of its links. This is no sign that the replica is alive. */
  applyFaults(faults: readonly LinkFault[]): void {
    this.settings = { ...this.settings, faults };
  }

  /** Whether a declared cut drops its messages to `peer`. */
  isCutTowards(peer: ReplicaId): boolean {
    return this.faults.some((fault) => fault.peer === peer && isLinkCut(fault, 'out'));
  }

  isCutFrom(peer: ReplicaId): boolean {
    return this.faults.some((fault) => fault.peer === peer && isLinkCut(fault, 'in'));
  }

  /** A trace has the ticks that the core asked for. It may come after the report of a later change of rate. */
  #timerSet(setAt: number, ownTicks: number): Timer {
    const { at, before } = this.#rateChange;
    if (setAt < at) return this.#rescaled({ setAt, ticks: trueTicks(ownTicks, before) });
    return { setAt, ticks: trueTicks(ownTicks, this.settings.clock.rate) };
  }

  /** CK2: at the change of rate the arc keeps its length, and goes on at the new rate. */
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

  /** Messages that all replicas have sent. A count far above what a leader sends is false, and left out. */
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

  /** The person of `id` was removed from the room: its tracker shows nothing else any more. */
  forget(id: ReplicaId): void {
    this.#trackers.delete(id);
    this.of(id).condition = 'removed';
  }

  /** The removal of `id` was undone: its seat is unknown until it reports. */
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
 * The timer's arc. Without artificial delays, heartbeats reset it before anybody sees it move. Then it is drawn only
 * once the replica reports that some are missing.
 */
export function visibleTimerOf(
  { timer, reportedAt }: SeatTracker,
  timing: Timing,
): SeatView['timer'] {
  const isReset =
    timer && timing.flightTicks === 0 && reportedAt - timer.setAt < 2 * timing.heartbeatTicks;
  return isReset ? null : timer;
}

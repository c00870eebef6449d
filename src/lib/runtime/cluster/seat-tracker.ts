/** Tracks the state of a seat, from its replica's traces and its page's reports. */
import {
  rescaleTicks,
  realTimeTicks,
  type ClockRate,
} from '#protocols/shared/contract/device-clock.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import {
  noReplicaSettings,
  replicaSettingsOf,
  type ReplicaSettings,
} from '#runtime/controls/actions.ts';
import type { LinkFault } from '#runtime/controls/link-fault.ts';
import type { UnstoredWrites } from '#runtime/host/storage/disk-cache.ts';
import { reportedChangesMax, type LeaderChange } from '#runtime/host/trace/leader-change-tally.ts';
import { sumMessageTotals, type MessageTotals } from '#runtime/host/trace/message-tally.ts';
import type { MachineReport, DelayReport, TabLagReport } from '#runtime/reports/machine.ts';
import {
  emptyFaultDeclaration,
  type FaultDeclaration,
} from '#runtime/reports/fault-declaration.ts';
import { reportIntervalMs } from '#runtime/reports/machine.ts';
import type { StepBatch, StoredEvent } from './cluster-events.ts';
import type { ReplicaCondition, SeatView } from './seat-view.ts';

/** After this long without an update, in ms, the picture of a seat is out of date. */
export const seatStaleMs = 3 * reportIntervalMs + 500;

/** A period in which a replica was running, but this screen received no trace from it. */
export interface SilentPeriod {
  readonly from: number;
  readonly to: number;
  /** The replica's state in its first trace after the silence, before it caught up with the others. */
  readonly summary: ReplicaSummary;
}

type Timer = NonNullable<SeatView['timer']>;

/** The part of a seat's state that a driver knows exactly if it runs the replica. */
export interface ObservedReplica {
  readonly condition: ReplicaCondition;
  readonly summary: ReplicaSummary | null;
  readonly timer: Timer | null;
  readonly settings: ReplicaSettings;
  readonly unstored: UnstoredWrites | null;
  /** The number of messages that its desk holds. */
  readonly held?: number;
}

export interface SeatState extends ObservedReplica {
  /** Whether the driver runs the replica, so that the state is never out of date. */
  readonly isObserved: boolean;
  /** Whether `summary` is from after the last restart. If it is `null` all the same, it was not recorded. */
  readonly isSummaryCurrent: boolean;
  /** See {@link StepBatch}. */
  readonly isOngoing: boolean;
  /** The latest lag report of the seat's tab. */
  readonly lag: TabLagReport | null;
  readonly delay: DelayReport | null;
  /** The number of messages queued for this replica while the room is frozen. */
  readonly waiting: number;
  /** When the last update arrived; `null` if none has. */
  readonly heardAt: number | null;
  /** When the replica sent its last trace batch, on the observer's clock. */
  readonly reportedAt: number;
  readonly silence: SilentPeriod | null;
  /** The number of messages of each kind that the replica has sent to others in this epoch, across restarts. */
  readonly sent: MessageTotals;
  /** What the replica has sent for its last leader's changes, before and after its last restart. */
  readonly leaderChanges: readonly LeaderChange[];
  /** The number of trace events that the observer has missed. */
  readonly gaps: number;
  readonly declaration: FaultDeclaration;
  readonly tab: Readonly<StoredEvent<'tab'>['tab']>;
}

const unreported: Omit<SeatState, 'declaration' | 'tab'> = {
  condition: 'unknown',
  summary: null,
  timer: null,
  settings: noReplicaSettings,
  unstored: null,
  isObserved: false,
  isSummaryCurrent: false,
  isOngoing: false,
  lag: null,
  delay: null,
  waiting: 0,
  held: 0,
  heardAt: null,
  reportedAt: 0,
  silence: null,
  sent: {},
  leaderChanges: [],
  gaps: 0,
};

export class SeatTracker {
  /** It is replaced at each change. */
  state: SeatState = {
    ...unreported,
    declaration: emptyFaultDeclaration,
    tab: { isAway: false, deviceAnswers: false, botHost: null, condition: null },
  };
  /** The counts of messages that the replica sent before its last restart, as far as the observer knows. */
  #sentBefore: MessageTotals = {};
  #changesBefore: readonly LeaderChange[] = [];
  /** When the last trace batch arrived. */
  #arrivedAt = 0;
  /** The last change of the replica's clock rate: when it was reported, and the previous rate. */
  #rateChange: { readonly at: number; readonly before: ClockRate } = { at: -Infinity, before: 1 };
  #incarnation = 0;
  #lastNumber = 0;

  update(change: Partial<SeatState>): void {
    this.state = { ...this.state, ...change };
  }

  observe(replica: ObservedReplica): void {
    this.update({ ...replica, isObserved: true, isSummaryCurrent: true });
  }

  forgetReports(): void {
    this.update(unreported);
    this.#begin(0);
  }

  /** Applies a trace batch. Returns `false`, and ignores the batch, if it is from an earlier incarnation. */
  applySteps(batch: StepBatch, arcTimers: readonly string[], now: number): boolean {
    if (batch.incarnation < this.#incarnation) return false;
    if (batch.incarnation > this.#incarnation) this.#begin(batch.incarnation);
    const { summary } = batch;
    const { condition, isSummaryCurrent, isOngoing, reportedAt } = this.state;
    let { timer, gaps, silence } = this.state;
    // Compare arrival times, not send times: the first batch after a partition may have been queued during it.
    if (summary && isSummaryCurrent && !isOngoing && now - this.#arrivedAt > seatStaleMs) {
      silence = { from: reportedAt, to: now, summary };
    }
    this.#arrivedAt = now;
    for (const { number, at, cause, effects } of batch.events) {
      gaps += Math.max(0, number - this.#lastNumber - 1);
      this.#lastNumber = number;
      if (cause.type === 'timeout' && arcTimers.includes(cause.timer)) timer = null;
      for (const effect of effects) {
        if (effect.type !== 'setTimer' && effect.type !== 'cancelTimer') continue;
        if (!arcTimers.includes(effect.timer)) continue;
        timer = effect.type === 'cancelTimer' ? null : this.#timerSet(at, effect.ticks);
      }
    }
    this.update({
      condition: condition === 'unknown' ? 'running' : condition,
      summary,
      isSummaryCurrent: true,
      isOngoing: batch.isOngoing ?? false,
      timer: summary?.role === 'leader' ? null : timer,
      heardAt: now,
      reportedAt: batch.at,
      silence,
      sent: sumMessageTotals([this.#sentBefore, batch.sent]),
      leaderChanges: [...this.#changesBefore, ...(batch.leaderChanges ?? [])],
      gaps,
    });
    return true;
  }

  /** Applies a machine report, unless it is from an earlier incarnation. */
  applyReport(report: MachineReport, now: number): void {
    if (report.incarnation < this.#incarnation) return;
    if (report.incarnation > this.#incarnation) this.#begin(report.incarnation);
    const { condition, lag, delay = null, waiting = 0, held = 0, unstored = null } = report;
    const { timer, settings } = this.state;
    const before = settings.clock.rate;
    const reported = { condition, lag, waiting, unstored, settings: replicaSettingsOf(report) };
    this.update({ ...reported, delay, held, heardAt: now });
    if (before === report.clock.rate) return;
    this.#rateChange = { at: now, before };
    this.update({ timer: timer && this.#rescaled(timer) });
  }

  /** Stores the seat's declared link faults. They do not show that the replica is alive, so `heardAt` stays. */
  applyFaults(faults: readonly LinkFault[]): void {
    this.update({ settings: { ...this.state.settings, faults } });
  }

  /** Converts a timer from the replica's ticks to real time. The clock's rate may have changed since it was set. */
  #timerSet(setAt: number, ownTicks: number): Timer {
    const { at, before } = this.#rateChange;
    if (setAt < at) return this.#rescaled({ setAt, ticks: realTimeTicks(ownTicks, before) });
    return { setAt, ticks: realTimeTicks(ownTicks, this.state.settings.clock.rate) };
  }

  /** Adjusts a timer to a new clock rate: its arc keeps its progress, and continues at the new rate (CK2). */
  #rescaled({ setAt, ticks }: Timer): Timer {
    const { at, before } = this.#rateChange;
    const { rate } = this.state.settings.clock;
    return {
      setAt: at - rescaleTicks(at - setAt, before, rate),
      ticks: rescaleTicks(ticks, before, rate),
    };
  }

  #begin(incarnation: number): void {
    this.#incarnation = incarnation;
    this.#sentBefore = this.state.sent;
    this.#changesBefore = this.state.leaderChanges.slice(-reportedChangesMax);
    this.#lastNumber = 0;
    this.update({ isSummaryCurrent: false, timer: null, unstored: null });
  }
}

/** Tracks the state of a seat, from its replica's traces and its page's reports. */
import { bentTicks, trueTicks, type ClockRate } from '#protocols/shared/contract/device-clock.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/summary.ts';
import type { Timing } from '#protocols/shared/contract/timing.ts';
import { noSettings, settingsIn, type ReplicaSettings } from '#runtime/controls/actions.ts';
import { cuts, type LinkFault } from '#runtime/controls/link-fault.ts';
import type { Unstored } from '#runtime/host/disk-cache.ts';
import { sumOf, type Totals } from '#runtime/host/tally.ts';
import type { TraceBatch } from '#runtime/host/trace-wire.ts';
import type { MachineReport, TabPace } from '#runtime/room/messages.ts';
import { reportMs } from '#runtime/room/reports.ts';
import { ownReplica, type Witness } from '#runtime/room/witnesses.ts';
import type { Condition, SeatView } from './seat.ts';

/** After this long without an update, in ms, the picture of a seat is out of date. */
export const staleMs = 3 * reportMs + 500;

/** Messages that one honest replica may have sent while the others were down. */
const sentAloneMax = 10_000;

/** A time in which this screen heard nothing of a replica that ran. */
export interface Silence {
  readonly from: number;
  readonly to: number;
  /** The state of the replica when it was heard again, before it learned from the others. */
  readonly summary: ReplicaSummary;
}

type Timer = NonNullable<SeatView['timer']>;

export class SeatFold {
  summary: ReplicaSummary | null = null;
  condition: Condition = 'unknown';
  timer: SeatView['timer'] = null;
  settings: ReplicaSettings = noSettings;
  unstored: Unstored | null = null;
  /** How well its tab runs, by its last report. */
  pace: TabPace | null = null;
  /** Messages that wait for it in a frozen room. */
  waiting = 0;
  /** `performance.now()` of the last update; `null` before the first. */
  heardAt: number | null = null;
  /** Messages sent before its last restart, as far as this screen knows. */
  #sentBefore: Totals = {};
  #sent: Totals = {};
  /** When its last batch left, on the clock of this screen. */
  reportedAt = 0;
  /** When that batch arrived. */
  #arrivedAt = 0;
  silence: Silence | null = null;
  /** The last change of its clock's rate: when it was reported, and the rate before. */
  #bend: { readonly at: number; readonly before: ClockRate } = { at: -Infinity, before: 1 };
  #incarnation = 0;
  /** The incarnation of `summary`. */
  #summarized = -1;
  #lastNumber = 0;
  /** Events that this screen never saw. */
  gaps = 0;

  /** Takes a batch; `false` if it is from before the last restart. */
  takeSteps(batch: TraceBatch<unknown>, arcTimers: readonly string[], now: number): boolean {
    if (batch.incarnation < this.#incarnation) return false;
    if (batch.incarnation > this.#incarnation) this.#begin(batch.incarnation);
    this.heardAt = now;
    // Its arrival counts, because the first batch after a healing may have waited for its link during the cut.
    if (this.isSummaryCurrent && now - this.#arrivedAt > staleMs) {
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
  get sent(): Totals {
    return sumOf([this.#sentBefore, this.#sent]);
  }

  get faults(): readonly LinkFault[] {
    return this.settings.faults;
  }

  /** Takes a report, unless it is from before the last restart. */
  takeReport(report: MachineReport, now: number): void {
    if (report.incarnation < this.#incarnation) return;
    if (report.incarnation > this.#incarnation) this.#begin(report.incarnation);
    this.heardAt = now;
    this.condition = report.condition;
    this.pace = report.pace;
    this.waiting = report.waiting ?? 0;
    this.unstored = report.unstored ?? null;
    const before = this.settings.clock.rate;
    this.settings = settingsIn(report);
    if (before === report.clock.rate) return;
    this.#bend = { at: now, before };
    this.timer &&= this.#bent(this.timer);
  }

  /** Takes the declared faults of its links. This is no sign that the replica is alive. */
  takeFaults(faults: readonly LinkFault[]): void {
    this.settings = { ...this.settings, faults };
  }

  /** Whether a declared cut drops its messages to `peer`. */
  isCutTowards(peer: ReplicaId): boolean {
    return this.faults.some((fault) => fault.peer === peer && cuts(fault, 'out'));
  }

  isDeafTo(peer: ReplicaId): boolean {
    return this.faults.some((fault) => fault.peer === peer && cuts(fault, 'in'));
  }

  /** A trace has the ticks that the core asked for. It may come after the report of a later change of rate. */
  #timerSet(setAt: number, ownTicks: number): Timer {
    const { at, before } = this.#bend;
    if (setAt < at) return this.#bent({ setAt, ticks: trueTicks(ownTicks, before) });
    return { setAt, ticks: trueTicks(ownTicks, this.settings.clock.rate) };
  }

  /** CK2: at the change of rate the arc keeps its length, and goes on at the new rate. */
  #bent({ setAt, ticks }: Timer): Timer {
    const { at, before } = this.#bend;
    const { rate } = this.settings.clock;
    return {
      setAt: at - bentTicks(at - setAt, before, rate),
      ticks: bentTicks(ticks, before, rate),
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
export class SeatFolds {
  /** How far the reports of a seat are trusted. */
  readonly witness: (id: ReplicaId) => Witness;
  readonly #folds = new Map<ReplicaId, SeatFold>();

  constructor(witness: SeatFolds['witness'] = () => ownReplica) {
    this.witness = witness;
  }

  /** The tracker of `id`; an empty one if nothing is known yet. */
  of(id: ReplicaId): SeatFold {
    const known = this.#folds.get(id);
    if (known) return known;
    const fold = new SeatFold();
    this.#folds.set(id, fold);
    return fold;
  }

  /** Messages that all replicas have sent. A count far above what a leader sends is false, and left out. */
  get sent(): Totals {
    const counts = this.all().map(({ sent }) => {
      return { sent, all: Object.values(sent).reduce((sum, count) => sum + count, 0) };
    });
    const [, second] = counts.toSorted((one, other) => other.all - one.all);
    const most = second ? sentAloneMax + 4 * counts.length * second.all : Infinity;
    return sumOf(counts.filter(({ all }) => all <= most).map(({ sent }) => sent));
  }

  /** What each seat reports of itself, and how far it is trusted. */
  get witnesses(): readonly (Witness & Pick<SeatFold, 'summary'>)[] {
    return [...this.#folds].map(([id, { summary }]) => ({ summary, ...this.witness(id) }));
  }

  /** The person of `id` was removed from the room: its tracker shows nothing else any more. */
  forget(id: ReplicaId): void {
    this.#folds.delete(id);
    this.of(id).condition = 'removed';
  }

  /** The removal of `id` was undone: its seat is unknown until it reports. */
  readmit(id: ReplicaId): void {
    this.#folds.delete(id);
  }

  ids(): readonly ReplicaId[] {
    return [...this.#folds.keys()];
  }

  all(): readonly SeatFold[] {
    return [...this.#folds.values()];
  }
}

/**
 * The timer's arc. Without artificial delays, heartbeats reset it before anybody sees it move. Then it is drawn only
 * once the replica reports that some are missing.
 */
export function arcOf({ timer, reportedAt }: SeatFold, timing: Timing): SeatView['timer'] {
  const isReset =
    timer && timing.flightTicks === 0 && reportedAt - timer.setAt < 2 * timing.heartbeatTicks;
  return isReset ? null : timer;
}

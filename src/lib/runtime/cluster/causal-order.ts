/**
 * The order in which a screen shows the traces of the replicas. Traces arrive at different times, and each machine has
 * its own clock. A trace waits here until its causes have arrived. Traces leave in consistent cuts: no effect in a cut
 * lacks its cause, and all times are on the clock of this screen.
 *
 * A silent replica does not delay the others for long. After a while they are shown without it, and do not wait for it
 * again until its traces have caught up. Those traces are marked as late.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { isLinkCut, type LinkFault } from '#runtime/controls/link-fault.ts';
import { isLaterMoment, type LogicalMoment } from '#runtime/host/trace/logical-clock.ts';
import type { WireTraceEvent } from '#runtime/host/trace/trace-wire.ts';
import type { SeatUpdate } from './cluster-events.ts';
import { RemoteClock } from './remote-clock.ts';

/**
 * How long updates wait for their causes, in ms. A running, connected replica has sent a trace by then. In a large
 * room replicas report at different moments, so waiting would not help.
 */
export const causalWaitMsOf = (voters: number): number =>
  voters > limits.smallRoomMax ? 0 : 1_000;

/** A step that arrives within this time, in ms, is never marked as late, whatever other replicas report. */
const promptMs = 250;
/** The most updates buffered for one seat; beyond it, the oldest are released. This bounds the cost of each scan. */
const waitingMax = 128;

/** The gap that is inserted between two steps with the same timestamp, in ms. */
const instantMs = 0.001;

export interface ReceivedUpdate {
  readonly update: SeatUpdate;
  readonly heardAt: number;
}

export interface TracedStep {
  readonly from: ReplicaId;
  /** How many times the replica had started when it took this step. */
  readonly incarnation: number;
  readonly event: WireTraceEvent<unknown>;
  /** Whether steps that this one may have caused were already shown. */
  readonly isLate: boolean;
}

export interface ConsistentCut {
  /** The updates of each seat are in the order in which they came. */
  readonly updates: readonly ReceivedUpdate[];
  /** All steps in the cut, causes before effects. No two have the same time. */
  readonly steps: readonly TracedStep[];
}

interface Waiting extends ReceivedUpdate {
  /** The logical time up to which the seat's steps are shown once this update is released. */
  readonly reach: LogicalMoment;
}

interface Seat {
  readonly clock: RemoteClock;
  waiting: readonly Waiting[];
  /** The logical time up to which this seat's steps have been shown. */
  shown: LogicalMoment;
  /** The logical time up to which this seat's steps are overdue: their effects on other seats were already shown. */
  owes: LogicalMoment;
  /** Whether the seat's tab reports that its replica has crashed or halted. */
  isDown: boolean;
  faults: readonly LinkFault[];
}

/** A causal dependency: all steps of one replica up to a logical time. */
type Cause = readonly [ReplicaId, LogicalMoment];

/** The updates that can be shown, by seat. */
type Ready = ReadonlyMap<ReplicaId, readonly Waiting[]>;

export class CausalOrderBuffer {
  readonly #self: ReplicaId | null;
  patienceMs: number;
  readonly #hearsDespiteCut: (id: ReplicaId) => boolean;
  readonly #seats = new Map<ReplicaId, Seat>();
  /** The time of the last step that was shown. */
  #lastAt = -Infinity;

  /**
   * @param self the member whose screen it is, if any.
   * @param patienceMs how long updates wait for their causes.
   * @param hearsDespiteCut whether the traces of a replica arrive although its link to `self` is cut.
   */
  constructor(
    self: ReplicaId | null,
    patienceMs: number,
    hearsDespiteCut: (id: ReplicaId) => boolean = () => false,
  ) {
    this.#hearsDespiteCut = hearsDespiteCut;
    this.#self = self;
    this.patienceMs = patienceMs;
  }

  /** Buffers an update that arrived at `now`, in ms on the clock of this screen. */
  receive(update: SeatUpdate, now: number): void {
    const seat = this.#seat(update.from);
    const before = reach(seat, seat.waiting);
    const own: LogicalMoment =
      update.type === 'steps' ? [update.batch.incarnation, update.batch.lamport] : before;
    seat.waiting = [...seat.waiting, { update, heardAt: now, reach: latest(before, own) }];
    if (update.type === 'steps') seat.clock.learn(update.batch.at, now);
    if (update.type === 'faults') seat.faults = update.faults;
    if (update.type !== 'machine') return;
    seat.faults = update.report.faults;
    seat.isDown = ['crashed', 'halted'].includes(update.report.condition);
  }

  /** Drops the buffered updates of replica `id`, and marks it as down, so that no other update waits for it. */
  forget(id: ReplicaId): void {
    const seat = this.#seat(id);
    seat.waiting = [];
    seat.isDown = true;
  }

  /** The updates that were received but not shown yet. */
  get waiting(): readonly SeatUpdate[] {
    return [...this.#seats.values()].flatMap(({ waiting }) => waiting.map(({ update }) => update));
  }

  /** Removes from the buffer all updates that can be shown at `now`, and returns them as a consistent cut. */
  next(now: number): ConsistentCut {
    const ready = this.#ready(now);
    const cut = this.#toCut([...ready.values()].flat());
    for (const { update } of cut.updates) {
      for (const [id, moment] of this.#missing(update, ready)) {
        const seat = this.#seat(id);
        seat.owes = latest(seat.owes, moment);
      }
    }
    for (const [id, updates] of ready) {
      const seat = this.#seat(id);
      seat.shown = reach(seat, updates);
      seat.waiting = seat.waiting.slice(updates.length);
    }
    return cut;
  }

  /** The largest consistent cut. It exists, since the union of two consistent cuts is consistent. */
  #ready(now: number): Ready {
    const ready = new Map([...this.#seats].map(([id, { waiting }]) => [id, waiting]));
    const mustWait = ({ update, heardAt }: ReceivedUpdate): boolean =>
      now - heardAt < this.patienceMs &&
      this.#missing(update, ready).some((cause) => !this.#isSilent(cause, ready));
    for (let isSettled = false; !isSettled;) {
      isSettled = true;
      for (const [id, updates] of ready) {
        const overdue = this.#seat(id).waiting.length - waitingMax;
        const end = updates.findIndex((one, i) => i >= overdue && mustWait(one));
        if (end < 0) continue;
        ready.set(id, updates.slice(0, end));
        isSettled = false;
      }
    }
    return ready;
  }

  /** The causes of `update` that are neither shown nor ready. */
  #missing(update: SeatUpdate, ready: Ready): readonly Cause[] {
    if (update.type !== 'steps') return [];
    return Object.entries(update.batch.heard).flatMap(([id, moment]) => {
      const cause = [id as ReplicaId, moment] as const;
      const [incarnation, lamport] = reach(this.#seat(cause[0]), ready.get(cause[0]));
      if (incarnation === moment[0] && lamport >= moment[1]) return [];
      if (!this.#isSilent(cause, ready)) return [cause];
      // This replica's trace will not arrive soon. Wait for its possible causes instead: the others' earlier steps.
      const others = [...this.#seats].map(([other, seat]): Cause => {
        return [other, [reach(seat, ready.get(other))[0], moment[1]]];
      });
      const earlier = others.filter(([other, moment]) => {
        return other !== id && isLaterMoment(moment, reach(this.#seat(other), ready.get(other)));
      });
      return [cause, ...earlier];
    });
  }

  /** Whether `cause` will not arrive soon: its replica is down, cut off, restarted, or was waited for in vain. */
  #isSilent([id, moment]: Cause, ready: Ready): boolean {
    const seat = this.#seat(id);
    const own = this.#self && this.#seat(this.#self);
    const reached = reach(seat, ready.get(id));
    const isCut =
      seat.faults.some((fault) => fault.peer === this.#self && isLinkCut(fault, 'out')) ||
      own?.faults.some((fault) => fault.peer === id && isLinkCut(fault, 'in'));
    if (isCut && !this.#hearsDespiteCut(id)) return true;
    return seat.isDown || reached[0] > moment[0] || isLaterMoment(seat.owes, reached);
  }

  /** Converts all times to the clock of this screen, and sorts the steps. */
  #toCut(ready: readonly ReceivedUpdate[]): ConsistentCut {
    const updates = ready.map((one) => this.#toLocalTime(one));
    const ranks = new Map<ReplicaId, number>();
    const steps = updates.flatMap(({ update, heardAt }) => {
      if (update.type !== 'steps') return [];
      const { from, batch } = update;
      const { incarnation } = batch;
      const { shown, owes } = this.#seat(from);
      return batch.events.map((event) => {
        // A restart resets the Lamport clock, but the new steps must still sort after the old ones.
        const rank = Math.max(ranks.get(from) ?? 0, event.lamport);
        ranks.set(from, rank);
        const isOwed = !isLaterMoment([incarnation, event.lamport], latest(shown, owes));
        const isLate = isOwed && heardAt - event.at > promptMs;
        return { rank, step: { from, incarnation, event, isLate } };
      });
    });
    steps.sort((a, b) => a.rank - b.rank);
    return { updates, steps: steps.map(({ step }) => this.#afterPrevious(step)) };
  }

  #toLocalTime({ update, heardAt }: ReceivedUpdate): ReceivedUpdate {
    if (update.type !== 'steps') return { update, heardAt };
    const { clock } = this.#seat(update.from);
    const read = (at: number): number => Math.min(clock.read(at), heardAt);
    const events = update.batch.events.map((event) => ({ ...event, at: read(event.at) }));
    const batch = { ...update.batch, at: read(update.batch.at), events };
    return { update: { ...update, batch }, heardAt };
  }

  /** Makes the time of `step` later than that of the step before, whatever the clocks say. */
  #afterPrevious(step: TracedStep): TracedStep {
    this.#lastAt = Math.max(step.event.at, this.#lastAt + instantMs);
    return { ...step, event: { ...step.event, at: this.#lastAt } };
  }

  #seat(id: ReplicaId): Seat {
    const known = this.#seats.get(id);
    if (known) return known;
    const seat: Seat = {
      clock: new RemoteClock(),
      waiting: [],
      shown: [0, 0],
      owes: [0, 0],
      isDown: false,
      faults: [],
    };
    this.#seats.set(id, seat);
    return seat;
  }
}

const latest = (a: LogicalMoment, b: LogicalMoment): LogicalMoment => (isLaterMoment(a, b) ? a : b);

/** The logical time up to which a seat's steps will have been shown after `updates` are released. */
const reach = ({ shown }: Seat, updates: readonly Waiting[] = []): LogicalMoment =>
  updates.at(-1)?.reach ?? shown;

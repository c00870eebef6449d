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
import { cuts, type LinkFault } from '#runtime/controls/link-fault.ts';
import { isLater, type LogicalMoment } from '#runtime/host/logical-clock.ts';
import type { ShownEvent } from '#runtime/host/trace-wire.ts';
import type { SessionEvent } from '#runtime/room/session-events.ts';
import { DeviceClock } from './device-clock.ts';

/**
 * How long updates wait for their causes, in ms. A running, connected replica has sent a trace by then. In a large
 * room replicas report at different moments, so waiting would not help.
 */
export const patienceOf = (voters: number): number => (voters > limits.smallRoomMax ? 0 : 1_000);

/**
 * A step that took less than this to arrive, in ms, is not late, whatever other replicas say that they know of it.
 */
const promptMs = 250;
/** Waiting updates of one seat. With more, the oldest wait no longer: each new one makes a screen scan them all. */
const waitingMax = 128;

/** Between two steps with the same time, in ms. */
const instantMs = 0.001;

/** A session event about one seat. */
export type SeatNews = Extract<SessionEvent, { type: 'steps' | 'machine' | 'faults' | 'store' }>;

export interface HeardTrace {
  readonly news: SeatNews;
  readonly heardAt: number;
}

export interface TracedStep {
  readonly from: ReplicaId;
  /** How often its replica had started. */
  readonly incarnation: number;
  readonly event: ShownEvent<unknown>;
  /** Its possible effects were shown before it. */
  readonly isLate: boolean;
}

export interface Cut {
  /** The updates of each seat are in the order in which they came. */
  readonly heard: readonly HeardTrace[];
  /** All steps in it, causes before effects. No two have the same time. */
  readonly steps: readonly TracedStep[];
}

interface Waiting extends HeardTrace {
  /** The steps of its seat are shown up to this moment once it is shown. */
  readonly reach: LogicalMoment;
}

interface Seat {
  readonly clock: DeviceClock;
  waiting: readonly Waiting[];
  /** Its steps are shown up to this moment. */
  shown: LogicalMoment;
  /** Effects of its steps up to this moment may have been shown already. */
  owes: LogicalMoment;
  /** Its machine is down, by its tab's report. */
  isDown: boolean;
  faults: readonly LinkFault[];
}

/** The steps of a replica up to a moment. */
type Cause = readonly [ReplicaId, LogicalMoment];

/** The updates that can be shown, by seat. */
type Ready = ReadonlyMap<ReplicaId, readonly Waiting[]>;

export class CausalOrder {
  readonly #self: ReplicaId;
  readonly patienceMs: number;
  readonly #seats = new Map<ReplicaId, Seat>();
  /** The time of the last step that was shown. */
  #lastAt = 0;

  /**
   * @param self the member whose screen it is.
   * @param patienceMs how long updates wait for their causes.
   */
  constructor(self: ReplicaId, patienceMs: number) {
    this.#self = self;
    this.patienceMs = patienceMs;
  }

  /** Buffers an update that arrived at `now`, in ms on the clock of this screen. */
  hear(news: SeatNews, now: number): void {
    const seat = this.#seat(news.from);
    const before = reach(seat, seat.waiting);
    const own: LogicalMoment =
      news.type === 'steps' ? [news.batch.incarnation, news.batch.lamport] : before;
    seat.waiting = [...seat.waiting, { news, heardAt: now, reach: latest(before, own) }];
    if (news.type === 'steps') seat.clock.learn(news.batch.at, now);
    if (news.type === 'faults') seat.faults = news.faults;
    if (news.type !== 'machine') return;
    seat.faults = news.report.faults;
    seat.isDown = ['crashed', 'halted'].includes(news.report.condition);
  }

  /** Drops the waiting updates of `id`. Nobody waits for it any more. */
  forget(id: ReplicaId): void {
    const seat = this.#seat(id);
    seat.waiting = [];
    seat.isDown = true;
  }

  /** The updates that were received but not shown yet. */
  get waiting(): readonly SeatNews[] {
    return [...this.#seats.values()].flatMap(({ waiting }) => waiting.map(({ news }) => news));
  }

  /** Everything new that can be shown at `now`. */
  next(now: number): Cut {
    const ready = this.#ready(now);
    const cut = this.#date([...ready.values()].flat());
    for (const { news } of cut.heard) {
      for (const [id, moment] of this.#missing(news, ready)) {
        const seat = this.#seat(id);
        seat.owes = latest(seat.owes, moment);
      }
    }
    for (const [id, news] of ready) {
      const seat = this.#seat(id);
      seat.shown = reach(seat, news);
      seat.waiting = seat.waiting.slice(news.length);
    }
    return cut;
  }

  /** The largest consistent cut. It exists, since the union of two consistent cuts is consistent. */
  #ready(now: number): Ready {
    const ready = new Map([...this.#seats].map(([id, { waiting }]) => [id, waiting]));
    const mustWait = ({ news, heardAt }: HeardTrace): boolean =>
      now - heardAt < this.patienceMs &&
      this.#missing(news, ready).some((cause) => !this.#isSilent(cause, ready));
    for (let isSettled = false; !isSettled;) {
      isSettled = true;
      for (const [id, news] of ready) {
        const overdue = this.#seat(id).waiting.length - waitingMax;
        const end = news.findIndex((one, i) => i >= overdue && mustWait(one));
        if (end < 0) continue;
        ready.set(id, news.slice(0, end));
        isSettled = false;
      }
    }
    return ready;
  }

  /** The causes of `news` that are neither shown nor ready. */
  #missing(news: SeatNews, ready: Ready): readonly Cause[] {
    if (news.type !== 'steps') return [];
    return Object.entries(news.batch.heard).flatMap(([id, moment]) => {
      const cause = [id as ReplicaId, moment] as const;
      const [life, lamport] = reach(this.#seat(cause[0]), ready.get(cause[0]));
      if (life === moment[0] && lamport >= moment[1]) return [];
      if (!this.#isSilent(cause, ready)) return [cause];
      // Its trace will not come soon. The causes of its steps are earlier steps of the others.
      const others = [...this.#seats].map(([other, seat]): Cause => {
        return [other, [reach(seat, ready.get(other))[0], moment[1]]];
      });
      const earlier = others.filter(([other, moment]) => {
        return other !== id && isLater(moment, reach(this.#seat(other), ready.get(other)));
      });
      return [cause, ...earlier];
    });
  }

  /** Whether `cause` will not arrive soon: its replica is down, cut off, restarted, or was waited for in vain. */
  #isSilent([id, moment]: Cause, ready: Ready): boolean {
    const seat = this.#seat(id);
    const own = this.#seat(this.#self);
    const told = reach(seat, ready.get(id));
    const isCut =
      seat.faults.some((fault) => fault.peer === this.#self && cuts(fault, 'out')) ||
      own.faults.some((fault) => fault.peer === id && cuts(fault, 'in'));
    return seat.isDown || isCut || told[0] > moment[0] || isLater(seat.owes, told);
  }

  /** Converts all times to the clock of this screen, and sorts the steps. */
  #date(ready: readonly HeardTrace[]): Cut {
    const heard = ready.map((one) => this.#translate(one));
    const ranks = new Map<ReplicaId, number>();
    const steps = heard.flatMap(({ news, heardAt }) => {
      if (news.type !== 'steps') return [];
      const { from, batch } = news;
      const { incarnation } = batch;
      const { shown, owes } = this.#seat(from);
      return batch.events.map((event) => {
        // A restarted replica counts from the beginning again, but its steps come after the earlier ones.
        const rank = Math.max(ranks.get(from) ?? 0, event.lamport);
        ranks.set(from, rank);
        const isOwed = !isLater([incarnation, event.lamport], latest(shown, owes));
        const isLate = isOwed && heardAt - event.at > promptMs;
        return { rank, step: { from, incarnation, event, isLate } };
      });
    });
    steps.sort((a, b) => a.rank - b.rank);
    return { heard, steps: steps.map(({ step }) => this.#follow(step)) };
  }

  #translate({ news, heardAt }: HeardTrace): HeardTrace {
    if (news.type !== 'steps') return { news, heardAt };
    const { clock } = this.#seat(news.from);
    const read = (at: number): number => Math.min(clock.read(at), heardAt);
    const events = news.batch.events.map((event) => ({ ...event, at: read(event.at) }));
    const batch = { ...news.batch, at: read(news.batch.at), events };
    return { news: { ...news, batch }, heardAt };
  }

  /** Makes the time of `step` later than that of the step before, whatever the clocks say. */
  #follow(step: TracedStep): TracedStep {
    this.#lastAt = Math.max(step.event.at, this.#lastAt + instantMs);
    return { ...step, event: { ...step.event, at: this.#lastAt } };
  }

  #seat(id: ReplicaId): Seat {
    const known = this.#seats.get(id);
    if (known) return known;
    const seat: Seat = {
      clock: new DeviceClock(),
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

const latest = (a: LogicalMoment, b: LogicalMoment): LogicalMoment => (isLater(a, b) ? a : b);

/** The moment up to which `seat` is shown once these updates are shown. */
const reach = ({ shown }: Seat, news: readonly Waiting[] = []): LogicalMoment =>
  news.at(-1)?.reach ?? shown;

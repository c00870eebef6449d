/**
 * The space–time diagram of one epoch (Lamport 1978): a column for each replica, time downwards, and an arrow for each
 * message. It grows step by step as traces arrive, and forgets the oldest steps.
 *
 * Heartbeats, their answers and other routine steps are not drawn but counted: one row stands for all of them between
 * two drawn steps. Whether one step could have caused another follows from the messages alone, never from clocks.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { MessageSummary } from '#protocols/shared/contract/display/summary.ts';
import type { WireTraceEvent } from '#runtime/host/trace/trace-wire.ts';
import type { ReplicaCondition } from '#runtime/cluster/seat-view.ts';
import type { ConsistentCut, TracedStep } from '#runtime/cluster/causal-order.ts';
import { messagesSentBy, MessageMatcher, type SentMessage } from './message-matcher.ts';

/** The default for the maximum number of points in the diagram. */
export const pointsMax = 20_000;
/**
 * The memory quota of a remote replica's column, in characters of events, and the minimum cost of one point. With it, a
 * forged trace can neither exhaust the memory nor evict the points of other replicas.
 */
const columnCharactersMax = 4_000_000;
const pointCharactersMin = 500;
/** Routine steps get a row of their own if nothing else happened for this long, in ms. */
const quietMs = 700;

/** A drawn step of a replica, or a change of its machine. */
export interface SpaceTimePoint {
  /** The point's position in the order of all steps, including those that are not drawn. */
  readonly id: number;
  readonly seat: ReplicaId;
  /** The row in the diagram, from 0. It never decreases as `id` grows. Points in one row are concurrent. */
  readonly row: number;
  readonly at: number;
  /** When the screen got it. It never decreases as `id` grows. */
  readonly shownAt: number;
  /** The replica's term or view after this step. */
  readonly era: number | null;
  /** How many times the replica had started when it took this step. */
  readonly incarnation: number;
  /** The traced step; `null` if the point marks a change of the machine's condition, such as a crash. */
  readonly event: WireTraceEvent<unknown> | null;
  /** The condition of the replica's machine from this point on. */
  readonly condition: ReplicaCondition;
  /** The point that sent the message which caused this one; `null` if there was none, or if it is not drawn any more. */
  cause: SpaceTimePoint | null;
  /** The messages sent in this step, and where they arrived, as far as this screen knows. */
  readonly sent: readonly SentMessage[];
  /** Set in a diagram that leaves out the message which caused this step. */
  readonly isCauseLeftOut?: boolean;
  /** The vector clock: each replica's last step that could have influenced this one, by {@link SpaceTimePoint.id}. */
  readonly knows: StepVectorClock;
}

/** A vector clock: it maps each replica to the `id` of that replica's last known step. */
export type StepVectorClock = ReadonlyMap<ReplicaId, number>;

/** A row of the diagram that replaces a run of routine steps, such as heartbeats. */
export interface RoutineStepsRow {
  readonly row: number;
  /** The times of the first and the last of these steps, on this screen's clock. */
  readonly from: number;
  readonly to: number;
  /** The number of messages received in these steps. */
  readonly messages: number;
}

export type IsNotableStep = (event: WireTraceEvent<unknown>) => boolean;

interface Column {
  points: SpaceTimePoint[];
  /** The total size in characters of the points measured so far. `weighed` is the number of these points. */
  characters: number;
  weighed: number;
  knows: StepVectorClock;
  era: number | null;
  condition: ReplicaCondition;
}

export class SpaceTimeChart {
  readonly #isNotable: IsNotableStep;
  readonly #now: () => number;
  readonly #pointsMax: number;
  readonly #matcher = new MessageMatcher();
  readonly #columns = new Map<ReplicaId, Column>();
  /** The points of all replicas, sorted by row. */
  #points: SpaceTimePoint[] = [];
  #folds: RoutineStepsRow[] = [];
  #nextId = 0;
  #routine = { messages: 0, from: 0, to: 0 };

  /** @param isNotable whether a step has a sentence in the list of events: such steps are always drawn */
  constructor(isNotable: IsNotableStep, now: () => number, max = pointsMax) {
    this.#isNotable = isNotable;
    this.#now = now;
    this.#pointsMax = max;
  }

  /** The points of all replicas, sorted by row. The array grows in place, and is replaced when points are dropped. */
  get points(): readonly SpaceTimePoint[] {
    return this.#points;
  }

  get folds(): readonly RoutineStepsRow[] {
    return this.#folds;
  }

  /** The points of one replica, in the order of rows. */
  of(seat: ReplicaId): readonly SpaceTimePoint[] {
    return this.#columns.get(seat)?.points ?? [];
  }

  /** The index after the last row. */
  get end(): number {
    return Math.max(this.#points.at(-1)?.row ?? -1, this.#folds.at(-1)?.row ?? -1) + 1;
  }

  /** Adds everything in `cut`. */
  addCut(cut: ConsistentCut): void {
    for (const step of cut.steps) this.#add(step);
    for (const { update, heardAt } of cut.updates) {
      if (update.type === 'steps' && update.batch.summary)
        this.#column(update.from).era = update.batch.summary.term;
      if (update.type === 'machine') this.become(update.from, update.report.condition, heardAt);
    }
    if (this.#points.length > this.#pointsMax) this.keepNewest(Math.ceil(this.#pointsMax / 2));
  }

  #add({ from: seat, incarnation, event }: TracedStep): void {
    const id = this.#nextId++;
    const column = this.#column(seat);
    const { cause, effects, at } = event;
    const received = cause.type === 'receive' ? this.#matcher.receive(seat, cause) : null;
    const sent = messagesSentBy(seat, event);
    column.knows = joined(column.knows, received?.knows, [seat, id]);
    column.era = sent.reduce((era, { message }) => laterEra(era, message), column.era);
    if (cause.type === 'start') column.condition = 'running';
    const isDrawn =
      received?.point !== undefined ||
      sent.some(({ message }) => message.heavy) ||
      (cause.type === 'receive' &&
        cause.message.heavy &&
        (cause.from !== seat || sent.length > 0)) ||
      ['start', 'wake', 'operate'].includes(cause.type) ||
      effects.some(({ type }) => type === 'apply' || type === 'reply') ||
      this.#isNotable(event);
    const sentIn = [incarnation, event.number] as const;
    const sentMessages = this.#matcher.add(seat, sent, { sentIn, knows: column.knows });
    if (!isDrawn) return this.#count(cause.type === 'receive', at);
    const point = this.#draw(seat, {
      id,
      at,
      incarnation,
      event,
      sent: sentMessages,
      cause: received?.point ?? null,
    });
    for (const sentMessage of sentMessages) sentMessage.point = point;
    if (received?.point) received.arrived ??= point;
  }

  /** Records that the machine of `seat` changed its condition at time `at`, for example by a crash. */
  become(seat: ReplicaId, condition: ReplicaCondition, at: number): void {
    const column = this.#column(seat);
    if (column.condition === condition || condition === 'starting') return;
    const isFirst = column.condition === 'unknown';
    column.condition = condition;
    if (isFirst && condition === 'running') return;
    const id = this.#nextId++;
    column.knows = joined(column.knows, undefined, [seat, id]);
    this.#draw(seat, { id, at, incarnation: 0, event: null, cause: null, sent: [] });
  }

  #draw(
    seat: ReplicaId,
    about: Pick<SpaceTimePoint, 'id' | 'at' | 'incarnation' | 'event' | 'cause' | 'sent'>,
  ): SpaceTimePoint {
    this.#fold(about.at);
    const column = this.#column(seat);
    const { knows, era, condition } = column;
    const after = Math.max(column.points.at(-1)?.row ?? -1, about.cause?.row ?? -1) + 1;
    const row = Math.max(after, this.#points.at(-1)?.row ?? 0, (this.#folds.at(-1)?.row ?? -1) + 1);
    const point = { ...about, shownAt: this.#now(), seat, row, era, condition, knows };
    column.points.push(point);
    this.#points.push(point);
    return point;
  }

  #count(isMessage: boolean, at: number): void {
    const { messages, from } = this.#routine;
    this.#routine = { messages: messages + Number(isMessage), from: from || at, to: at };
  }

  /** After a quiet period, adds one row that counts the routine messages of that period. */
  #fold(at: number): void {
    const last = this.#points.at(-1);
    const { messages, ...time } = this.#routine;
    this.#routine = { messages: 0, from: 0, to: 0 };
    if (last && messages > 0 && at - last.at >= quietMs) {
      this.#folds.push({ row: this.end, messages, ...time });
    }
  }

  /** Drops the older half of the points of `seat` if they take too much memory. */
  limit(seat: ReplicaId): void {
    const column = this.#column(seat);
    for (const { event, sent } of column.points.slice(column.weighed)) {
      column.characters += Math.max(
        pointCharactersMin,
        JSON.stringify(event).length + 50 * sent.length,
      );
    }
    column.weighed = column.points.length;
    if (column.characters <= columnCharactersMax) return;
    const first = column.points[column.points.length >> 1]?.id ?? 0;
    this.#keep((point) => point.seat !== seat || point.id >= first);
  }

  /** Drops all points of `seat`. */
  clear(seat: ReplicaId): void {
    this.#keep((point) => point.seat !== seat);
    this.#columns.delete(seat);
  }

  /** Drops all rows but those of the newest `count` points. */
  keepNewest(count: number): void {
    if (count >= this.#points.length) return;
    const first = this.#points[this.#points.length - count]?.row ?? Infinity;
    this.#keep(({ row }) => row >= first);
    this.#folds = this.#folds.filter(({ row }) => row >= first);
  }

  #keep(isKept: (point: SpaceTimePoint) => boolean): void {
    for (const point of this.#points) {
      // Unlink dropped points, or the chain of causes would keep them in memory forever.
      if (point.cause && !isKept(point.cause)) point.cause = null;
      for (const sentMessage of point.sent) {
        if (!isKept(point)) delete sentMessage.point;
        if (sentMessage.arrived && !(isKept(point) && isKept(sentMessage.arrived)))
          delete sentMessage.arrived;
      }
    }
    this.#points = this.#points.filter(isKept);
    for (const column of this.#columns.values()) {
      if (column.points.every(isKept)) continue;
      column.points = column.points.filter(isKept);
      column.characters = 0;
      column.weighed = 0;
    }
  }

  #column(seat: ReplicaId): Column {
    const known = this.#columns.get(seat);
    if (known) return known;
    const column: Column = {
      points: [],
      characters: 0,
      weighed: 0,
      knows: new Map(),
      era: null,
      condition: 'unknown',
    };
    this.#columns.set(seat, column);
    return column;
  }
}

/** Whether `one` could have influenced `other`. */
export const couldCause = (one: SpaceTimePoint, other: SpaceTimePoint): boolean =>
  one !== other && (other.knows.get(one.seat) ?? -1) >= one.id;

function joined(
  one: StepVectorClock,
  other: StepVectorClock | undefined,
  [seat, id]: readonly [ReplicaId, number],
): StepVectorClock {
  const all = new Map(one);
  for (const [of, last] of other ?? []) all.set(of, Math.max(last, all.get(of) ?? -1));
  return all.set(seat, id);
}

/** Advances a replica's era from a message that it sent, because messages carry their sender's term or view. */
const laterEra = (era: number | null, { term }: MessageSummary): number | null =>
  term === null ? era : Math.max(term, era ?? 0);

/** A snapshot of the growing space–time diagram: only the rows before `end` belong to it. */
export interface SpaceTimeView {
  readonly chart: Pick<SpaceTimeChart, 'points' | 'folds' | 'of'>;
  readonly end: number;
}

/** The diagram as the screen had it at `time`. */
export function stepsShownAt(steps: SpaceTimeView, time: number): SpaceTimeView {
  const { chart } = steps;
  if ((chart.points.at(-1)?.shownAt ?? time) <= time) return steps;
  const until = (points: readonly SpaceTimePoint[]): readonly SpaceTimePoint[] =>
    points.slice(0, points.findLastIndex(({ shownAt }) => shownAt <= time) + 1);
  const points = until(chart.points);
  const end = (points.at(-1)?.row ?? -1) + 1;
  const folds = chart.folds.filter(({ row }) => row < end);
  return { chart: { points, folds, of: (seat) => until(chart.of(seat)) }, end };
}

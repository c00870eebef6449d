/** The space–time diagram of simulated replicas, from the traces that a screen receives. */
import { describe, expect, test } from 'vitest';
import { raft } from '#protocols/raft/protocol.ts';
import { CausalOrderBuffer } from '#runtime/cluster/causal-order.ts';
import {
  SpaceTimeChart,
  couldCause,
  type SpaceTimePoint,
} from '#ui/cluster/model/events/space-time-chart.ts';
import {
  itemsInRowRange,
  layoutDiagramColumns,
  firstIndexAtRow,
} from '#ui/cluster/diagram/layout.ts';
import {
  TracedRaftCluster,
  tracedReplicaIds,
  type TraceLinkFaults,
} from '../model/traced-cluster.ts';
import { bySuiteSize } from '../../../setup/suite-size.ts';
import { nonEmpty } from '../../../setup/present.ts';

const good: TraceLinkFaults = { lost: 0, late: 0 };
const pollMs = 100;

/** A screen that draws the diagram of a simulated room with `writes` a second. */
class DiagramScreen {
  readonly chart: SpaceTimeChart;
  readonly room: TracedRaftCluster;
  readonly #order = new CausalOrderBuffer(tracedReplicaIds[0] as never, 1_000);
  #now = 0;

  constructor(seed: number, { writes = 3, links = good, pointsMax = 100_000 } = {}) {
    const isTold: ConstructorParameters<typeof SpaceTimeChart>[0] = ({ effects }) =>
      effects.some((one) => one.type === 'note' && !raft.events.isRoutine(one.note as never));
    this.chart = new SpaceTimeChart(isTold, () => this.#now, pointsMax);
    this.room = new TracedRaftCluster(seed, writes, links, (from, batch, now) =>
      this.#order.receive({ type: 'steps', from, batch }, now),
    );
  }

  runUntil(end: number): void {
    for (; this.#now < end; this.#now += pollMs) {
      this.room.runUntil(this.#now);
      this.chart.addCut(this.#order.next(this.#now));
    }
  }

  /** When a point really happened, in ms. */
  timeOf({ seat, event }: SpaceTimePoint): number {
    return event ? this.room.timeOf({ from: seat, event }) : NaN;
  }

  /** Received messages whose sending step is drawn. */
  get arrows(): readonly (readonly [SpaceTimePoint, SpaceTimePoint])[] {
    return this.chart.points.flatMap((point) =>
      point.cause ? [[point.cause, point] as const] : [],
    );
  }
}

describe('the arrows', () => {
  test('do not begin at a lost message when the traces leave out the true sending step', () => {
    const drawn = new DiagramScreen(7);
    drawn.runUntil(8_000);
    const flights = drawn.arrows.map(([from, to]) => drawn.timeOf(to) - drawn.timeOf(from));
    expect(Math.max(...nonEmpty(flights))).toBeLessThan(30);
  });

  test.each(bySuiteSize({ quick: [1], full: [1, 2, 3] }))(
    'join each message with its sending [seed %i]',
    (seed) => {
      const drawn = new DiagramScreen(seed);
      drawn.runUntil(8_000);
      expect(drawn.arrows.length).toBeGreaterThan(100);
      // A disk takes 4 ms here and a link 6.
      const flights = drawn.arrows.map(([from, to]) => drawn.timeOf(to) - drawn.timeOf(from));
      expect(Math.min(...flights)).toBeGreaterThan(0);
      expect(Math.max(...flights)).toBeLessThan(30);
      const received = drawn.chart.points.filter(
        ({ event }) => event?.cause.type === 'receive' && event.cause.message.heavy,
      );
      const known = received.filter(({ cause }) => cause !== null);
      expect(known.length / received.length).toBeGreaterThan(0.95);
    },
  );

  test('are right after a restart, when a replica counts its steps from the beginning again', () => {
    const drawn = new DiagramScreen(4);
    drawn.runUntil(4_000);
    const { leader } = drawn.room;
    drawn.room.crash(leader);
    drawn.runUntil(6_000);
    drawn.room.restart(leader);
    drawn.runUntil(10_000);
    const after = drawn.arrows.filter(
      ([from, to]) => from.seat === leader && from.at > 6_000 && to.seat !== leader,
    );
    expect(after.length).toBeGreaterThan(5);
    for (const [from, to] of nonEmpty(after))
      expect(drawn.timeOf(to) - drawn.timeOf(from)).toBeLessThan(30);
  });
});

test('a cause is always above its effect, and no replica has two steps in one row', () => {
  const drawn = new DiagramScreen(5, { writes: bySuiteSize({ quick: 50, full: 200 }) });
  drawn.runUntil(4_000);
  for (const [cause, point] of nonEmpty(drawn.arrows)) expect(cause.row).toBeLessThan(point.row);
  for (const seat of nonEmpty(tracedReplicaIds)) {
    const rows = drawn.chart.of(seat).map(({ row }) => row);
    expect(rows).toEqual([...new Set(rows)].sort((a, b) => a - b));
  }
});

test('a step could only have caused later ones, and everything that those caused', () => {
  const drawn = new DiagramScreen(6);
  drawn.runUntil(5_000);
  const points = drawn.chart.points.slice(0, 120);
  const effectsOf = (cause: (typeof points)[number]) =>
    points.filter((point) => couldCause(cause, point));
  const pairs = points.flatMap((one) => effectsOf(one).map((other) => ({ one, other })));
  for (const { one, other } of nonEmpty(pairs)) expect(one.id).toBeLessThan(other.id);
  const chains = pairs.flatMap(({ one, other }) => {
    const next = points.find((point) => couldCause(other, point));
    return next ? { one, next } : [];
  });
  for (const { one, next } of nonEmpty(chains)) expect(couldCause(one, next)).toBe(true);
});

test('heartbeats are counted in one row', () => {
  const drawn = new DiagramScreen(7, { writes: 0.5 });
  drawn.runUntil(9_000);
  const quiet = drawn.chart.folds.filter(({ from, to }) => to - from > 1_000);
  expect(quiet.length).toBeGreaterThan(1);
  for (const { messages } of nonEmpty(quiet)) expect(messages).toBeGreaterThan(10);
});

test('the oldest steps are dropped, and the rest stays where it was', () => {
  const pointsMax = bySuiteSize({ quick: 200, full: 1_000 });
  const drawn = new DiagramScreen(8, { writes: bySuiteSize({ quick: 20, full: 100 }), pointsMax });
  drawn.runUntil(4_000);
  const before = drawn.chart.points.at(-1);
  // A busy replica shows a sample of its steps, so it takes a while to replace all points.
  drawn.runUntil(bySuiteSize({ quick: 7_000, full: 16_000 }));
  expect(drawn.chart.points.length).toBeLessThanOrEqual(pointsMax);
  expect(drawn.chart.points[0]?.row).toBeGreaterThan(before?.row ?? Infinity);
  const [first] = drawn.chart.points;
  for (const seat of nonEmpty(tracedReplicaIds)) {
    expect(drawn.chart.of(seat)[0]?.row).toBeGreaterThanOrEqual(first?.row ?? Infinity);
  }
});

test('no step keeps a dropped cause in memory, which would keep all steps before it', () => {
  const drawn = new DiagramScreen(9, { writes: 100, pointsMax: 200 });
  for (let end = 500; end <= bySuiteSize({ quick: 3_000, full: 6_000 }); end += 100) {
    drawn.runUntil(end);
    for (const [cause] of nonEmpty(drawn.arrows))
      expect(drawn.chart.points.includes(cause)).toBe(true);
  }
});

test('rows in sight are found by halving', () => {
  const rows = [0, 0, 1, 3, 3, 3, 8].map((row) => ({ row }));
  expect([-1, 0, 1, 2, 3, 8, 9].map((row) => firstIndexAtRow(rows, row))).toEqual([
    0, 0, 2, 3, 3, 6, 7,
  ]);
  expect(itemsInRowRange(rows, 1, 3)).toHaveLength(4);
});

test('with many replicas the columns are wider than the page', () => {
  const many = Array.from({ length: 31 }, (_, i) => `${i}` as never);
  expect(layoutDiagramColumns(many, 390).width).toBeGreaterThan(1_000);
  expect(layoutDiagramColumns(many.slice(0, 3), 390).width).toBeLessThanOrEqual(390);
});

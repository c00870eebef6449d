/** A screen shows no effect before its cause, uses one clock, and does not wait long for a silent replica. */
import { describe, expect, test } from 'vitest';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { majority } from '#protocols/shared/contract/quorum.ts';
import { noReplicaSettings } from '#runtime/controls/actions.ts';
import type { MachineReport } from '#runtime/reports/machine.ts';
import {
  CausalOrderBuffer,
  type ConsistentCut,
  type TracedStep,
} from '#runtime/cluster/causal-order.ts';
import { TracedRaftCluster, tracedReplicaIds, type TraceLinkFaults } from './traced-cluster.ts';
import { bySuiteSize } from '../../../setup/suite-size.ts';

const patienceMs = 1_000;
const quorum = majority(tracedReplicaIds.length);
const [ana, ben] = tracedReplicaIds as [ReplicaId, ReplicaId];
const good: TraceLinkFaults = { lost: 0, late: 0 };
const bad: TraceLinkFaults = { lost: 20, late: 100 };
const manyWrites = bySuiteSize({ quick: 50, full: 200 });

/** A screen that draws everything ready, after each message and ten times a second. */
class Screen {
  readonly room: TracedRaftCluster;
  steps: TracedStep[] = [];
  /** How long each batch waited, in ms. */
  waits: number[] = [];
  /** Impossible pictures. */
  readonly wrong: string[] = [];
  readonly #order = new CausalOrderBuffer(tracedReplicaIds[2] as ReplicaId, patienceMs);
  readonly #shown = new Map<ReplicaId, ReplicaSummary>();
  #down: ReplicaId | null = null;
  #now = 0;

  constructor(seed: number, writes: number, links: TraceLinkFaults) {
    this.room = new TracedRaftCluster(seed, writes, links, (from, batch, now) => {
      this.#order.receive({ type: 'steps', from, batch }, now);
      this.#draw(this.#order.next(now), now);
    });
  }

  /** The replica of `from` crashes, and its tab says so. */
  crash(from: ReplicaId): void {
    this.room.crash(from);
    this.#down = from;
    const about = { type: 'machine', cluster: '', incarnation: 1, lag: null } as const;
    const report: MachineReport = { ...about, condition: 'crashed', ...noReplicaSettings };
    this.#order.receive({ type: 'machine', from, report }, this.#now);
  }

  runUntil(end: number): void {
    for (; this.#now < end; this.#now += 100) {
      this.room.runUntil(this.#now);
      this.#draw(this.#order.next(this.#now), this.#now);
    }
  }

  #draw({ updates, steps }: ConsistentCut, now: number): void {
    this.steps.push(...steps);
    for (const { update, heardAt } of updates) {
      if (update.type === 'steps') this.#shown.set(update.from, update.batch.summary);
      this.waits.push(now - heardAt);
    }
    if (updates.length > 0) this.#check(now);
  }

  /** Raft §5.3: committed entries are in the logs of a majority, and the leader knew of the commit first. */
  #check(now: number): void {
    const all = [...this.#shown.values()];
    const committed = Math.max(...all.map(({ commitIndex }) => commitIndex));
    const copies = all.filter(({ lastIndex }) => lastIndex >= committed).length;
    if (committed > 0 && copies < quorum) {
      this.wrong.push(`${now}: ${committed} is committed, and ${copies} have it`);
    }
    const newest = Math.max(...all.map(({ term }) => term));
    const leader = all.find(({ role, term }) => role === 'leader' && term === newest);
    const isDown = this.#down !== null && leader === this.#shown.get(this.#down);
    if (leader && !isDown && leader.commitIndex < committed) {
      this.wrong.push(
        `${now}: ${committed} is committed, and its leader knows ${leader.commitIndex}`,
      );
    }
  }
}

/** Steps that are shown after one of their effects, by the replicas' own vector clocks. */
function inversions({ steps, room }: Screen): TracedStep[] {
  const known = tracedReplicaIds.map(() => 0);
  return steps.filter(({ from, event, isLate }) => {
    const place = tracedReplicaIds.indexOf(from);
    const isBehind = !isLate && event.number <= (known[place] ?? 0);
    room.clockOf({ from, event }).forEach((count, seat) => {
      if (seat !== place) known[seat] = Math.max(known[seat] ?? 0, count);
    });
    return isBehind;
  });
}

const times = (steps: readonly TracedStep[]): number[] => steps.map(({ event }) => event.at);
const isGrowing = (values: readonly number[]): boolean =>
  values.every((value, i) => i === 0 || value > (values[i - 1] ?? 0));
const median = (values: readonly number[]): number =>
  [...values].sort((a, b) => a - b)[values.length >> 1] ?? 0;

describe.each([
  { writes: 3, links: good, wait: 200 },
  { writes: manyWrites, links: good, wait: 200 },
  { writes: 3, links: bad, wait: patienceMs },
  { writes: manyWrites, links: bad, wait: patienceMs },
])('a room with $writes writes a second over links with $links', ({ writes, links, wait }) => {
  test.each(bySuiteSize({ quick: [1], full: [1, 2, 3, 4] }))(
    'is drawn with causes before effects [seed %i]',
    (seed) => {
      const screen = new Screen(seed, writes, links);
      screen.runUntil(4_000);
      expect(screen.wrong).toEqual([]);
      expect(inversions(screen)).toEqual([]);
      expect(isGrowing(times(screen.steps))).toBe(true);
      const settled = screen.steps.filter((step) => screen.room.timeOf(step) > 2_000);
      const errors = settled.map((step) => Math.abs(step.event.at - screen.room.timeOf(step)));
      expect(median(errors)).toBeLessThan(10);
      expect(Math.max(...errors)).toBeLessThan(50);
      expect(Math.max(...screen.waits)).toBeLessThanOrEqual(wait);
      expect(median(screen.waits)).toBeLessThan(100);
    },
  );
});

describe('a replica', () => {
  test('whose traces are seconds late delays the others only once, and is marked as late', () => {
    const screen = new Screen(7, 20, good);
    screen.runUntil(3_000);
    screen.room.delays.set(ben, 3_000);
    screen.waits = [];
    screen.runUntil(4_500);
    expect(Math.max(...screen.waits)).toBeGreaterThan(patienceMs / 2);

    screen.waits = [];
    screen.steps = [];
    screen.runUntil(9_000);
    expect(screen.waits.length).toBeGreaterThan(45);
    expect(Math.max(...screen.waits)).toBeLessThan(200);
    const late = screen.steps.filter(({ isLate }) => isLate);
    expect(new Set(late.map(({ from }) => from))).toEqual(new Set([ben]));
    expect(isGrowing(times(screen.steps))).toBe(true);

    screen.room.delays.clear();
    screen.runUntil(13_000);
    screen.steps = [];
    screen.runUntil(15_000);
    expect(screen.steps.some(({ from }) => from === ben)).toBe(true);
    expect(screen.steps.some(({ isLate }) => isLate)).toBe(false);
  });

  test.each(bySuiteSize({ quick: [8], full: [8, 9, 10] }))(
    'that crashed holds up nobody [seed %i]',
    (seed) => {
      const screen = new Screen(seed, manyWrites, good);
      screen.runUntil(3_000);
      const { leader } = screen.room;
      screen.crash(leader);
      screen.waits = [];
      screen.runUntil(6_000);
      expect(screen.room.leader).not.toBe(leader);
      expect(Math.max(...screen.waits)).toBeLessThan(patienceMs / 2);
      expect(screen.wrong).toEqual([]);
    },
  );

  test.each(bySuiteSize({ quick: [8], full: [8, 9] }))(
    'that comes back from its disk goes on where it ended [seed %i]',
    (seed) => {
      const screen = new Screen(seed, 20, bad);
      screen.runUntil(2_500);
      for (const id of [ana, ben]) screen.room.restart(id);
      screen.runUntil(6_000);
      expect(screen.wrong).toEqual([]);
      expect(isGrowing(times(screen.steps))).toBe(true);
      const starts = screen.steps.filter(({ event }) => event.cause.type === 'start');
      expect(starts.filter(({ from }) => from === ana)).toHaveLength(2);
    },
  );
});

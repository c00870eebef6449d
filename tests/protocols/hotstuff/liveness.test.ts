/** CI10: with any f replicas crashed, the committed chain grows. */
import { describe, expect, test } from 'vitest';
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import { hotStuffHarness, jolteonHarness } from '#protocols/hotstuff/faults/index.ts';
import type { LeaderRotation } from '#protocols/hotstuff/rules.ts';
import type { HotStuffState } from '#protocols/hotstuff/state.ts';
import { HotStuffTestCluster, harnessWithRotation } from './test-cluster.ts';
import { ProgressCluster, range } from '../progress/cluster.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { nonEmpty } from '../../setup/present.ts';

/** All sets of `count` replicas out of `n`. */
function placements(n: number, count: number, from = 0): number[][] {
  if (count === 0) return [[]];
  const sets: number[][] = [];
  for (let first = from; first <= n - count; first++) {
    for (const rest of placements(n, count - 1, first + 1)) sets.push([first, ...rest]);
  }
  return sets;
}

/** Three requests, one after the other, while these are down. */
function writeWithout(crashed: readonly number[], n: number, harness = hotStuffHarness) {
  const cluster = new HotStuffTestCluster(n, { harness });
  for (const i of crashed) cluster.crash(i);
  cluster.writeEach(3);
  return cluster;
}

describe.each(bySuiteSize({ quick: [4], full: [4, 7] }))('n = %i', (n) => {
  test.each(placements(n, faultsTolerated(n)).map((gone) => [gone]))(
    '[CS12] [CI10] chained, without %o',
    (gone) => {
      const cluster = writeWithout(gone, n);
      expect(cluster.settled.size).toBe(3);
    },
  );
});

test('[CI10] n = 10: placements of three', () => {
  const all = bySuiteSize({
    quick: [
      [0, 1, 2],
      [1, 4, 7],
    ],
    full: placements(10, 3),
  });
  for (const gone of nonEmpty(all)) expect(writeWithout(gone, 10).settled.size).toBe(3);
});

test('[CI10] n = 13: every third seat is empty, and only views 0, 1 and 2 are consecutive', () => {
  expect(writeWithout([3, 6, 9, 12], 13).settled.size).toBe(3);
});

test('[CI10] n = 6: without two opposite seats a quorum is left, but only Jolteon commits', () => {
  const [chained, twoChain] = (['hotstuff', 'jolteon'] as const).map((name) => {
    const cluster = new ProgressCluster(name, { nodes: 6 });
    for (const seat of [1, 4]) cluster.crash(seat);
    return cluster.write(0);
  });
  expect([chained, hotStuffHarness.faultsTolerated(6)]).toEqual([Infinity, 1]);
  expect(twoChain).toBeLessThan(Infinity);
  expect(jolteonHarness.faultsTolerated(6)).toBe(2);
});

test.each(hotStuffHarness.protocol.switches.map(({ name }) => name))(
  '[CI10] n = 6, with the switch %s: the protocol tells whether a quorum is enough',
  (name) => {
    const cluster = new ProgressCluster('hotstuff', { nodes: 6, switches: [name] });
    for (const seat of [1, 4]) cluster.crash(seat);
    const isEnough = hotStuffHarness.protocol.leadersInARow?.([name]) === 1;
    expect(cluster.write(0) < Infinity).toBe(isEnough);
  },
);

test.each(placements(4, 1))('[CI10] Jolteon, n = 4, without %i', (gone) => {
  expect(writeWithout([gone], 4, jolteonHarness).settled.size).toBe(3);
});

test.each<[string, LeaderRotation]>([
  ['two views each', { type: 'round-robin', views: 2 }],
  ['four views each', { type: 'round-robin', views: 4 }],
  ['reputation', { type: 'reputation' }],
])('[C28] [CI10] %s: placements of f of 7', (_name, rotation) => {
  const all = bySuiteSize({
    quick: [
      [0, 1],
      [2, 5],
    ],
    full: placements(7, 2),
  });
  for (const gone of nonEmpty(all)) {
    expect(writeWithout(gone, 7, harnessWithRotation(rotation)).settled.size).toBe(3);
  }
});

test('[C28] reputation skips a crashed replica: it costs views once, not in every turn', () => {
  const timeoutsOf = (rotation: LeaderRotation): number => {
    const cluster = new HotStuffTestCluster(4, { harness: harnessWithRotation(rotation) });
    cluster.writeEach(2);
    cluster.crash(2);
    cluster.writeEach(20);
    return cluster.notes.filter(({ note }) => note.note === 'timedOut').length;
  };
  expect(timeoutsOf({ type: 'reputation' })).toBeLessThan(
    timeoutsOf({ type: 'round-robin', views: 1 }) / 4,
  );
});

describe.each(['hotstuff', 'jolteon', 'basichotstuff'] as const)('%s', (name) => {
  test.each(bySuiteSize({ quick: [[4, 5]], full: placements(7, 2) }))(
    '[C28] with reputation, seats %i and %i miss one turn each at most, and lead again when they are back',
    (...gone) => {
      const cluster = new ProgressCluster(name, { nodes: 7, switches: ['reputation'] });
      const stateOf = (seat: number) => cluster.simulation.machines[seat]?.state as HotStuffState;
      const [writer = 0, ...others] = cluster.seats.filter((seat) => !gone.includes(seat));
      for (let i = 0; i < 3; i++) cluster.write(writer);
      for (const seat of gone) cluster.crash(seat);
      const waits = range(16).map(() => cluster.write(writer));
      expect(Math.max(...waits.slice(2))).toBeLessThan(10 * cluster.roundTrip);
      const { view, highQCBlock } = stateOf(writer);
      const viewsWithoutBlock = view - 1 - (highQCBlock?.height ?? 0);
      expect(viewsWithoutBlock).toBeLessThanOrEqual(gone.length);

      for (const machine of gone) cluster.act({ type: 'restart', machine });
      for (const seat of others.slice(0, 2)) cluster.crash(seat);
      for (let i = 0; i < 10; i++) cluster.write(writer);
      for (const seat of nonEmpty(gone)) {
        expect(stateOf(seat).proposedView).toBeGreaterThan(view);
      }
    },
  );
});

test.each(['hotstuff', 'jolteon'] as const)(
  '[C29] a crashed leader of %s costs less than two timeouts',
  (name) => {
    const cluster = new ProgressCluster(name, { nodes: 13, switches: ['reputation'] });
    cluster.write(0);
    cluster.run(cluster.timeout);
    cluster.crash(cluster.afterLeader(1));
    const timeouts = cluster.write(0) / cluster.simulation.timing.electionTicksMin;
    expect(timeouts).toBeGreaterThan(1);
    expect(timeouts).toBeLessThan(2);
  },
);

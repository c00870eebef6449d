/** Scenarios of a whole cluster, with its invariants checked after every step. */
import { describe, expect, test } from 'vitest';
import { hotStuffHarness } from '#protocols/hotstuff/faults/index.ts';
import type { HotStuffMessage } from '#protocols/hotstuff/messages.ts';
import { r } from '../fixtures/ids.ts';
import { HotStuffTestCluster } from './test-cluster.ts';

const viewOf = (message: HotStuffMessage): number | null =>
  message.type === 'PROPOSAL' ? message.block.view : null;

test('[CS1] four views with all connected commit the first; the replica that counts the last votes commits one more', () => {
  const cluster = new HotStuffTestCluster(4);
  cluster.stop = (_from, _to, message) => (viewOf(message) ?? 0) > 4;
  cluster.write();
  cluster.run(50);
  expect(cluster.heights()).toEqual([1, 2, 1, 1]);
});

test.each([
  [4, 0],
  // Of the views 3, 4 and 5, although the leader of view 6, which is to count the last votes, is the same (C27).
  [5, 2],
])(
  '[CS3] [CS4] the leader of view 2 is cut off, %i views: committed up to height %i',
  (last, height) => {
    const cluster = new HotStuffTestCluster(4);
    cluster.stop = (from, to, message) =>
      from === r(2) || to === r(2) || (viewOf(message) ?? 0) > last;
    cluster.write();
    cluster.run(3_000);
    expect(Math.max(...cluster.heights())).toBe(height);
  },
);

test('[CS8] a quorum commits, and a replica that is cut off does not until it is back', () => {
  const cluster = new HotStuffTestCluster(4);
  cluster.writeEach(1);
  cluster.cutOff(3);
  cluster.writeEach(3);
  expect(cluster.state(3).executedCount).toBe(1);
  cluster.mend();
  cluster.writeEach(1);
  cluster.run(5_000);
  expect(cluster.states().map(({ executedCount }) => executedCount)).toEqual([5, 5, 5, 5]);
  expect(new Set(cluster.digests()).size).toBe(1);
});

test('[CS14] [HB13] a leader that proposes nothing only costs time', () => {
  const cluster = new HotStuffTestCluster(4);
  cluster.stop = (from, _to, message) => from === r(2) && message.type === 'PROPOSAL';
  cluster.writeEach(10);
  expect(cluster.settled.size).toBe(10);
});

test('[CS25] two pairs in different views come into one view', () => {
  const cluster = new HotStuffTestCluster(4);
  // The timeouts that end view 1 reach only two of them.
  cluster.stop = (_from, to, message) =>
    (to === r(0) || to === r(1)) && message.type === 'PROPOSAL' && message.block.view < 3;
  cluster.write();
  cluster.run(250);
  cluster.stop = () => false;
  cluster.run(5_000);
  expect(cluster.settled.size).toBe(1);
});

describe('[CS19] restarts', () => {
  test('all at once in the middle of a chain: nothing is lost, nobody votes twice', () => {
    const cluster = new HotStuffTestCluster(4);
    cluster.writeEach(5);
    cluster.write(3);
    cluster.run(4);
    for (let i = 0; i < 4; i++) cluster.crash(i);
    for (let i = 0; i < 4; i++) cluster.restart(i);
    cluster.run(5_000);
    expect(cluster.settled.size).toBe(8);
    expect(new Set(cluster.digests()).size).toBe(1);
  });

  test('[C15] a replica that missed a long chain verifies all blocks, and has the same state', () => {
    const cluster = new HotStuffTestCluster(4, { harness: hotStuffHarness, checkers: 'off' });
    cluster.crash(3);
    cluster.writeEach(60);
    cluster.restart(3);
    cluster.writeEach(1);
    cluster.run(5_000);
    expect(cluster.state(3).lastCommitted.height).toBeGreaterThan(150);
    expect(new Set(cluster.digests()).size).toBe(1);
  });
});

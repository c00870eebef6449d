/** What each message of a room that runs HotStuff is for, as its screens count it. */
import { describe, expect, test } from 'vitest';
import {
  chainedMessageCounts,
  basicMessageCounts,
  summarize,
} from '#protocols/hotstuff/summary.ts';
import {
  basicHotStuffHarness,
  hotStuffHarness,
  jolteonHarness,
} from '#protocols/hotstuff/faults/index.ts';
import { injectStep } from '../fixtures/simulation-driver.ts';
import { HotStuffTestCluster } from './test-cluster.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

/** All that was sent, by the kinds that a screen counts. */
function sorted(
  cluster: HotStuffTestCluster,
  counts = chainedMessageCounts,
): Record<string, number> {
  const sorters = new Map<string, ReturnType<typeof counts.createClassifier>>();
  const totals: Record<string, number> = {};
  for (const { from, to, message } of cluster.sent.splice(0)) {
    const sorter = sorters.get(from) ?? counts.createClassifier();
    sorters.set(from, sorter);
    const kind = sorter.classify(to, message);
    totals[kind] = (totals[kind] ?? 0) + 1;
  }
  return totals;
}

const decidedIn = (cluster: HotStuffTestCluster): number =>
  Math.max(
    ...cluster.states().map((state) => chainedMessageCounts.decisionCount(summarize(state))),
  );

describe.each([
  ['chained', hotStuffHarness, chainedMessageCounts],
  ['Jolteon', jolteonHarness, chainedMessageCounts],
  ['[BH1] basic', basicHotStuffHarness, basicMessageCounts],
])('%s', (_name, harness, counts) => {
  test.each(bySuiteSize({ quick: [4], full: [4, 7, 16] }))(
    'n = %i: the measured messages for each block match the formula',
    (n) => {
      const cluster = new HotStuffTestCluster(n, { harness });
      cluster.writeEach(30);
      cluster.run(2_000);
      const { client, ...kinds } = sorted(cluster, counts);
      expect(client).toBeGreaterThan(0);
      const blocks = decidedIn(cluster);
      expect(blocks).toBeGreaterThanOrEqual(30);
      const [formula] = counts.formulas;
      const each = Object.entries(formula?.perDecision(n) ?? {});
      expect(kinds).toEqual(
        Object.fromEntries(each.map(([kind, count]) => [kind, blocks * count])),
      );
      expect(each.map(([kind]) => kind).sort()).toEqual(counts.kinds.map(({ id }) => id).sort());
    },
  );
});

test.each([
  ['chained', hotStuffHarness],
  ['Jolteon', jolteonHarness],
])(
  '[CS26] %s: a replica fetches a block that was overtaken, and does not vote for it',
  (_name, harness) => {
    const cluster = new HotStuffTestCluster(4, { harness });
    // Replica 1 proposes the first block. The link loses nothing, and is free again long before a timeout.
    injectStep(cluster.simulation, { type: 'clog', from: 1, to: 0, ticks: 20 });
    cluster.write();
    cluster.run(2_000);
    const { PROPOSAL = 0, VOTE, help, timeout } = sorted(cluster);
    expect(PROPOSAL).toBe(3 * decidedIn(cluster));
    expect(VOTE).toBeLessThan(PROPOSAL);
    expect(help).toBeGreaterThan(0);
    expect(timeout).toBeUndefined();
    expect(new Set(cluster.digests()).size).toBe(1);
  },
);

test('[C21] failed views are counted apart, and add to the cost of the blocks between them', () => {
  const cluster = new HotStuffTestCluster(4);
  cluster.crash(1);
  cluster.writeEach(3);
  cluster.run(20_000);
  const { timeout = 0, PROPOSAL = 0, again } = sorted(cluster);
  expect(timeout).toBeGreaterThan(0);
  expect(PROPOSAL / 3).toBeGreaterThanOrEqual(decidedIn(cluster));
  expect(again).toBeUndefined();
});

test('[C11] repetitions after a restart are counted apart, and so is help for replicas that fell behind', () => {
  const cluster = new HotStuffTestCluster(4);
  cluster.writeEach(3);
  sorted(cluster);
  cluster.crash(0);
  cluster.writeEach(3);
  cluster.restart(0);
  cluster.run(8_000);
  const { help = 0 } = sorted(cluster);
  expect(help).toBeGreaterThan(0);
});

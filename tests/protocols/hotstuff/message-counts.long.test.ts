/** Messages per block between distinct replicas, exactly. */
import { describe, expect, test } from 'vitest';
import { messagesPer } from '#protocols/hotstuff/summary.ts';
import {
  basicHotStuffHarness,
  hotStuffHarness,
  jolteonHarness,
} from '#protocols/hotstuff/faults/index.ts';
import { basicHotStuffGuide, hotStuffGuide, jolteonGuide } from '#protocols/hotstuff/guide.ts';
import { countByKind, sumCounts, type MessageCounts } from '../fixtures/message-counts.ts';
import { HotStuffTestCluster } from './test-cluster.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { nonEmpty } from '../../setup/present.ts';

const sizes = bySuiteSize({ quick: [4, 7], full: [4, 7, 10, 13, 16] });
const decisions = bySuiteSize({ quick: 100, full: 1_000 });
/** Without clients' requests on their way to all replicas, which are counted apart. */
const counted = (cluster: HotStuffTestCluster): MessageCounts =>
  countByKind(
    cluster.sent.splice(0).flatMap(({ message }) => (message.type === 'REQUEST' ? [] : [message])),
  );
const proposedIn = (cluster: HotStuffTestCluster): number =>
  Math.max(...cluster.states().map(({ proposedView }) => proposedView));

test('[CS26] one command, an idle chain: its block, three empty ones, and silence', () => {
  const cluster = new HotStuffTestCluster(4);
  cluster.write();
  cluster.run(60_000);
  expect(cluster.settled.size).toBe(1);
  expect(proposedIn(cluster)).toBe(4);
  expect(counted(cluster)).toEqual(sumCounts([messagesPer('block', 4), 4]));
  expect(
    nonEmpty(cluster.states()).every(({ lastCommitted }) => lastCommitted.commandHeight === 1),
  ).toBe(true);
});

test('Jolteon needs two empty blocks', () => {
  const cluster = new HotStuffTestCluster(4, { harness: jolteonHarness });
  cluster.write();
  cluster.run(60_000);
  expect(cluster.settled.size).toBe(1);
  expect(proposedIn(cluster)).toBe(3);
});

test.each([
  ['chained', 10, hotStuffHarness],
  ['Jolteon', 8, jolteonHarness],
  ['[BH1] basic', 10, basicHotStuffHarness],
] as const)('%s: the client accepts at delay %i', (_name, delay, harness) => {
  const cluster = new HotStuffTestCluster(4, { harness });
  const began = cluster.now;
  cluster.write();
  cluster.run(30);
  expect(cluster.settled.get(1)).toBe(began + delay);
});

describe.each(sizes)('n = %i', (n) => {
  test('blocks cost 2(n-1) each; nothing is sent twice, nobody gives up', () => {
    const cluster = new HotStuffTestCluster(n, { checkers: 'off' });
    while (proposedIn(cluster) < decisions) {
      cluster.write();
      cluster.run(2);
    }
    cluster.run(2_000);
    const blocks = proposedIn(cluster);
    expect(counted(cluster)).toEqual(sumCounts([messagesPer('block', n), blocks]));
    expect(Object.values(messagesPer('block', n))).toEqual([n - 1, n - 1]);
    expect(new Set(cluster.digests()).size).toBe(1);
  });
});

test.each(sizes)('[BH1] basic, n = %i: decisions cost 8(n-1) each', (n) => {
  const cluster = new HotStuffTestCluster(n, { harness: basicHotStuffHarness, checkers: 'off' });
  cluster.writeEach(decisions);
  cluster.run(2_000);
  expect(counted(cluster)).toEqual(sumCounts([messagesPer('decision', n), decisions]));
  const total = Object.values(messagesPer('decision', n)).reduce((sum, count) => sum + count, 0);
  expect(total).toBe(8 * (n - 1));
  expect(cluster.heights()).toEqual(cluster.heights().map(() => decisions));
});

test('a crashed leader costs a view of n(n-1) timeouts, minus its own', () => {
  const n = 4;
  const cluster = new HotStuffTestCluster(n);
  cluster.crash(1);
  cluster.write();
  cluster.run(20_000);
  const { TIMEOUT = 0 } = counted(cluster);
  const gaveUp = cluster.notes.filter(({ note }) => note.note === 'timedOut').length;
  expect(messagesPer('timeout', n)).toEqual({ TIMEOUT: n * (n - 1) });
  expect(TIMEOUT).toBe(gaveUp * (n - 1));
});

test.each([
  ['chained', hotStuffHarness, hotStuffGuide],
  ['Jolteon', jolteonHarness, jolteonGuide],
  ['basic', basicHotStuffHarness, basicHotStuffGuide],
] as const)(
  '[C21] %s: with Diem’s pacemaker, a failed view costs (n-1)² timeouts, as its page says',
  (_name, harness, guide) => {
    const n = 13;
    const cluster = new HotStuffTestCluster(n, { harness, checkers: 'off' });
    cluster.crash(1);
    cluster.write();
    cluster.run(5_000);
    const views = cluster.sent.flatMap(({ message }) =>
      message.type === 'TIMEOUT' ? [message.statement.body.view] : [],
    );
    const timeoutsPerView = views.length / new Set(views).size;
    expect(timeoutsPerView).toBe((n - 1) ** 2);
    expect(guide.usesRemark).toMatch(/timeout (goes )?to all/);
    expect(guide.usesRemark).toContain(`${timeoutsPerView} messages among ${n} replicas`);
  },
);

/** Messages per decision between distinct replicas, exactly. */
import { describe, expect, test } from 'vitest';
import { byzantineQuorum } from '#protocols/shared/contract/quorum.ts';
import { counts as counting, messagesPer } from '#protocols/pbft/summary.ts';
import { countByKind, sumCounts, type MessageCounts } from '../fixtures/message-counts.ts';
import { settingOf } from '#protocols/pbft/setting.ts';
import { roster } from '../fixtures/ids.ts';
import { PbftTestCluster } from './test-cluster.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { nonEmpty } from '../../setup/present.ts';

const sizes = bySuiteSize({ quick: [4, 7], full: [4, 7, 10, 13] });
const counted = (cluster: PbftTestCluster) =>
  countByKind(cluster.sent.splice(0).map(({ message }) => message));
const sum = (counts: MessageCounts) =>
  Object.values(counts).reduce((total, count) => total + count, 0);

test('[PS1] n = 4: 24 messages, n replies, and the client accepts at delay 5', () => {
  const cluster = new PbftTestCluster(4);
  const began = cluster.now;
  cluster.write();
  cluster.run(20);
  expect(sum(counted(cluster))).toBe(24);
  expect(cluster.replies).toBe(4);
  expect(cluster.settled.get(1)).toBe(began + 5);
});

describe.each(sizes)('n = %i', (n) => {
  test('decisions cost 2n(n-1) each and n(n-1) every K; nothing is sent twice', () => {
    const decisions = bySuiteSize({ quick: 100, full: 1_000 });
    const cluster = new PbftTestCluster(n, { checkers: 'off' });
    const { checkpointEvery } = settingOf(roster(n), {});
    cluster.writeEach(decisions);
    cluster.run(2_000);
    const theory = sumCounts(
      [messagesPer('decision', n), decisions],
      [messagesPer('checkpoint', n), Math.floor(decisions / checkpointEvery)],
    );
    expect(sum(messagesPer('decision', n))).toBe(2 * n * (n - 1));
    expect(counted(cluster)).toEqual(theory);
    expect(nonEmpty(cluster.states()).every(({ executed }) => executed === decisions)).toBe(true);
  });

  test('with a crashed backup, exactly its prepares and commits are missing', () => {
    const cluster = new PbftTestCluster(n);
    cluster.crash(n - 1);
    const decisions = 10;
    cluster.writeEach(decisions);
    const { PREPARE, COMMIT, ...rest } = counted(cluster);
    expect(rest['PRE-PREPARE']).toBe(decisions * (n - 1));
    expect(PREPARE).toBe(decisions * (n - 2) * (n - 1));
    expect(COMMIT).toBe(decisions * (n - 1) * (n - 1));
  });

  test('a crashed primary costs (n-1)² VIEW-CHANGEs and n - 1 NEW-VIEWs; [P22] at most one more for each VIEW-CHANGE after the quorum', () => {
    const cluster = new PbftTestCluster(n);
    cluster.crash(0);
    cluster.write();
    cluster.run(4_000);
    expect(cluster.settled.size).toBe(1);
    expect(cluster.state(1).view).toBe(1);
    const { 'VIEW-CHANGE': moves, 'NEW-VIEW': begins } = counted(cluster);
    const theory = messagesPer('view change', n);
    const late = n - 1 - byzantineQuorum(n);
    expect(moves).toBe(theory['VIEW-CHANGE']);
    // The primary answers a late one only in its turn (large-clusters.test.ts).
    expect(begins).toBeGreaterThanOrEqual(n - 1);
    expect(begins).toBeLessThanOrEqual((theory['NEW-VIEW'] ?? 0) + late);
  });
});

test('a batch of many requests costs as much as a single request', () => {
  const cluster = new PbftTestCluster(4);
  cluster.write(500);
  cluster.run(50);
  expect(cluster.settled.size).toBe(500);
  expect(counted(cluster)).toEqual(messagesPer('decision', 4));
  expect(cluster.state(0).executed).toBe(1);
  expect(cluster.digests()[0]).toBe(cluster.digests()[3]);
});

describe('messages by purpose', () => {
  /** All sent messages, by the kinds that screens count. */
  function sorted(cluster: PbftTestCluster): Record<string, number> {
    const sorters = new Map<string, ReturnType<typeof counting.createClassifier>>();
    const totals: Record<string, number> = {};
    for (const { from, to, message } of cluster.sent.splice(0)) {
      const sorter = sorters.get(from) ?? counting.createClassifier();
      sorters.set(from, sorter);
      const kind = sorter.classify(to, message);
      totals[kind] = (totals[kind] ?? 0) + 1;
    }
    return totals;
  }

  test.each(sizes)('n = %i: the formula equals messagesPer and the measured count', (n) => {
    const cluster = new PbftTestCluster(n);
    cluster.writeEach(100);
    cluster.run(2_000);
    const { checkpoint, ...kinds } = sorted(cluster);
    expect(checkpoint).toBe(
      Math.floor(100 / settingOf(roster(n), {}).checkpointEvery) * n * (n - 1),
    );
    const [formula] = counting.formulas;
    const each = Object.entries(formula?.perDecision(n) ?? {});
    expect(kinds).toEqual(Object.fromEntries(each.map(([kind, count]) => [kind, 100 * count])));
  });

  test('repeated votes in a second view are counted separately, and so is help for replicas that fell behind', () => {
    const cluster = new PbftTestCluster(4);
    cluster.stop = (_from, _to, message) =>
      message.type === 'COMMIT' && message.statement.body.view === 0;
    cluster.write();
    cluster.run(8_000);
    expect(cluster.settled.size).toBe(1);
    const kinds = sorted(cluster);
    expect(kinds['view change']).toBeGreaterThan(0);
    // In view 1, the old primary sends its first PREPARE for the slot, the other backups their second.
    expect(kinds).toMatchObject({ 'PRE-PREPARE': 3, PREPARE: 12 });
    expect(kinds['again']).toBeGreaterThanOrEqual(6);
    cluster.crash(0);
    cluster.write();
    cluster.run(100);
    expect(sorted(cluster)['help']).toBeUndefined();
    cluster.restart(0);
    cluster.run(8_000);
    expect(sorted(cluster)['help']).toBeGreaterThan(0);
  });
});

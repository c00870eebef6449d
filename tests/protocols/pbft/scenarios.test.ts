/** Named scenarios of a whole cluster with at most f liars. The invariants are checked after every step. */
import { expect, test } from 'vitest';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { r } from '../fixtures/ids.ts';
import {
  censoringLiar,
  equivocatingLiar,
  emptyViewChangeLiar,
  forgingLiar,
  silentLiar,
} from './liars.ts';
import { PbftTestCluster } from './test-cluster.ts';
import { nonEmpty } from '../../setup/present.ts';

/** All running replicas have executed the same. */
function expectAgreement(cluster: PbftTestCluster, slots?: number): void {
  const executed = cluster.states().map((state) => state.executed);
  expect(new Set(executed).size).toBe(1);
  if (slots !== undefined) expect(executed[0]).toBe(slots);
  expect(new Set(cluster.digests()).size).toBe(1);
}

test('[PS8] an equivocating primary: at most one batch is committed, and all requests are executed in the next view', () => {
  const cluster = new PbftTestCluster(4, { liars: new Map([[r(0), equivocatingLiar]]) });
  cluster.write(3);
  cluster.run(10_000);
  expect(cluster.settled.size).toBe(3);
  expect(cluster.state(1).view).toBeGreaterThan(0);
  const digests = cluster.digests().slice(1);
  expect(new Set(digests).size).toBe(1);
});

test('[PS10] [PS24] a prepared batch survives the view change, even if a liar hides it', () => {
  const cluster = new PbftTestCluster(4, { liars: new Map([[r(3), emptyViewChangeLiar]]) });
  // Prepared at 1 and 2, but committed nowhere, since no commit arrives.
  cluster.stop = (_from, _to, message) =>
    message.type === 'COMMIT' && message.statement.body.view === 0;
  cluster.write();
  cluster.run(10);
  const digest = cluster.state(1).slots.get(1)?.preparedCertificate?.prePrepare.body.digest;
  expect(digest).toBeDefined();
  cluster.crash(0);
  cluster.run(10_000);
  expect(cluster.state(1).view).toBeGreaterThan(0);
  expect(cluster.state(1).slots.get(1)?.decision?.digest).toBe(digest);
  expect(cluster.settled.size).toBe(1);
});

test('[PS16] [PS17] f silent primaries in a row, n = 7: progress in view f', () => {
  const liars = new Map([
    [r(0), silentLiar],
    [r(1), silentLiar],
  ]);
  const cluster = new PbftTestCluster(7, { liars });
  cluster.write();
  cluster.run(15_000);
  expect(cluster.settled.size).toBe(1);
  expect(cluster.state(2).view).toBe(2);
  // View f makes progress, and the timers are back at their first length.
  cluster.writeEach(2);
  expect(cluster.state(2).view).toBe(2);
  expect(cluster.state(3).failedViewCount).toBe(0);
});

test('[PS17] [P19] f dead primaries in a row, n = 13, cost one timeout each', () => {
  const cluster = new PbftTestCluster(13, { checkers: 'off' });
  const { electionTicksMax, clientRetryTicks } = profiles.fast;
  for (const i of [0, 1, 2, 3]) cluster.crash(i);
  cluster.write();
  cluster.run(1.5 * clientRetryTicks + 4 * electionTicksMax + 100);
  expect(cluster.settled.size).toBe(1);
});

test('[PS18] a primary cut off with a minority: no fork, and it catches up once the network heals', () => {
  const cluster = new PbftTestCluster(4);
  cluster.writeEach(3);
  cluster.cutOff(0);
  cluster.write();
  cluster.run(8_000);
  expect(cluster.settled.size).toBe(4);
  expect(cluster.state(0).view).toBe(0);
  cluster.mend();
  cluster.run(8_000);
  expect(cluster.state(0).view).toBe(cluster.state(1).view);
  expectAgreement(cluster);
});

test('[PS19] one replica alone prepares a slot and is cut off: when it returns, it takes the decision of the others', () => {
  const cluster = new PbftTestCluster(4);
  cluster.stop = (_from, to, { type }) => type === 'COMMIT' || (type === 'PREPARE' && to !== r(2));
  cluster.write();
  cluster.run(10);
  expect(cluster.states().filter(({ slots }) => slots.get(1)?.preparedCertificate)).toHaveLength(1);
  cluster.cutOff(2);
  cluster.stop = () => false;
  cluster.run(8_000);
  expect(cluster.settled.size).toBe(1);
  cluster.mend();
  cluster.writeEach(2);
  cluster.run(8_000);
  expectAgreement(cluster);
});

test('[PS26] a primary that orders nothing is replaced: the client asks all, and the backups forward and wait', () => {
  const cluster = new PbftTestCluster(4, { liars: new Map([[r(0), censoringLiar]]) });
  cluster.write();
  cluster.run(10_000);
  expect(cluster.settled.size).toBe(1);
  expect(cluster.state(1).view).toBe(1);
});

test('[PS29] a request repeated after a view change executes once and has one answer', () => {
  const cluster = new PbftTestCluster(4);
  // The client gets no answer from view 0.
  cluster.stop = (_from, _to, { type }) => type === 'COMMIT';
  cluster.write();
  cluster.run(5_000);
  cluster.stop = () => false;
  cluster.run(10_000);
  expect(cluster.settled.size).toBe(1);
  expect(nonEmpty(cluster.states()).every(({ executedCount }) => executedCount === 1)).toBe(true);
  expectAgreement(cluster);
});

test('[PS31] a client that repeats its request to all starts no view change', () => {
  const cluster = new PbftTestCluster(4);
  cluster.writeEach(5);
  cluster.stop = (_from, _to, { type }) => type === 'REQUEST';
  cluster.write();
  // The client asks all again before any timer of a backup ends.
  cluster.run(5_000);
  expect(cluster.settled.size).toBe(6);
  expect(cluster.states().map(({ view }) => view)).toEqual([0, 0, 0, 0]);
});

test('[P11] STATUS messages replace lost messages; without loss there are none', () => {
  const cluster = new PbftTestCluster(4);
  cluster.writeEach(20);
  cluster.run(5_000);
  expect(cluster.sent.filter(({ message }) => message.type === 'STATUS')).toEqual([]);
  let seen = 0;
  cluster.stop = () => ++seen % 5 === 0;
  cluster.writeEach(40);
  cluster.stop = () => false;
  cluster.run(10_000);
  expectAgreement(cluster);
});

test('[PI10] [P21] a replica that leaves a view alone cannot move the others, learns their decisions, and follows them later', () => {
  const cluster = new PbftTestCluster(4);
  // Replica 3 receives a request, but no message about its slot.
  cluster.stop = (_from, to, { type }) => to === r(3) && type !== 'REQUEST';
  cluster.writeEach(1);
  cluster.deliver(3, [...(cluster.state(0).slots.get(1)?.batches.values() ?? [])].flat());
  cluster.run(1_500);
  expect(cluster.state(3).view).toBe(1);
  expect(cluster.state(3).isViewActive).toBe(false);
  cluster.stop = () => false;
  cluster.writeEach(3);
  cluster.run(5_000);
  expect(cluster.states().map(({ view }) => view)).toEqual([0, 0, 0, 1]);
  expectAgreement(cluster, 4);
  cluster.crash(0);
  cluster.writeEach(1);
  cluster.run(5_000);
  expect(new Set(cluster.states().map(({ view }) => view)).size).toBe(1);
});

test.each([
  [4, [3]],
  [7, [5, 6]],
])(
  '[PI10] [K11] of %i replicas, %j send false votes without end: no quorum waits for them',
  (n, forgers) => {
    const cluster = new PbftTestCluster(n, {
      liars: new Map(forgers.map((i) => [r(i), forgingLiar])),
    });
    cluster.writeEach(20);
    expect(cluster.settled.size).toBe(20);
    for (let i = 0; i < n - forgers.length; i++) {
      expect([cluster.state(i).view, cluster.state(i).executed]).toEqual([0, 20]);
    }
    expect(cluster.simulation.counts.refused).toBeGreaterThan(100);
  },
);

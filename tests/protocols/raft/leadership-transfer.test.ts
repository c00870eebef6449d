/** Leadership transfer (dissertation §3.10; RS19). */
import { describe, expect, test } from 'vitest';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { RaftMessage } from '#protocols/raft/messages.ts';
import {
  appendAck,
  append,
  requestVote,
  RaftTestBench,
  noteEffectsOf,
  messagesSentTo,
  effectTypes,
  voteResponse,
} from '../fixtures/raft-test-bench.ts';
import { r, request } from '../fixtures/ids.ts';
import { networkDelays, RaftTestCluster } from '../fixtures/raft-test-cluster.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

const ana = r(0);
const ben = r(1);
const eva = r(2);
const to = (id: ReplicaId) => ({ type: 'transferLeadership', to: id }) as const;
const timeoutNow = { type: 'TimeoutNow', term: 1 } as const;

/** A leader of term 1 whose no-op is committed, and which both others hold. */
function leading(): RaftTestBench {
  const bench = new RaftTestBench();
  bench.lead();
  for (const id of [ben, eva]) bench.receive(id, appendAck(1, 1));
  return bench;
}

describe('the leader', () => {
  test('[RS19] tells an up-to-date target to stand at once, and only once', () => {
    const bench = leading();
    const effects = bench.operate(to(ben));
    expect(messagesSentTo(effects, ben)).toEqual([timeoutNow]);
    expect(noteEffectsOf(effects)).toEqual([{ note: 'transferStarted', to: ben, term: 1 }]);
    expect(messagesSentTo(bench.receive(ben, appendAck(1, 1)), ben)).toEqual([]);
  });

  test('[RS19] first brings the log of a slow target up to date', () => {
    const bench = leading();
    bench.loopback(bench.request());
    bench.receive(eva, appendAck(1, 2));
    expect(messagesSentTo(bench.operate(to(ben)), ben)).toEqual([]);
    expect(messagesSentTo(bench.receive(ben, appendAck(1, 2)), ben)).toContainEqual(timeoutNow);
  });

  test.each([
    ['itself', ana, 'to-itself'],
    ['a stranger', r(9), 'not-a-voter'],
  ])('[RS19] does not hand over to %s', (_who, target, reason) => {
    const bench = leading();
    expect(noteEffectsOf(bench.operate(to(target)))).toEqual([
      { note: 'operationRefused', operation: 'transferLeadership', reason },
    ]);
    expect(effectTypes(bench.request())).toContain('persist');
  });

  test('[RS19] does one transfer at a time, to the same target or another', () => {
    const bench = leading();
    bench.operate(to(ben));
    for (const id of [ben, eva]) {
      const effects = bench.operate(to(id));
      expect(noteEffectsOf(effects)).toMatchObject([{ reason: 'already-transferring' }]);
      expect(messagesSentTo(effects, id)).toEqual([]);
    }
  });

  test('[RS19] only a leader can transfer leadership', () => {
    expect(noteEffectsOf(new RaftTestBench().operate(to(ben)))).toMatchObject([
      { reason: 'not-leader' },
    ]);
  });

  test('[RS19] takes no requests meanwhile, its own or forwarded ones', () => {
    const bench = leading();
    bench.operate(to(ben));
    const effects = [
      ...bench.step({ type: 'request', requests: [request(1)] }),
      ...bench.receive(eva, { type: 'ForwardRequests', requests: [request(2)] }),
    ];
    expect(effectTypes(effects)).not.toContain('persist');
    expect(effects).toContainEqual(
      expect.objectContaining({ reply: expect.objectContaining({ reason: 'transferring' }) }),
    );
    expect(messagesSentTo(effects, eva)).toMatchObject([{ type: 'ForwardReplies' }]);
    expect(bench.terms).toEqual([1]);
  });

  test('[RS19] gives up after an election timeout and takes requests again; it may try again', () => {
    const bench = leading();
    const { electionTicksMin: ticks } = bench.timing;
    expect(bench.operate(to(ben))).toContainEqual({
      type: 'setTimer',
      timer: 'transfer',
      ticksMin: ticks,
      ticksMax: ticks,
    });
    const effects = bench.timeout('transfer');
    expect(noteEffectsOf(effects)).toEqual([
      { note: 'transferAborted', to: ben, term: 1, reason: 'timed-out' },
    ]);
    expect(effectTypes(bench.request())).toContain('persist');
    expect(noteEffectsOf(bench.operate(to(eva)))).toMatchObject([
      { note: 'transferStarted', to: eva },
    ]);
  });

  test('[RS19, K13] a leader that slept a little gives up the transfer', () => {
    const bench = leading();
    bench.operate(to(ben));
    const effects = bench.step({ type: 'wake', elapsedTicks: 1 });
    expect(noteEffectsOf(effects)).toMatchObject([{ note: 'transferAborted', reason: 'slept' }]);
  });

  test.each<[string, (bench: RaftTestBench) => ReturnType<RaftTestBench['step']>]>([
    [
      'no majority hears it',
      (bench) => (bench.timeout('check quorum'), bench.timeout('check quorum')),
    ],
    ['it slept', (bench) => bench.step({ type: 'wake', elapsedTicks: 1_000_000 })],
    ['somebody else leads', (bench) => bench.receive(eva, append(2, [1, 1]))],
  ])('[RS19] a leader that steps down before says so: %s', (_why, end) => {
    const bench = leading();
    // The target lacks an entry, so it is not told to stand.
    bench.request();
    expect(messagesSentTo(bench.operate(to(ben)), ben)).toEqual([]);
    const aborted = { note: 'transferAborted', to: ben, reason: 'stepped-down' };
    expect(noteEffectsOf(end(bench))).toContainEqual(expect.objectContaining(aborted));
    expect(bench.state.role.name).toBe('follower');
  });

  test('[RS19] a leader deposed by its target does not report a failed transfer', () => {
    const bench = leading();
    bench.operate(to(ben));
    const effects = bench.receive(ben, requestVote(2, [1, 1], { transfer: true }));
    expect(noteEffectsOf(effects).map(({ note }) => note)).not.toContain('transferAborted');
    expect(messagesSentTo(effects, ben)).toEqual([voteResponse(2)]);
    expect(bench.state).toMatchObject({ role: { name: 'follower' }, votedFor: ben });
    expect(bench.timeout('transfer')).toEqual([]);
  });
});

describe('the target', () => {
  test('[RS19] stands at once, without a pre-vote, with the leader’s permission', () => {
    const bench = new RaftTestBench({ terms: [1], term: 1 });
    bench.receive(ben, append(1, [1, 1]));
    const effects = bench.receive(ben, timeoutNow);
    expect(messagesSentTo(effects, eva)).toEqual([requestVote(2, [1, 1], { transfer: true })]);
    expect(noteEffectsOf(effects)).toEqual([
      { note: 'toldToStand', from: ben, term: 1 },
      { note: 'electionStarted', term: 2 },
    ]);
  });

  test.each<[string, ReplicaId, RaftMessage]>([
    ['a replica that does not lead', eva, timeoutNow],
    ['the leader of a term that is over', ben, { type: 'TimeoutNow', term: 0 }],
    ['a leader that it does not know', eva, { type: 'TimeoutNow', term: 3 }],
  ])('[RS19] ignores %s', (_who, from, message) => {
    const bench = new RaftTestBench({ term: 1 });
    bench.receive(ben, append(1, [0, 0]));
    bench.receive(from, message);
    expect(bench.state.role.name).toBe('follower');
  });
});

describe('in a cluster', () => {
  function settled(n: number, seed: number): RaftTestCluster {
    const cluster = new RaftTestCluster({ nodes: n, clients: n, seed, ...networkDelays(1, 10) });
    cluster.run(2_000);
    return cluster;
  }

  test('[RS19] the target leads within a few hops, and what was written meanwhile executes once', () => {
    for (let seed = 0; seed < bySuiteSize({ quick: 4, full: 30 }); seed++) {
      const cluster = settled(5, seed);
      const { self } = cluster.leader();
      const target = cluster.ids.find((id) => id !== self) as ReplicaId;
      for (let i = 0; i < 5; i++) cluster.writeAs(i, 3);
      cluster.run(10);
      cluster.transfer(self, target);
      for (let i = 0; i < 5; i++) cluster.writeAs(i, 3);
      cluster.run(200);
      expect(cluster.leader().self).toBe(target);
      cluster.run(2_000);
      expect(cluster.unanswered()).toBe(0);
      expect(cluster.historyProblem()).toBeNull();
    }
  });

  test('[RS19] if the target is down, or does not hear it, the leader continues to lead', () => {
    for (const how of ['down', 'deaf'] as const) {
      const cluster = settled(3, 5);
      const { self, currentTerm } = cluster.leader();
      const target = cluster.ids.find((id) => id !== self) as ReplicaId;
      if (how === 'down') cluster.crash(target);
      else cluster.cut([self], [target]);
      cluster.transfer(self, target);
      cluster.writeAs(cluster.ids.indexOf(self));
      cluster.run(3_000);
      expect(cluster.leader()).toMatchObject({ self, currentTerm });
      expect(cluster.unanswered()).toBe(0);
      expect(cluster.notes).toContainEqual({
        self,
        note: { note: 'transferAborted', to: target, term: currentTerm, reason: 'timed-out' },
      });
    }
  });
});

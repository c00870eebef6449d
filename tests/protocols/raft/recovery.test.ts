/** What a replica may claim after crashes, disk faults and sleep (K2 to K5, K13). */
import { describe, expect, test } from 'vitest';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { profiles, timingProblem } from '#protocols/shared/contract/timing.ts';
import { raft } from '#protocols/raft/protocol.ts';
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
import { r, request, roster } from '../fixtures/ids.ts';
import { networkDelays, RaftTestCluster, diskDelays } from '../fixtures/raft-test-cluster.ts';
import { nonEmpty } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { testService } from '../fixtures/service.ts';

const ana = r(0);
const ben = r(1);
const eva = r(2);

function start(records: readonly (readonly [string, Json])[]) {
  const service = testService();
  const context = { self: ana, voters: roster(3), timing: profiles.fast, service };
  const replica = raft.create(context);
  const effects = replica.step({ type: 'start', durable: new Map(records), incarnation: 2 });
  return { replica, effects };
}

describe('restart', () => {
  test('[R5] term, vote and log come back; commitIndex is learnt again', () => {
    const bench = new RaftTestBench({ term: 4, vote: ben, terms: [1, 3] });
    expect(noteEffectsOf(bench.startEffects)).toEqual([
      { note: 'recovered', term: 4, lastIndex: 2 },
    ]);
    expect(bench.state).toMatchObject({ currentTerm: 4, votedFor: ben, commitIndex: 0 });
    expect(bench.terms).toEqual([1, 3]);
    expect(messagesSentTo(bench.receive(eva, requestVote(4, [9, 3])), eva)).toMatchObject([
      { voteGranted: false },
    ]);
  });

  test('a replica recovers exactly what it wrote', () => {
    const cluster = new RaftTestCluster({ seed: 7, ...diskDelays(0, 3) });
    cluster.run(2_000);
    cluster.writeAs(0, 20);
    cluster.run(1_000);
    const before = JSON.stringify(cluster.state(ben).log);
    cluster.crash(ben);
    cluster.restart(ben);
    expect(JSON.stringify(cluster.state(ben).log)).toBe(before);
  });

  test.each<[string, [string, Json][]]>([
    ['a term that is no number', [['term', 'three']]],
    ['a term beyond counting', [['term', 2 ** 53]]],
    ['a vote for nobody', [['vote', 'nobody']]],
    ['an entry that is none', [['log/0000000000000001', { kind: 'noop' }]]],
    ['a gap in the log', [['log/0000000000000002', { kind: 'noop', term: 0 }]]],
    ['an entry of the future', [['log/0000000000000001', { kind: 'noop', term: 1 }]]],
  ])('with %s on its disk a replica does not vote', (_what, records) => {
    const { replica, effects } = start(records);
    expect(replica.state.role.name).toBe('stopped');
    expect(noteEffectsOf(effects)).toMatchObject([{ note: 'assumptionBroken' }]);
    expect(effectTypes(effects)).not.toContain('setTimer');
  });

  test('a broken assumption is not forgotten with a restart', () => {
    const { replica } = start([['stopped', 'the leader of term 3 lacks a committed entry']]);
    expect(replica.state.role.name).toBe('stopped');
    expect(raft.summarize(replica.state).assumptionBroken).toMatch('committed');
  });

  test('at the highest possible term a candidate stops, and says so', () => {
    const bench = new RaftTestBench();
    bench.receive(ben, voteResponse(limits.integerMax, { voteGranted: false }));
    expect(noteEffectsOf(bench.timeout('election'))).toMatchObject([{ note: 'assumptionBroken' }]);
  });
});

describe('disks', () => {
  test('[K4] the leader’s own entry counts only when durable', () => {
    const bench = new RaftTestBench({ n: 5 });
    bench.lead();
    for (const id of [ben, eva]) bench.receive(id, appendAck(1, 1));
    const requested = bench.request();
    bench.receive(ben, appendAck(1, 2));
    bench.receive(eva, appendAck(1, 2));
    expect(bench.state.commitIndex).toBe(1);
    bench.loopback(requested);
    expect(bench.state.commitIndex).toBe(2);
  });

  test('[K5, RS40] a single voter commits nothing before its own write is done', () => {
    const bench = new RaftTestBench({ n: 1 });
    const elected = bench.timeout('election');
    expect(bench.state.role.name).toBe('leader');
    expect(effectTypes(elected)).not.toContain('apply');
    bench.loopback(elected);
    const effects = bench.request();
    expect(effectTypes(effects)).toEqual(['persist', 'send']);
    const done = bench.loopback(effects);
    expect(effectTypes(done)).toEqual(['apply', 'reply']);
  });

  test('[I3] a single voter that crashes before its first write leads the same term again', () => {
    const cluster = new RaftTestCluster({ nodes: 1, ...diskDelays(100, 0) });
    const [alone] = cluster.ids as [typeof ana];
    // The machine is slow: its election timeout and a request are handled in the same turn.
    cluster.inject({ type: 'slow', machine: 0, ticks: 100 });
    for (let incarnation = 0; incarnation < 2; incarnation++) {
      cluster.crash(alone);
      cluster.restart(alone);
      while (cluster.state(alone).role.name !== 'leader') {
        cluster.deliver(alone, [request(incarnation + 1)]);
        cluster.run(1);
      }
      expect(cluster.state(alone).log.entries).toHaveLength(2);
      expect(cluster.disk(alone).has('term')).toBe(false);
    }
    cluster.run(1_000);
    expect(cluster.state(alone)).toMatchObject({ currentTerm: 1, role: { name: 'leader' } });
    expect(cluster.invariants.committedEntries.length).toBeGreaterThan(1);
  });

  test('[K3, RS35] an acknowledgement does not count once its write was overwritten', () => {
    const bench = new RaftTestBench();
    bench.lead();
    const stale = bench.request();
    // Ben leads term 2 and overwrites entry 2; then Ana leads term 3, before her first write was acknowledged.
    bench.receive(ben, append(2, [0, 0], [2, 2]));
    const elected = bench.stand();
    bench.receive(eva, voteResponse(3));
    expect(bench.state).toMatchObject({ role: { name: 'leader' }, currentTerm: 3 });
    expect(bench.loopback([...stale, ...elected])).toEqual([]);
    expect(bench.state.commitIndex).toBe(0);
  });

  test('[RS34] no vote and no acknowledgement leaves before it is durable, whenever a crash comes', () => {
    const seeds = bySuiteSize({ quick: 3, full: 30 });
    for (let seed = 0; seed < seeds; seed++) {
      // The invariants check every message that leaves a machine (K2, I12).
      const cluster = new RaftTestCluster({ seed, ...diskDelays(5, 18), ...networkDelays(1, 10) });
      for (let step = 0; step < 40; step++) {
        cluster.writeAs(0);
        cluster.run(cluster.draw(20, 120));
        const id = r(cluster.draw(0, 2));
        cluster.crash(id, cluster.draw(0, 1) === 0 ? 'lost' : 'kept');
        cluster.restart(id);
      }
      cluster.run(5_000);
      expect(cluster.unanswered()).toBe(0);
    }
  });

  test('[RS32] a command committed by a leader that crashed before it replied executes once', () => {
    const cluster = new RaftTestCluster({ seed: 3, ...networkDelays(5, 0) });
    cluster.run(2_000);
    const leader = cluster.leader();
    const before = leader.commitIndex;
    cluster.writeAs(0);
    // Until the leader has sent the entry but has no answer yet; a forwarded request takes one hop more.
    while (leader.log.entries.length === before) cluster.run(1);
    cluster.run(1);
    cluster.crash(leader.self);
    cluster.run(5_000);
    cluster.restart(leader.self);
    cluster.run(5_000);
    expect(cluster.unanswered()).toBe(0);
    expect(cluster.answers).toHaveLength(1);
    expect(cluster.historyProblem()).toBeNull();
    // The log holds it twice: once as the crashed leader sent it, once as the client sent it again.
    const { committedEntries } = cluster.invariants;
    expect(committedEntries.filter(({ kind }) => kind === 'command')).toHaveLength(2);
  });
});

describe('sleep', () => {
  const { electionTicksMin } = profiles.fast;

  test('[K13] a leader that slept an election timeout steps down before anything else', () => {
    const bench = new RaftTestBench();
    bench.lead();
    const effects = bench.step({ type: 'wake', elapsedTicks: electionTicksMin });
    expect(noteEffectsOf(effects)).toMatchObject([
      { note: 'steppedDown', from: 'leader', reason: 'slept' },
    ]);
    expect(new Set(effectTypes(effects))).toEqual(new Set(['note', 'cancelTimer', 'setTimer']));
    expect(bench.state).toMatchObject({
      role: { name: 'follower' },
      currentTerm: 1,
      votedFor: ana,
    });
  });

  test('[K13] a leader that slept less speaks at once', () => {
    const bench = new RaftTestBench();
    bench.lead();
    const effects = bench.step({ type: 'wake', elapsedTicks: electionTicksMin - 1 });
    expect(effectTypes(effects)).toEqual(['send', 'setTimer', 'setTimer']);
  });

  test('[K13] everyone else re-arms one timer, however long it was', () => {
    const bench = new RaftTestBench();
    expect(effectTypes(bench.step({ type: 'wake', elapsedTicks: 9_999_999 }))).toEqual([
      'setTimer',
    ]);
    bench.stand();
    expect(effectTypes(bench.step({ type: 'wake', elapsedTicks: 9_999_999 }))).toEqual([
      'setTimer',
    ]);
  });

  test('a leader that steps down leaves its clients without an answer, not with a wrong one', () => {
    const bench = new RaftTestBench();
    bench.lead();
    bench.step({ type: 'request', requests: [request(1)] });
    const effects = bench.receive(ben, append(2, [0, 0]));
    expect(effectTypes(effects)).not.toContain('reply');
  });

  test('[RS41] heartbeats no shorter than half an election timeout are refused', () => {
    expect(timingProblem({ ...profiles.fast, heartbeatTicks: 300 })).toMatch('heartbeat');
    expect(timingProblem({ ...profiles.fast, flightTicks: 101 })).toMatch('flight');
    for (const timing of nonEmpty(Object.values(profiles)))
      expect(timingProblem(timing)).toBeNull();
  });
});

/** Joint consensus (dissertation §4.3): changes of several voters at once. */
import { describe, expect, test } from 'vitest';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ScriptWorld } from '#protocols/shared/checking/schedule.ts';
import type { LogEntry } from '#protocols/shared/log/log.ts';
import { configurationOf } from '#protocols/raft/state.ts';
import * as rules from '#protocols/raft/rules.ts';
import {
  appendAck,
  RaftTestBench,
  noteEffectsOf,
  messagesSentTo,
  voteResponse,
} from '../fixtures/raft-test-bench.ts';
import { r, roster } from '../fixtures/ids.ts';
import { networkDelays, RaftTestCluster, diskDelays } from '../fixtures/raft-test-cluster.ts';
import { nonEmpty } from '../../setup/present.ts';

const ana = r(0);
const ben = r(1);
const eva = r(2);
const leo = r(3);
const mia = r(4);
/** Ana, Ben and Eva are replaced by Ana, Leo and Mia. */
const joint: LogEntry = {
  kind: 'config',
  term: 1,
  configuration: { voters: [ana, leo, mia], votersOld: [ana, ben, eva], learners: [] },
};

/** Ana leads term 2 with the joint configuration uncommitted at index 1 and her no-op at 2. */
function leader(): RaftTestBench {
  const bench = new RaftTestBench({ term: 1, entries: [joint] });
  bench.stand();
  for (const id of [ben, leo]) bench.receive(id, voteResponse(2));
  expect(bench.state.role.name).toBe('leader');
  return bench;
}

describe('quorums', () => {
  test.each<[readonly ReplicaId[], 'leader' | 'candidate']>([
    [[ben, eva], 'candidate'],
    [[leo, mia], 'candidate'],
    [[ben, leo], 'leader'],
  ])('[R8, R31] an election needs a majority of each half: %j', (voters, role) => {
    const bench = new RaftTestBench({ term: 1, entries: [joint] });
    bench.stand();
    for (const id of voters) bench.receive(id, voteResponse(2));
    expect(bench.state.role.name).toBe(role);
  });

  test('[R8] it is lost when one half refuses', () => {
    const bench = new RaftTestBench({ term: 1, entries: [joint] });
    bench.stand();
    for (const id of [leo, mia]) bench.receive(id, voteResponse(2, { voteGranted: false }));
    expect(bench.state.role.name).toBe('follower');
  });

  test('[R17, R31] so does a commit', () => {
    const matched: Record<string, number> = { [ana]: 5, [ben]: 5, [eva]: 5, [leo]: 3, [mia]: 2 };
    const { configuration } = joint as Extract<LogEntry, { kind: 'config' }>;
    const of = (id: ReplicaId) => matched[id] ?? 0;
    expect(rules.quorumIndex(of, configuration)).toBe(3);
    expect(rules.quorumIndex(of, { ...configuration, votersOld: [] })).toBe(3);
    expect(rules.quorumIndex(of, { ...configuration, voters: [ana, ben] })).toBe(5);
  });
});

describe('the joint phase', () => {
  test('[R31] a leader elected in it finishes it, once it has committed an entry of its own (R30)', () => {
    const bench = leader();
    bench.loopback(bench.timeout('heartbeat'));
    bench.receive(ana, appendAck(2, 2));
    bench.receive(ben, appendAck(2, 2));
    expect(bench.state.commitIndex).toBe(0);
    const effects = bench.receive(mia, appendAck(2, 2));
    expect(bench.state.commitIndex).toBe(2);
    expect(configurationOf(bench.state)).toMatchObject({ voters: [ana, leo, mia], votersOld: [] });
    // Removed replicas get the last configuration too.
    expect(messagesSentTo(effects, ben).at(-1)).toMatchObject({ entries: [{ kind: 'config' }] });
    bench.loopback(effects);
    const done = bench.receive(leo, appendAck(2, 3));
    expect(noteEffectsOf(done)).toContainEqual({
      note: 'membershipChanged',
      index: 3,
      promoted: [leo, mia],
      removed: [ben, eva],
      learners: [],
    });
  });

  test('[R29] no other change begins in it', () => {
    const bench = leader();
    bench.receive(ana, appendAck(2, 2));
    for (const id of [ben, leo]) bench.receive(id, appendAck(2, 2));
    const operation = { type: 'changeMembership', voters: [ana], learners: [] } as const;
    const notes = noteEffectsOf(bench.step({ type: 'operate', operation }));
    expect(notes).toMatchObject([{ note: 'operationRefused', reason: 'change-under-way' }]);
  });
});

describe('cluster', () => {
  const slow = { ...networkDelays(2, 2), ...diskDelays(0, 1) };

  test.each<[string, ScriptWorld['snapshots']]>([
    ['', { every: 0, kept: 0 }],
    [' with compaction', { every: 5, kept: 1 }],
  ])('[RS22] all are replaced, the leader too, while clients write%s', (_how, snapshots) => {
    const cluster = new RaftTestCluster({ nodes: 6, newcomers: 3, seed: 4, ...slow, snapshots });
    cluster.run(2_000);
    for (let i = 0; i < 10; i++) {
      cluster.writeAs(0, 3);
      cluster.run(50);
    }
    const fresh = cluster.ids.slice(3);
    cluster.change(fresh);
    for (let i = 0; i < 20; i++) {
      cluster.writeAs(0);
      cluster.run(50);
    }
    cluster.run(5_000);
    expect(fresh).toContain(cluster.leader().self);
    for (const id of nonEmpty(fresh))
      expect(configurationOf(cluster.state(id)).voters).toEqual(fresh);
    // A removed replica cannot win, even if its timer ends.
    for (const id of roster(3)) {
      for (let i = 0; i < 3; i++) cluster.endTimer(id, 'election');
    }
    cluster.run(2_000);
    for (const id of nonEmpty(roster(3))) expect(cluster.state(id).role.name).toBe('follower');
    expect(cluster.unanswered()).toBe(0);
    expect(cluster.historyProblem()).toBeNull();
  });

  test('[R31] the leader crashes in the joint phase: another leaves it', () => {
    for (let seed = 0; seed < 20; seed++) {
      const cluster = new RaftTestCluster({
        nodes: 5,
        newcomers: 2,
        seed,
        ...networkDelays(2, 3),
        ...diskDelays(0, 2),
      });
      cluster.run(2_000);
      cluster.change([...roster(2), leo, mia], [eva]);
      const isInPhase = () => cluster.states().some((state) => configurationOf(state).votersOld[0]);
      while (!isInPhase()) cluster.run(1);
      cluster.run(seed);
      const { self } = cluster.leader();
      cluster.crash(self);
      cluster.run(3_000);
      cluster.restart(self);
      cluster.run(3_000);
      cluster.writeAs(0);
      cluster.run(2_000);
      const { votersOld } = configurationOf(cluster.leader());
      expect(votersOld).toEqual([]);
      expect(cluster.unanswered()).toBe(0);
    }
  });
});

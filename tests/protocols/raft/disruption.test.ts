/** PreVote, CheckQuorum and stickiness (R23 to R26): a replica with a bad link or a wrong term disturbs no other. */
import { describe, expect, test } from 'vitest';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import * as honest from '#protocols/raft/rules.ts';
import { networkDelays, RaftTestCluster } from '../fixtures/raft-test-cluster.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

const blind: honest.Rules = { ...honest, mustKeepLeader: () => false };
const deaf: honest.Rules = { ...honest, isQuorumActive: () => true };

/** A world with a leader that has just committed something. */
function settled(n: number, seed: number, rules: honest.Rules = honest): RaftTestCluster {
  const cluster = new RaftTestCluster({
    nodes: n,
    clients: n,
    seed,
    ...networkDelays(1, 2),
    rules,
  });
  cluster.run(2_000);
  cluster.writeAs(0);
  cluster.run(1_000);
  expect(cluster.unanswered()).toBe(0);
  cluster.notes.length = 0;
  return cluster;
}

/** The number of elections in ten seconds. */
function electionsIn(cluster: RaftTestCluster): number {
  cluster.run(10_000);
  return cluster.notes.filter(({ note }) => note.note === 'becameLeader').length;
}

describe('CheckQuorum', () => {
  test('[RS17] a leader cut off steps down within one election timeout of the last answer', () => {
    const { electionTicksMin, electionTicksMax } = profiles.fast;
    for (let seed = 0; seed < 20; seed++) {
      const cluster = settled(3, seed);
      const leader = cluster.leader();
      cluster.part([leader.self], cluster.ids);
      cluster.run(electionTicksMin - 10);
      expect(leader.role.name).toBe('leader');
      cluster.run(electionTicksMax - electionTicksMin + 20);
      expect(leader.role.name).not.toBe('leader');
    }
  });
});

describe('disruption', () => {
  test('[RS14] a follower that was cut off comes back without deposing anybody', () => {
    let deposedBlindly = 0;
    for (let seed = 0; seed < 20; seed++) {
      for (const rules of [honest, blind]) {
        const cluster = settled(3, seed, rules);
        const { self, currentTerm } = cluster.leader();
        const lost = cluster.ids.find((id) => id !== self) as ReplicaId;
        cluster.part([lost], cluster.ids);
        cluster.run(4_000);
        cluster.mend();
        cluster.run(4_000);
        const isSame =
          cluster.leader().self === self && cluster.leader().currentTerm === currentTerm;
        if (rules === honest) expect(isSame).toBe(true);
        else if (!isSame) deposedBlindly++;
      }
    }
    // Mostly a heartbeat arrives before its next pre-vote. Sometimes not, and then only stickiness helps.
    expect(deposedBlindly).toBeGreaterThan(0);
  });

  test('[RS13] of two that ask at once one leads, and only real elections raise the term', () => {
    for (let seed = 0; seed < 20; seed++) {
      const cluster = settled(3, seed);
      const { self } = cluster.leader();
      cluster.crash(self);
      for (const { self: id } of cluster.states()) cluster.endTimer(id, 'election');
      cluster.run(3_000);
      const stood = cluster.notes.filter(({ note }) => note.note === 'electionStarted');
      const first = cluster.invariants.committedEntries[0]?.term ?? 0;
      expect(cluster.leader().currentTerm).toBeLessThanOrEqual(first + stood.length);
    }
  });

  test('[RS18, R2] a replica stuck in a high term joins the others again', () => {
    const cluster = settled(3, 1);
    const stuck = cluster.ids.find((id) => id !== cluster.leader().self) as ReplicaId;
    cluster.crash(stuck);
    cluster.overwrite(stuck, [
      { type: 'put', key: 'term', value: 90 },
      { type: 'put', key: 'vote', value: null },
    ]);
    cluster.restart(stuck);
    cluster.run(4_000);
    expect(cluster.leader().currentTerm).toBeGreaterThanOrEqual(90);
    const { commitIndex } = cluster.leader();
    expect(cluster.state(stuck).commitIndex).toBe(commitIndex);
  });

  test('[R26] old leader 4 reaches only 2, and 5 is down: without CheckQuorum nobody can be elected', () => {
    for (const [rules, commits] of [
      [honest, true],
      [deaf, false],
    ] as const) {
      const cluster = settled(5, 3, rules);
      const four = cluster.leader().self;
      const [two, one, three, five] = cluster.ids.filter((id) => id !== four) as ReplicaId[];
      if (!one || !two || !three || !five) throw new Error('five are needed');
      cluster.crash(five);
      cluster.part([four], [one, three]);
      cluster.run(5_000);
      cluster.writeAs(cluster.ids.indexOf(one));
      cluster.run(5_000);
      expect(cluster.unanswered() === 0).toBe(commits);
      expect(cluster.leader().self === four).toBe(!commits);
    }
  });

  test('[R26] 4 and 5 reach all but the leader: without PreVote and stickiness they depose it', () => {
    for (const [rules, elections] of [
      [honest, [0, 0]],
      [blind, [1, Infinity]],
    ] as const) {
      const cluster = settled(5, 4, rules);
      const { self } = cluster.leader();
      const others = cluster.ids.filter((id) => id !== self);
      cluster.part([self], others.slice(2));
      cluster.part(others.slice(2, 3), others.slice(3));
      const count = electionsIn(cluster);
      expect(count).toBeGreaterThanOrEqual(elections[0]);
      expect(count).toBeLessThanOrEqual(elections[1]);
    }
  });

  test.each([
    ['leader', 'send'],
    ['leader', 'receive'],
    ['follower', 'send'],
    ['follower', 'receive'],
  ])('[RS20] a %s that can only %s disrupts nobody for long', (role, can) => {
    const seeds = bySuiteSize({ quick: 2, full: 10 });
    for (let seed = 0; seed < seeds; seed++) {
      const cluster = settled(5, seed);
      const { self, currentTerm } = cluster.leader();
      const odd = role === 'leader' ? self : (cluster.ids.find((id) => id !== self) as ReplicaId);
      if (can === 'send') cluster.cut(cluster.ids, [odd]);
      else cluster.cut([odd], cluster.ids);
      cluster.run(4_000);
      const working = cluster.ids.findIndex((id) => id !== odd);
      cluster.writeAs(working);
      cluster.run(2_000);
      expect(cluster.unanswered()).toBe(0);
      if (role === 'follower') expect(cluster.leader()).toMatchObject({ self, currentTerm });
      else expect(cluster.leader().self).not.toBe(odd);
      cluster.mend();
      cluster.notes.length = 0;
      expect(electionsIn(cluster)).toBe(0);
    }
  });
});

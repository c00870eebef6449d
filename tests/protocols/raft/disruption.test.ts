/** PreVote, CheckQuorum and stickiness (R23 to R26): a replica with a bad link or a wrong term disturbs no other. */
import { describe, expect, test } from 'vitest';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import * as honest from '#protocols/raft/rules.ts';
import { delays, RaftWorld } from '../fixtures/raft-world.ts';
import { size } from '../../setup/size.ts';

const blind: honest.Rules = { ...honest, mustKeepLeader: () => false };
const deaf: honest.Rules = { ...honest, hearsQuorum: () => true };

/** A world with a leader that has just committed something. */
function settled(n: number, seed: number, rules: honest.Rules = honest): RaftWorld {
  const world = new RaftWorld({ nodes: n, clients: n, seed, ...delays(1, 2), rules });
  world.run(2_000);
  world.write(0);
  world.run(1_000);
  expect(world.unanswered()).toBe(0);
  world.notes.length = 0;
  return world;
}

/** The number of elections in ten seconds. */
function electionsIn(world: RaftWorld): number {
  world.run(10_000);
  return world.notes.filter(({ note }) => note.note === 'becameLeader').length;
}

describe('CheckQuorum', () => {
  test('[RS17] a leader cut off steps down within one election timeout of the last answer', () => {
    const { electionTicksMin, electionTicksMax } = profiles.fast;
    for (let seed = 0; seed < 20; seed++) {
      const world = settled(3, seed);
      const leader = world.leader();
      world.part([leader.self], world.ids);
      world.run(electionTicksMin - 10);
      expect(leader.role.name).toBe('leader');
      world.run(electionTicksMax - electionTicksMin + 20);
      expect(leader.role.name).not.toBe('leader');
    }
  });
});

describe('disruption', () => {
  test('[RS14] a follower that was cut off comes back without deposing anybody', () => {
    let deposedBlindly = 0;
    for (let seed = 0; seed < 20; seed++) {
      for (const rules of [honest, blind]) {
        const world = settled(3, seed, rules);
        const { self, currentTerm } = world.leader();
        const lost = world.ids.find((id) => id !== self) as ReplicaId;
        world.part([lost], world.ids);
        world.run(4_000);
        world.mend();
        world.run(4_000);
        const isSame = world.leader().self === self && world.leader().currentTerm === currentTerm;
        if (rules === honest) expect(isSame).toBe(true);
        else if (!isSame) deposedBlindly++;
      }
    }
    // Mostly a heartbeat arrives before its next pre-vote. Sometimes not, and then only stickiness helps.
    expect(deposedBlindly).toBeGreaterThan(0);
  });

  test('[RS13] of two that ask at once one leads, and only real elections raise the term', () => {
    for (let seed = 0; seed < 20; seed++) {
      const world = settled(3, seed);
      const { self } = world.leader();
      world.crash(self);
      for (const { self: id } of world.states()) world.endTimer(id, 'election');
      world.run(3_000);
      const stood = world.notes.filter(({ note }) => note.note === 'electionStarted');
      const first = world.invariants.committed[0]?.term ?? 0;
      expect(world.leader().currentTerm).toBeLessThanOrEqual(first + stood.length);
    }
  });

  test('[RS18, R2] a replica stuck in a high term joins the others again', () => {
    const world = settled(3, 1);
    const stuck = world.ids.find((id) => id !== world.leader().self) as ReplicaId;
    world.crash(stuck);
    world.overwrite(stuck, [
      { type: 'put', key: 'term', value: 90 },
      { type: 'put', key: 'vote', value: null },
    ]);
    world.restart(stuck);
    world.run(4_000);
    expect(world.leader().currentTerm).toBeGreaterThanOrEqual(90);
    const { commitIndex } = world.leader();
    expect(world.state(stuck).commitIndex).toBe(commitIndex);
  });

  test('[R26] old leader 4 reaches only 2, and 5 is down: without CheckQuorum nobody can be elected', () => {
    for (const [rules, commits] of [
      [honest, true],
      [deaf, false],
    ] as const) {
      const world = settled(5, 3, rules);
      const four = world.leader().self;
      const [two, one, three, five] = world.ids.filter((id) => id !== four) as ReplicaId[];
      if (!one || !two || !three || !five) throw new Error('five are needed');
      world.crash(five);
      world.part([four], [one, three]);
      world.run(5_000);
      world.write(world.ids.indexOf(one));
      world.run(5_000);
      expect(world.unanswered() === 0).toBe(commits);
      expect(world.leader().self === four).toBe(!commits);
    }
  });

  test('[R26] 4 and 5 reach all but the leader: without PreVote and stickiness they depose it', () => {
    for (const [rules, elections] of [
      [honest, [0, 0]],
      [blind, [1, Infinity]],
    ] as const) {
      const world = settled(5, 4, rules);
      const { self } = world.leader();
      const others = world.ids.filter((id) => id !== self);
      world.part([self], others.slice(2));
      world.part(others.slice(2, 3), others.slice(3));
      const count = electionsIn(world);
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
    const seeds = size({ quick: 2, full: 10 });
    for (let seed = 0; seed < seeds; seed++) {
      const world = settled(5, seed);
      const { self, currentTerm } = world.leader();
      const odd = role === 'leader' ? self : (world.ids.find((id) => id !== self) as ReplicaId);
      if (can === 'send') world.cut(world.ids, [odd]);
      else world.cut([odd], world.ids);
      world.run(4_000);
      const working = world.ids.findIndex((id) => id !== odd);
      world.write(working);
      world.run(2_000);
      expect(world.unanswered()).toBe(0);
      if (role === 'follower') expect(world.leader()).toMatchObject({ self, currentTerm });
      else expect(world.leader().self).not.toBe(odd);
      world.mend();
      world.notes.length = 0;
      expect(electionsIn(world)).toBe(0);
    }
  });
});

/** Clusters whose membership changes, one voter at a time (dissertation §4.1, §4.2). */
import { describe, expect, test } from 'vitest';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import * as rules from '#protocols/raft/rules.ts';
import { configurationOf } from '#protocols/raft/state.ts';
import { r, roster } from '../fixtures/ids.ts';
import { ViolationError } from '../fixtures/simulation-driver.ts';
import {
  networkDelays,
  RaftTestCluster,
  noTimeouts,
  diskDelays,
} from '../fixtures/raft-test-cluster.ts';

const ana = r(0);
const ben = r(1);
const eva = r(2);
const leo = r(3);
const mia = r(4);

describe('cluster', () => {
  function ready(nodes: number, newcomers = 0): RaftTestCluster {
    const cluster = new RaftTestCluster({
      nodes,
      newcomers,
      ...networkDelays(2, 2),
      ...diskDelays(0, 1),
    });
    cluster.run(2_000);
    cluster.writeAs(0, 5);
    cluster.run(500);
    return cluster;
  }

  test('[RS21] a newcomer is added, and one removed, while clients write', () => {
    const cluster = ready(4, 1);
    cluster.change(roster(4));
    for (let i = 0; i < 10; i++) {
      cluster.writeAs(0);
      cluster.run(50);
    }
    expect(configurationOf(cluster.state(leo)).voters).toEqual(roster(4));
    expect(cluster.state(leo).lastApplied).toBe(cluster.leader().commitIndex);
    const gone = roster(4).find((id) => id !== cluster.leader().self) as ReplicaId;
    cluster.change(roster(4).filter((id) => id !== gone));
    cluster.run(500);
    expect(configurationOf(cluster.state(gone)).voters).not.toContain(gone);
    const { currentTerm } = cluster.state(gone);
    cluster.run(5_000);
    // It knows that its removal is committed, and disturbs nobody.
    expect(cluster.state(gone).currentTerm).toBe(currentTerm);
    expect(cluster.unanswered()).toBe(0);
  });

  test('[RS23] the leader of two leaves: it stays until C_new is committed, the other goes on alone', () => {
    const cluster = ready(2);
    const { self } = cluster.leader();
    const other = roster(2).find((id) => id !== self) as ReplicaId;
    cluster.cut([self], [other]);
    cluster.change([other]);
    cluster.run(200);
    expect(cluster.state(self).role.name).toBe('leader');
    cluster.mend();
    cluster.run(3_000);
    expect(cluster.leader().self).toBe(other);
    expect(cluster.state(self).role.name).toBe('follower');
    cluster.writeAs(0);
    cluster.run(2_000);
    expect(cluster.unanswered()).toBe(0);
  });

  test('[RS23] it crashes before the other has C_new: it is elected again, and leaves then', () => {
    const cluster = ready(2);
    const { self } = cluster.leader();
    const other = roster(2).find((id) => id !== self) as ReplicaId;
    cluster.cut([self], [other]);
    cluster.change([other]);
    cluster.run(50);
    cluster.crash(self);
    cluster.mend();
    cluster.restart(self);
    cluster.run(6_000);
    expect(cluster.leader().self).toBe(other);
    expect(configurationOf(cluster.state(other)).voters).toEqual([other]);
  });

  /**
   * The bug of 2015, with S1 to S4 as Ana to Leo and S5 as Mia. S1 leads term 1 and appends "add S5" to itself and S5;
   * S2 wins term 2 with S3 and S4, appends "remove S1" and commits it with S3; S1 wins term 3 with S4 and S5.
   */
  function bugOf2015(by: rules.Rules): RaftTestCluster {
    const cluster = new RaftTestCluster({
      nodes: 5,
      newcomers: 1,
      ...networkDelays(1, 0),
      ...diskDelays(0, 0),
      timing: noTimeouts,
      rules: by,
    });
    const only = (...links: readonly (readonly [ReplicaId, ReplicaId])[]) => {
      cluster.part(cluster.ids, cluster.ids);
      for (const [a, b] of links) cluster.mend([a], [b]);
    };
    const elect = (id: ReplicaId, ticks = 20) => {
      // The last leader has been silent for so long that no replica is sticky (R24).
      for (const other of cluster.ids) cluster.endTimer(other, 'leader heard');
      cluster.endTimer(id, 'election');
      cluster.run(ticks);
    };
    const operate = (
      id: ReplicaId,
      voters: readonly ReplicaId[],
      learners: readonly ReplicaId[] = [],
    ) => {
      cluster.change(voters, learners, id);
      cluster.run(20);
    };
    elect(ana);
    // Mia already has all entries as a learner.
    operate(ana, roster(4), [mia]);
    only([ana, mia]);
    operate(ana, roster(5));
    // Eva and Leo vote for Ben, but only Eva gets his entries.
    only([ben, eva], [ben, leo]);
    elect(ben, 4);
    only([ben, eva]);
    cluster.run(20);
    operate(ben, [ben, eva, leo]);
    only([ana, leo], [ana, mia]);
    cluster.crash(ana);
    cluster.restart(ana);
    elect(ana);
    elect(ana);
    return cluster;
  }

  test('[R30, RS21] the bug of 2015: without an own entry committed first, a committed change is lost', () => {
    expect(() => bugOf2015({ ...rules, hasCommittedInTerm: () => true })).toThrow(ViolationError);
  });

  test('[R30, RS21] with it, the second change is refused', () => {
    const cluster = bugOf2015(rules);
    const refusals = cluster.notes.filter(({ note }) => note.note === 'operationRefused');
    expect(refusals.map(({ self }) => self)).toContain(ben);
    expect(refusals.at(-1)).toMatchObject({ self: ben, note: { reason: 'nothing-committed' } });
  });
});

/** Own snapshots, log compaction, and clusters that need both (§7, dissertation chapter 5). */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { applyWrites } from '#runtime/host/storage/storage.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { lastIndexOf } from '#protocols/shared/log/log.ts';
import { withSnapshotInterval } from '#protocols/shared/log/faults.ts';
import type { RaftState } from '#protocols/raft/state.ts';
import * as rules from '#protocols/raft/rules.ts';
import { append, RaftTestBench, noteEffectsOf } from '../fixtures/raft-test-bench.ts';
import { r, request } from '../fixtures/ids.ts';
import { networkDelays, RaftTestCluster, diskDelays } from '../fixtures/raft-test-cluster.ts';
import { arbitraryCommand } from './arbitrary.ts';

const ana = r(0);
const ben = r(1);

describe('own snapshots', () => {
  test('[§7] a snapshot replaces the applied entries, and a tail is kept', () => {
    const bench = new RaftTestBench({ rules: withSnapshotInterval(rules, { every: 4, kept: 1 }) });
    const effects = bench.receive(ben, append(1, [0, 0], [1, 1, 1, 1, 1, 1], 5));
    expect(bench.state).toMatchObject({
      snapshot: { lastIncludedIndex: 5, lastIncludedTerm: 1 },
      log: { baseIndex: 4, baseTerm: 1 },
      lastApplied: 5,
    });
    expect(lastIndexOf(bench.state.log)).toBe(6);
    expect(noteEffectsOf(effects)).toContainEqual({
      note: 'compacted',
      lastIncludedIndex: 5,
      baseIndex: 4,
    });
  });

  test('snapshot and range delete are one persist', () => {
    const bench = new RaftTestBench({ rules: withSnapshotInterval(rules, { every: 4, kept: 1 }) });
    const effects = bench.receive(ben, append(1, [0, 0], [1, 1, 1, 1, 1, 1], 5));
    const last = effects.findLast((effect) => effect.type === 'persist');
    expect(last?.writes.map((write) => (write.type === 'put' ? write.key : write))).toEqual([
      { type: 'deleteRange', from: 'snapshot/', to: 'snapshot/~' },
      'snapshot',
      'snapshot/0000000000000000',
      { type: 'deleteRange', from: 'log/0000000000000001', to: 'log/0000000000000005' },
    ]);
  });

  test('when it is due, and what it keeps, are limits', () => {
    const state = { lastApplied: limits.entriesPerSnapshot, snapshot: null } as RaftState;
    expect(rules.isSnapshotDue(state)).toBe(true);
    expect(rules.isSnapshotDue({ ...state, lastApplied: state.lastApplied - 1 })).toBe(false);
    const { log } = new RaftTestBench().state;
    expect(rules.baseAfterSnapshot(log, 5_000)).toBe(5_000 - limits.entriesBehindSnapshot);
    expect(rules.baseAfterSnapshot(log, 5)).toBe(0);
  });

  test.each([0, 3, 50])('what was compacted, %i entries behind, is recovered', (behind) => {
    const snapshots = { every: 10, kept: behind };
    const cluster = new RaftTestCluster({ seed: 7, ...diskDelays(0, 3), snapshots });
    cluster.run(2_000);
    cluster.writeAs(0, 25);
    cluster.run(1_000);
    const { log, snapshot } = cluster.state(ben);
    const base = log.baseIndex;
    const last = lastIndexOf(log);
    expect(snapshot?.lastIncludedIndex).toBeGreaterThan(9);
    cluster.crash(ben);
    cluster.restart(ben);
    const state = cluster.state(ben);
    expect(state).toMatchObject({ snapshot, commitIndex: snapshot?.lastIncludedIndex });
    expect([state.log.baseIndex, lastIndexOf(state.log)]).toEqual([base, last]);
    cluster.run(2_000);
    expect(cluster.service(ben).digest()).toBe(cluster.service(ana).digest());
  });

  test.each<[string, (disk: Map<string, Json>) => unknown]>([
    ['without a piece', (disk) => disk.delete('snapshot/0000000000000000')],
    ['with another piece', (disk) => disk.set('snapshot/0000000000000000', '{}')],
    ['with no header that is one', (disk) => disk.set('snapshot', 7)],
    ['without the entries behind it', (disk) => disk.delete('log/0000000000000005')],
  ])('a disk %s is damaged, and its replica does not vote', (_what, damage) => {
    const cluster = new RaftTestCluster({ nodes: 1, snapshots: { every: 4, kept: 1 } });
    cluster.run(2_000);
    for (let i = 0; i < 5; i++) {
      cluster.writeAs(0);
      cluster.run(50);
    }
    const disk = new Map(cluster.disk(ana));
    damage(disk);
    const bench = new RaftTestBench({ n: 1, disk: [...disk] });
    expect(bench.state.role.name).toBe('stopped');
  });
});

describe('cluster', () => {
  test('[RS26] a follower that was away while the others wrote and compacted converges', () => {
    const snapshots = { every: 10, kept: 2 };
    const cluster = new RaftTestCluster({
      seed: 5,
      ...networkDelays(5, 0),
      ...diskDelays(0, 2),
      snapshots,
    });
    const writeLong = (i: number): void => {
      cluster.ask(0, { op: 'put', key: `k${i % 4}`, value: `${i}`.padEnd(3_000, '.') });
    };
    cluster.run(2_000);
    const away = cluster.ids.find((id) => id !== cluster.leader().self) as typeof ana;
    cluster.crash(away);
    for (let i = 0; i < 40; i++) {
      writeLong(i);
      cluster.run(20);
    }
    cluster.restart(away);
    for (let i = 0; i < 40; i++) {
      writeLong(i);
      cluster.run(20);
    }
    cluster.run(3_000);
    expect(cluster.state(away).lastApplied).toBe(cluster.leader().commitIndex);
    expect(cluster.notes).toContainEqual(
      expect.objectContaining({
        self: away,
        note: expect.objectContaining({ note: 'snapshotRestored' }) as unknown,
      }),
    );
    expect(cluster.unanswered()).toBe(0);
    expect(cluster.historyProblem()).toBeNull();
  });

  test('[I14] a run with compaction, and restarts, applies the same as one without', async () => {
    const batches = fc.array(fc.array(arbitraryCommand, { minLength: 1, maxLength: 6 }), {
      maxLength: 12,
    });
    const options = fc.record({ every: fc.integer({ min: 1, max: 9 }), behind: fc.nat(5) });
    await fc.assert(
      fc.property(batches, options, fc.nat(11), (commands, { every, behind }, restartAt) => {
        const plain = new RaftTestBench();
        const disk = new Map<string, Json>();
        const compacts = withSnapshotInterval(rules, { every, kept: behind });
        let compacted = new RaftTestBench({ rules: compacts });
        let index = 0;
        for (const [turn, batch] of commands.entries()) {
          const entries = batch.map((one, i) => ({
            kind: 'command' as const,
            term: 1,
            request: { ...request(index + i + 1, one), ackedBelow: index + 1 },
          }));
          const prevLogTerm = index > 0 ? 1 : 0;
          const last = index + entries.length;
          const message = {
            ...append(1, [index, prevLogTerm], [], last),
            entries,
          };
          plain.receive(ben, message);
          for (const effect of compacted.receive(ben, message)) {
            if (effect.type === 'persist') applyWrites(disk, effect.writes);
          }
          index = last;
          if (turn === restartAt)
            compacted = new RaftTestBench({ rules: compacts, disk: [...disk] });
        }
        compacted.receive(ben, append(1, [index, index > 0 ? 1 : 0], [], index));
        expect(compacted.state.lastApplied).toBe(plain.state.lastApplied);
        expect(compacted.service.checkpoint()).toEqual(plain.service.checkpoint());
      }),
      { numRuns: 200 },
    );
  });
});

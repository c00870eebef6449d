/** Transfers of state in the simulator, in the protocols whose replicas ask for what they lack. */
import { describe, expect, test } from 'vitest';
import type { TestHarness } from '#protocols/shared/checking/harness.ts';
import { quietWorld } from '#protocols/shared/checking/schedule.ts';
import type { LogState } from '#protocols/shared/log/state.ts';
import { TestCluster } from '../../fixtures/test-cluster.ts';
import { harnessOf } from '../../fixtures/harnesses.ts';
import { put } from '../../fixtures/ids.ts';

describe.each(['vr', 'zab', 'multipaxos'] as const)('%s', (name) => {
  test('a replica gets level with one snapshot, although newer ones are taken while it arrives', () => {
    const cluster = new TestCluster(
      3,
      harnessOf(name) as TestHarness<unknown, LogState, { note: string }>,
      {
        checkers: 'off',
        network: { ...quietWorld.network, delayMin: 30 },
        snapshots: { every: 6, kept: 0 },
      },
    );
    const { simulation } = cluster;
    const writeEvery20 = (count: number): void => {
      for (let i = 0; i < count; i++) {
        cluster.write();
        cluster.run(20);
      }
    };
    cluster.run(1_500);
    const long = 'x'.repeat(16_000);
    simulation.clients.ask(0, ...Array.from({ length: 25 }, (_, i) => put(`k${i}`, long)));
    cluster.run(300);
    const away = simulation.leader() === 2 ? 1 : 2;
    cluster.cutOff(away);
    writeEvery20(12);
    cluster.mend();
    writeEvery20(50);
    const commits = [0, 1, 2].map((i) => simulation.summary(i)?.commitIndex ?? 0);
    expect(Math.max(...commits)).toBeGreaterThan(55);
    expect(Math.max(...commits) - Math.min(...commits)).toBeLessThan(6);
    const notes = cluster.notes.map(({ note }) => note.note);
    expect(notes.filter((note) => note === 'snapshotRestored')).toHaveLength(1);
  });
});

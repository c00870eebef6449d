/** Leadership transfers during a joint configuration change or a snapshot. */
import { describe, expect, test } from 'vitest';
import { replicaIdOfNumber } from '#runtime/simulator/machine.ts';
import type { ScriptStep } from '#protocols/shared/checking/schedule.ts';
import { electFirst, speedUpClock } from '#protocols/raft/faults/schedules.ts';
import { putRequestSteps } from './fixtures.ts';
import { runAndCollectNotes, type CollectedNote } from './collect-notes.ts';

const r = replicaIdOfNumber;

describe('in the joint phase', () => {
  const world = { nodes: 5, newcomers: 2 };
  /** The joint configuration is active at tick 1,010, and no acknowledgement of the old half arrives. */
  const halfway: ScriptStep[] = [
    ...electFirst(0),
    { type: 'membership', at: 1_000, machine: 0, voters: [0, 3, 4], learners: [] },
    { type: 'filter', at: 1_011, from: 1, to: 0, message: 'AppendEntriesResponse' },
    { type: 'filter', at: 1_011, from: 2, to: 0, message: 'AppendEntriesResponse' },
  ];

  test('[RS22] a voter of the new half can take over and finishes the change', () => {
    const { violation, notes, memberships } = runAndCollectNotes(
      [
        ...halfway,
        { type: 'transfer', at: 1_030, machine: 0, to: 3 },
        ...putRequestSteps(20),
        { type: 'heal', at: 1_500, core: [0, 1, 2, 3, 4] },
      ],
      1_500,
      world,
    );
    expect(violation).toBeNull();
    expect(placesOf(notes, 3, 'becameLeader')).toHaveLength(1);
    expect(configurationOf(notes, 3, placesOf(notes, 3, 'becameLeader')[0])).toMatchObject({
      voters: [r(0), r(3), r(4)],
      votersOld: [r(0), r(1), r(2)],
    });
    expect(configurationOf(notes, 3)).toMatchObject({
      voters: [r(0), r(3), r(4)],
      votersOld: [],
    });
    // Adding the newcomers as learners, and the change itself.
    expect(memberships).toBe(2);
  });

  test('[RS22] a voter of only the old half can also take over, finishes the change and leaves', () => {
    const { violation, notes } = runAndCollectNotes(
      [
        ...halfway.filter((step) => !(step.type === 'filter' && step.from === 1)),
        { type: 'filter', at: 1_011, from: 3, to: 0, message: 'AppendEntriesResponse' },
        { type: 'filter', at: 1_011, from: 4, to: 0, message: 'AppendEntriesResponse' },
        { type: 'transfer', at: 1_030, machine: 0, to: 1 },
        ...putRequestSteps(20),
        { type: 'heal', at: 1_500, core: [0, 1, 2, 3, 4] },
      ],
      1_500,
      world,
    );
    expect(violation).toBeNull();
    expect(placesOf(notes, 1, 'becameLeader')).toHaveLength(1);
    expect(notes).toContainEqual({
      at: expect.any(Number) as number,
      by: 1,
      note: expect.objectContaining({ note: 'steppedDown', reason: 'removed' }) as unknown,
    });
  });

  test('[RS22] a removed leader that misses the end of the change cannot win an election', () => {
    const { violation, notes, leaders } = runAndCollectNotes(
      [
        ...electFirst(0),
        { type: 'membership', at: 1_000, machine: 0, voters: [1, 3, 4], learners: [] },
        // It has sent the joint configuration, and then gets no more messages.
        { type: 'cut', at: 1_013, from: [0], to: [1, 2, 3, 4], bothWays: true },
        { type: 'mend', at: 4_000, from: [0], to: [1, 2, 3, 4] },
        ...speedUpClock(0, 4_001, 6_000),
        ...putRequestSteps(20),
        { type: 'heal', at: 6_000, core: [0, 1, 2, 3, 4] },
      ],
      6_000,
      world,
    );
    expect(violation).toBeNull();
    expect(leaders).toBe(2);
    const asked = notes.filter(({ by, note }) => by === 0 && note.note === 'preVoteStarted');
    expect(asked.length).toBeGreaterThan(10);
    expect(placesOf(notes, 0, 'becameLeader')).toHaveLength(1);
    expect(configurationOf(notes, 3)).toMatchObject({ voters: [r(1), r(3), r(4)], votersOld: [] });
  });

  test('[RS22] a voter that the change turns into a learner cannot take over', () => {
    const { violation, notes } = runAndCollectNotes(
      [
        ...electFirst(0),
        { type: 'membership', at: 1_000, machine: 0, voters: [0, 3, 4], learners: [1] },
        { type: 'transfer', at: 1_100, machine: 0, to: 1 },
        { type: 'heal', at: 1_500, core: [0, 1, 3, 4] },
      ],
      1_500,
      world,
    );
    expect(violation).toBeNull();
    expect(notes.map(({ note }) => note)).toContainEqual({
      note: 'operationRefused',
      operation: 'transferLeadership',
      reason: 'not-a-voter',
    });
    expect(placesOf(notes, 1, 'becameLeader')).toEqual([]);
  });
});

describe('to a target that is receiving a snapshot', () => {
  /** Machine 2 misses so many entries that it needs a snapshot. */
  const behind: ScriptStep[] = [
    ...electFirst(0),
    { type: 'cut', at: 900, from: [2], to: [0, 1], bothWays: true },
    ...putRequestSteps(20),
    { type: 'mend', at: 2_200, from: [2], to: [0, 1] },
  ];
  const world = { snapshots: { every: 5, kept: 0 } };

  test('[RS19] the target starts its election once it has the whole snapshot', () => {
    const { violation, notes, snapshotsInstalled } = runAndCollectNotes(
      [
        ...behind,
        { type: 'clog', at: 2_200, from: 0, to: 2, ticks: 150 },
        { type: 'transfer', at: 2_210, machine: 0, to: 2 },
        { type: 'heal', at: 3_000, core: [0, 1, 2] },
      ],
      3_000,
      world,
    );
    expect(violation).toBeNull();
    expect(snapshotsInstalled).toBe(1);
    const [installed] = placesOf(notes, 2, 'snapshotRestored');
    const [toldAt] = placesOf(notes, 2, 'toldToStand');
    expect(installed).toBeLessThan(toldAt as number);
    expect(placesOf(notes, 2, 'becameLeader')).toHaveLength(1);
  });

  test('[RS19] if the snapshot takes too long, the transfer ends and the leader stays', () => {
    const { violation, notes, commits } = runAndCollectNotes(
      [
        ...behind,
        { type: 'filter', at: 2_200, from: 0, to: 2, message: 'InstallSnapshot' },
        { type: 'transfer', at: 2_300, machine: 0, to: 2 },
        {
          type: 'request',
          at: 2_900,
          client: 0,
          command: { op: 'put', key: 'k', value: 'after' },
        },
        { type: 'heal', at: 3_500, core: [0, 1, 2] },
      ],
      3_500,
      world,
    );
    expect(violation).toBeNull();
    expect(notes.map(({ note }) => note)).toContainEqual({
      note: 'transferAborted',
      to: r(2),
      term: 1,
      reason: 'timed-out',
    });
    expect(placesOf(notes, 2, 'toldToStand')).toEqual([]);
    expect(placesOf(notes, 2, 'snapshotRestored')).toHaveLength(1);
    // The leader's no-op, the 20 earlier requests and the later one.
    expect(commits).toBe(22);
  });
});

/** Ticks at which `machine` made this note. */
function placesOf(
  notes: readonly CollectedNote[],
  machine: number,
  name: CollectedNote['note']['note'],
): number[] {
  return notes.flatMap(({ at, by, note }) => (by === machine && note.note === name ? [at] : []));
}

/** The active configuration of `machine` at the start of tick `until`. */
function configurationOf(notes: readonly CollectedNote[], machine: number, until = Infinity) {
  return notes.findLast(
    ({ at, by, note }) => by === machine && at < until && note.note === 'configurationInForce',
  )?.note;
}

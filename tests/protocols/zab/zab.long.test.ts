/** Zab in the simulator: its scenarios, its message counts and its lies. */
import { describe, expect, test } from 'vitest';
import { stepsAt, type Script } from '#protocols/shared/checking/schedule.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { zabHarness } from '#protocols/zab/faults/index.ts';
import * as schedules from '#protocols/zab/faults/schedules.ts';
import { simulationModes, runScript } from '#runtime/simulator/run.ts';
import { measureProtocol } from '#features/reference/explore/comparison/measure-protocol.ts';
import { comparisonFaults } from '#features/reference/explore/comparison/faults.ts';
import { formatLogs, playTimeline } from '../../ui/screens/alone/timeline-helpers.ts';
import { TestCluster } from '../fixtures/test-cluster.ts';
import { harnessOf } from '../fixtures/harnesses.ts';
import { r } from '../fixtures/ids.ts';
import { runScriptExpectingLies, expectSafeRuns } from '../../runtime/simulator/checked-runs.ts';

const harness = harnessOf('zab');
const { manualScript, crash, deliver, deliverAll, dropAll, restart, fireTimer, write } = schedules;

/** The logs at the end of `script`, and all events in words. No invariant may be violated. */
async function ending(script: Script) {
  const { last, run, observer } = await playTimeline(script);
  expect(observer.violation).toBeNull();
  return { logs: formatLogs(last), told: run.events.map(({ text }) => text).join('\n') };
}

/** S3 leads epoch 1, and has committed “tea”. */
const begun = [deliverAll, fireTimer('quiet', 0, 1, 2), deliverAll, write(2, 'tea'), deliverAll];
const withoutS3 = [
  [crash(2), dropAll],
  fireTimer('election', 0, 1),
  deliverAll,
  fireTimer('quiet', 0, 1),
];
const after = (...moves: schedules.TickActions[]) =>
  ending(manualScript('a test', 3, [...begun, ...moves]));

describe('scenarios', () => {
  test('[ZBS1] [ZB4] a follower removes the transaction that only it has from a dead leader', async () => {
    const { logs, told } = await after(
      write(2, 'soup'),
      ...withoutS3,
      deliverAll,
      write(1, 'rice'),
      deliverAll,
      restart(2),
      fireTimer('heartbeat', 1),
      deliverAll,
    );
    expect(told).toContain('S3 removes its log from entry 2 on');
    expect(logs).toBe('tea! rice! | leads 2: tea! rice! | tea! rice!');
  });

  test('[ZBS2] [ZB4] a follower that has acknowledged the new leader has its history after a crash', async () => {
    const roundTrip = [deliver(0, 1), deliver(1, 0)];
    const { logs } = await after(
      write(2, 'pizza'),
      deliver(2, 1),
      ...withoutS3,
      ...roundTrip,
      ...roundTrip,
      crash(0),
      deliver(0, 1),
      dropAll,
      restart(0),
    );
    expect(logs).toBe('tea pizza | leads 2: tea! pizza! | down: tea! pizza');
  });

  test('[ZBS3] [ZB0] [ZB5] [ZB9] the next leader commits what a majority had before any Commit', async () => {
    const { logs } = await after(write(2, 'pizza'), deliver(2, 0), ...withoutS3, deliverAll);
    expect(logs).toBe('leads 2: tea! pizza! | tea! pizza! | down: tea! pizza');
  });

  test('[ZBS4] [ZB2] of two replicas that propose the same epoch, only one gets a majority', async () => {
    const { told } = await ending(schedules.twoProspectiveLeaders);
    expect(told.match(/S\d(?= proposes epoch 1)/g)).toEqual(['S3', 'S2']);
    expect(told.match(/S\d(?= has a majority of promises)/g)).toEqual(['S2']);
  });

  test('[ZBS5] [ZB1] a follower with a higher accepted epoch causes one new epoch above it', async () => {
    const { told } = await ending(schedules.higherEpoch);
    expect(told.match(/(?<=leads epoch )\d+/g)).toEqual(['1', '4']);
  });

  test('[ZB3] an elected replica gives up when a follower has a better history', async () => {
    const { told } = await ending(schedules.staleElection);
    expect(told).toContain('S3 looks for a leader: a follower has a better history');
  });

  test('[ZB3] the newer label wins against the newer zxid', async () => {
    expect((await ending(schedules.newerCurrentEpoch)).logs).toBe('leads 4: - | - | down: -');
  });

  test('[ZB7] an acknowledgement of an older epoch does not count', async () => {
    expect((await ending(schedules.oldEpochAckScript)).logs).toBe('down: pizza | - | pizza');
  });

  test('[ZB6] a follower that misses a proposal fetches it', async () => {
    const { logs } = await after(write(2, 'pizza'), dropAll, write(2, 'rice'), deliverAll);
    expect(logs).toBe('tea! pizza! rice! | tea! pizza! rice! | leads 1: tea! pizza! rice!');
  });

  test('[ZB8] a leader that hears no majority gives up', async () => {
    const { told } = await after(fireTimer('quorum', 2), fireTimer('quorum', 2));
    expect(told.match(/S3 looks for a leader: no majority follows it/g)).toHaveLength(1);
  });

  test('[ZB10] a replica takes back its vote for a candidate that answered and then crashed', () => {
    const all = [0, 1, 2, 3, 4];
    const script = manualScript('a test', 5, [
      [dropAll, ...all.map((machine) => ({ type: 'pause' as const, machine }))],
      all.map((machine) => ({ type: 'wake' as const, machine })),
      deliver(4, 0),
      deliver(0, 4),
      deliver(4, 0),
      [crash(3), crash(4), dropAll],
      [{ type: 'unfreeze' }, { type: 'heal', core: [0, 1, 2] }],
    ]);
    expect(runScript({ harness }, script)).toMatchObject({ violation: null, leaders: 1 });
  });

  test('[ZB10] the best candidate is heard by all and hears only one: the others elect another', () => {
    const steps = stepsAt(
      0,
      { type: 'cut', from: [0, 1, 2], to: [4], bothWays: false },
      { type: 'cut', from: [3], to: [0, 1, 2], bothWays: false },
      { type: 'heal', core: [0, 1, 2] },
    );
    const script = { ...manualScript('a test', 5, []), steps };
    expect(runScript({ harness }, script)).toMatchObject({ violation: null, leaders: 1 });
  });

  // The first three seats all reach each other. The histories are equal, so the last seat is the best candidate.
  test.each([
    [
      'the best candidate reaches only one replica',
      [
        [4, 0],
        [4, 1],
        [4, 3],
        [3, 0],
        [3, 1],
        [3, 2],
      ],
      2,
    ],
    [
      'the best candidate reaches two that do not reach each other',
      [
        [4, 0],
        [4, 1],
        [3, 0],
        [3, 1],
        [3, 2],
      ],
      4,
    ],
  ])('[ZB10] %s', (_, cuts, leader) => {
    const cluster = new TestCluster(5, zabHarness);
    cluster.stop = (from, to) =>
      cuts.some((ends) => ends.map(r).includes(from) && ends.map(r).includes(to));
    for (let i = 0; i < 5; i++) {
      cluster.crash(i);
      cluster.restart(i);
    }
    cluster.run(4 * profiles.fast.electionTicksMax);
    expect(cluster.simulation.leader()).toBe(leader);
  });
});

test.each([3, 5, 7])(
  '%i replicas send 3(n − 1) messages for a command, and 6 for each follower of a new leader',
  (nodes) => {
    const work = measureProtocol(harness, {
      fault: comparisonFaults[0],
      nodes,
      switches: [],
      seed: 1,
    });
    let next = work.next();
    while (!next.done) next = work.next();
    const { alone, streamed, leaderChange } = next.value;
    const each = { Propose: nodes - 1, Ack: nodes - 1, Commit: nodes - 1 };
    expect(harness.protocol.messageCounts?.formulas[0]?.perDecision(nodes)).toEqual(each);
    expect([alone.byName, streamed.byName]).toEqual([each, each]);
    expect([alone.firstTicks, alone.allTicks]).toEqual([200, 300]);
    const { Vote, ForwardRequests, ...others } = leaderChange.byName;
    expect(ForwardRequests).toBeGreaterThan(0);
    expect(Vote).toBeGreaterThanOrEqual((nodes - 1) ** 2);
    // The old leader follows too, after its restart.
    expect(Object.values(others)).toEqual(Array(6).fill(nodes - 1));
  },
);

test.each(simulationModes)('a single replica decides under random faults in mode %s', (mode) => {
  expectSafeRuns(harness, [{ seed: 1, nodes: 1, mode, eventsMax: 3_000 }]);
});

describe('one liar is enough', () => {
  const turn = (machine: number, what: string): schedules.TickActions => ({
    type: 'turn',
    machine,
    behaviour: { what, to: null, with: [], when: null },
  });

  test.each([
    [
      'ZL1',
      'ZBI4',
      [turn(0, 'ZL1'), write(2, 'pizza'), deliver(2, 0), deliver(0, 2), ...withoutS3, deliverAll],
    ],
    [
      'ZL2',
      'ZBI1',
      [
        write(2, 'pizza'),
        deliver(2, 1),
        deliver(1, 2),
        turn(0, 'ZL2'),
        ...withoutS3,
        deliverAll,
        write(0, 'rice'),
        deliverAll,
      ],
    ],
    ['ZL3', 'ZBI3', [turn(2, 'ZL3'), write(2, 'pizza'), deliverAll]],
  ])('%s violates %s', (_, id, moves) => {
    const script = manualScript('a test', 3, [...begun, ...moves]);
    expect(runScriptExpectingLies({ harness }, script).violation?.id).toBe(id);
  });
});

/** Each requested fault has its effect, and is counted. */
import { describe, expect, test } from 'vitest';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import type { FaultId } from '#runtime/simulator/faults/counts.ts';
import { runScript } from '#runtime/simulator/run.ts';
import { replicaIdOfNumber } from '#runtime/simulator/machine.ts';
import {
  quietWorld,
  type ScriptStep,
  type ScriptWorld,
} from '#protocols/shared/checking/schedule.ts';
import { raftHarness, runRaftScript, putRequestSteps, raftScriptOf } from './fixtures.ts';
import { nonEmpty } from '../../setup/present.ts';

const until = 4_000;
const network = (change: Partial<ScriptWorld['network']>): Partial<ScriptWorld> => ({
  network: { ...quietWorld.network, ...change },
});
const all = [0, 1, 2];
const at = 1_500;

test('a quiet world has no faults except delay, and answers everything', () => {
  const { faults, leaders, commits, violation } = runRaftScript(putRequestSteps(10), until);
  expect(violation).toBeNull();
  expect(leaders).toBe(1);
  expect(commits).toBe(11);
  const { F1, ...others } = faults;
  expect(F1).toBeGreaterThan(100);
  expect(nonEmpty(Object.values(others)).every((count) => count === 0)).toBe(true);
});

describe('the network', () => {
  test.each<[FaultId, string, Partial<ScriptWorld['network']>]>([
    ['F1', 'delay', { delayMin: 10, delayMean: 20 }],
    ['F2', 'loss', { lossPerMille: 200 }],
    ['F3', 'repetition', { repeatPerMille: 300 }],
    ['F4', 'reordering by delay', { delayMean: 60 }],
    ['F6', 'bounded capacity', { pathCapacity: 1, delayMean: 60 }],
  ])('[%s] %s', (id, _what, change) => {
    const { faults, violation } = runRaftScript(putRequestSteps(40), until, network(change));
    expect(faults[id]).toBeGreaterThan(3);
    expect(violation).toBeNull();
  });

  test('[F5, F10] packets on a clogged link wait, and then arrive', () => {
    const clog: ScriptStep = { type: 'clog', at, from: 0, to: 1, ticks: 500 };
    const back: ScriptStep = { type: 'clog', at, from: 1, to: 0, ticks: 500 };
    const { faults, commits } = runRaftScript(
      [...putRequestSteps(10), clog, back].sort(byTime),
      until,
    );
    expect(faults.F5).toBe(2);
    expect(faults.F10).toBeGreaterThan(2);
    expect(commits).toBeGreaterThanOrEqual(11);
  });

  test('[F7] a replica without a majority commits nothing', () => {
    const cut: ScriptStep = { type: 'cut', at: 900, from: [0], to: [1, 2], bothWays: true };
    const other: ScriptStep = { type: 'cut', at: 900, from: [1], to: [2], bothWays: true };
    const { faults, commits } = runRaftScript([cut, other, ...putRequestSteps(10)], until);
    expect(faults.F7).toBe(2);
    expect(faults.cut).toBeGreaterThan(10);
    expect(commits).toBe(1);
  });

  test('[F8] a one-way cut does not affect the other direction', () => {
    const deaf: ScriptStep = { type: 'cut', at: 0, from: [1, 2], to: [0], bothWays: false };
    const heard = new Set<string>();
    const trace = ({ replica, cause }: TraceEvent<unknown, unknown>): void => {
      if (cause.type === 'receive') heard.add(`${cause.from} ${replica}`);
    };
    const plan = raftScriptOf([deaf, ...putRequestSteps(10)], until);
    const { faults, leaders, violation } = runScript({ harness: raftHarness, trace }, plan);
    const r0 = replicaIdOfNumber(0);
    const r1 = replicaIdOfNumber(1);
    expect(faults.F8).toBe(1);
    expect(heard).toContain(`${r0} ${r1}`);
    expect(heard).not.toContain(`${r1} ${r0}`);
    // R23, R24: its endless pre-votes unseat nobody.
    expect(leaders).toBe(1);
    expect(violation).toBeNull();
  });

  test('[F9] messages of one name are stopped, and no others', () => {
    const message = 'RequestVoteResponse';
    const filter: ScriptStep = { type: 'filter', at: 0, from: null, to: null, message };
    const stopped = runRaftScript([filter], until);
    expect(stopped.faults.F9).toBeGreaterThan(3);
    expect(stopped.leaders).toBe(0);
    const later = runRaftScript([filter, { type: 'unfilter', at: 1_000 }], until);
    expect(later.leaders).toBe(1);
  });
});

describe('machines', () => {
  test('[F11] all crash, restart, and still know everything', () => {
    const crashes = all.map((machine): ScriptStep => ({
      type: 'crash',
      at: 1_600,
      machine,
      write: 'lost',
    }));
    const restarts = all.map((machine): ScriptStep => ({ type: 'restart', at: 2_000, machine }));
    const steps = [
      ...putRequestSteps(10),
      ...crashes,
      ...restarts,
      { type: 'heal', at: 3_000, core: all },
    ];
    const { faults, commits, violation } = runRaftScript(steps as ScriptStep[], until);
    expect(violation).toBeNull();
    expect(faults.F11).toBe(3);
    expect(commits).toBe(12);
  });

  test('[F12] a paused majority answers nobody until it wakes', () => {
    const pauses = [0, 1].map((machine): ScriptStep => ({ type: 'pause', at: 900, machine }));
    const paused = runRaftScript([...pauses, ...putRequestSteps(5)], 2_500);
    expect(paused.faults.F12).toBe(2);
    expect(paused.commits).toBeLessThan(2);
    const wakes = [0, 1].map((machine): ScriptStep => ({ type: 'wake', at: 2_500, machine }));
    const awake = runRaftScript([...pauses, ...putRequestSteps(5), ...wakes], 5_000);
    expect(awake.commits).toBeGreaterThanOrEqual(6);
    expect(awake.violation).toBeNull();
  });

  test('[F13] slow machines take longer for the same work', () => {
    const slow = all.map((machine): ScriptStep => ({ type: 'slow', at: 900, machine, ticks: 100 }));
    const fast = runRaftScript(putRequestSteps(10), 1_600);
    const late = runRaftScript([...slow, ...putRequestSteps(10)], 1_600);
    expect(late.faults.F13).toBe(3);
    expect(late.commits).toBeLessThan(fast.commits);
  });

  test('[F14] a leap of the clock is lost time; the replica with a fast clock becomes a candidate first', () => {
    const jump = all.map((machine): ScriptStep => ({
      type: 'jump',
      at: 1_000,
      machine,
      ticks: 10_000,
    }));
    const leapt = runRaftScript([...jump], until);
    expect(leapt.faults.F14).toBe(3);
    // After such a long sleep, a leader has lost its place.
    expect(leapt.leaders).toBe(2);
    const { violation, leaders } = runRaftScript(
      [{ type: 'drift', at: 0, machine: 2, millionths: 4_000_000 }],
      until,
    );
    expect(violation).toBeNull();
    expect(leaders).toBeGreaterThan(0);
  });

  test('[F15] a pending write is lost or torn in a crash, and was never acknowledged', () => {
    const world = { disk: { delayMin: 40, delayMean: 0, lieTicks: 0 } };
    const steps = [1_010, 1_120, 1_230, 1_340].flatMap((crashAt, i): ScriptStep[] => [
      { type: 'crash', at: crashAt, machine: i % 3, write: i % 2 === 0 ? 'lost' : 'torn' },
      { type: 'restart', at: crashAt + 50, machine: i % 3 },
    ]);
    const { faults, violation } = runRaftScript(
      [...putRequestSteps(20), ...steps].sort(byTime),
      until,
      world,
    );
    expect(faults.F15).toBeGreaterThan(0);
    expect(violation).toBeNull();
  });

  test('[F16, F17] a replica that lost its disk stays away', () => {
    const lose: ScriptStep = { type: 'lose', at: 1_300, machine: 1 };
    const restart: ScriptStep = { type: 'restart', at: 1_400, machine: 1 };
    const { faults, violation } = runRaftScript(
      [...putRequestSteps(20), lose, restart].sort(byTime),
      until,
    );
    expect(faults.F17).toBe(1);
    expect(violation).toBeNull();
    const two = [0, 1].map((machine): ScriptStep => ({ type: 'lose', at: 900, machine }));
    expect(runRaftScript([...two, ...putRequestSteps(5)], until).commits).toBeLessThan(2);
  });

  test('a lying disk breaks an assumption of Raft, and the checkers find it', () => {
    const world = { disk: { delayMin: 1, delayMean: 0, lieTicks: 5_000 } };
    const crashes = all.map((machine): ScriptStep => ({
      type: 'crash',
      at: 1_600,
      machine,
      write: 'lost',
    }));
    const restarts = all.map((machine): ScriptStep => ({ type: 'restart', at: 1_700, machine }));
    const { faults, violation } = runRaftScript(
      [...putRequestSteps(10), ...crashes, ...restarts],
      6_000,
      world,
    );
    expect(faults.lies).toBeGreaterThan(3);
    expect(violation).not.toBeNull();
  });

  test('[F19] an operation of a person reaches the machine', () => {
    const transfer: ScriptStep = { type: 'transfer', at: 1_000, machine: 0, to: 1 };
    const members: ScriptStep = {
      type: 'membership',
      at: 1_001,
      machine: 0,
      voters: all,
      learners: [],
    };
    expect(runRaftScript([transfer, members], until).faults.F19).toBe(2);
  });
});

test('[F21] clients repeat requests and vanish, and everything is executed once', () => {
  const vanish: ScriptStep = { type: 'vanish', at: 1_701, client: 0 };
  const { faults, violation } = runRaftScript(
    [...putRequestSteps(30), vanish].sort(byTime),
    until,
    {
      clientRepeatPerMille: 700,
    },
  );
  expect(faults.F21).toBeGreaterThan(10);
  expect(violation).toBeNull();
});

function byTime(a: ScriptStep, b: ScriptStep): number {
  return a.at - b.at;
}

/** Small worlds for tests of the simulator. */
import {
  quietWorld,
  type Script,
  type ScriptStep,
  type ScriptWorld,
} from '#protocols/shared/checking/schedule.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import {
  type SimulationMode,
  type RunOutcome,
  runScript,
  runSeed,
} from '#runtime/simulator/run.ts';

export const raftHarness = harnessOf('raft');

export function raftScriptOf(
  steps: readonly ScriptStep[],
  until: number,
  world: Partial<ScriptWorld> = {},
): Script {
  return {
    title: 'a test',
    protocol: 'raft',
    bug: null,
    world: { ...quietWorld, ...world },
    steps: [...steps],
    until,
  };
}

/** Requests of client 0, one every 50 ticks from tick 1,000 on. */
export function putRequestSteps(count: number): ScriptStep[] {
  return Array.from({ length: count }, (_, i) => ({
    type: 'request',
    at: 1_000 + 50 * i,
    client: 0,
    command: { op: 'put', key: 'k', value: String(i) },
  }));
}

export function runRaftScript(
  steps: readonly ScriptStep[],
  until: number,
  world: Partial<ScriptWorld> = {},
): RunOutcome {
  return runScript({ harness: raftHarness }, raftScriptOf(steps, until, world));
}

export function raftBugNamed(name: string) {
  const bug = raftHarness.bugs.find((candidate) => candidate.name === name);
  if (!bug) throw new Error(`no bug ${name}`);
  return bug;
}

export function runHonestRaft(
  seed: number,
  nodes: number,
  mode: SimulationMode,
  eventsMax = 20_000,
): RunOutcome {
  return runSeed({ harness: raftHarness }, { seed, nodes, mode, eventsMax });
}

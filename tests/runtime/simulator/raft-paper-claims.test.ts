/** Claims of the paper that need a whole cluster. */
import { expect, test } from 'vitest';
import { Simulation } from '#runtime/simulator/simulation.ts';
import { quietWorld, type ScriptStep } from '#protocols/shared/checking/schedule.ts';
import { electFirst } from '#protocols/raft/faults/schedules.ts';
import { raftHarness, runRaftScript, putRequestSteps } from './fixtures.ts';
import { nonEmpty } from '../../setup/present.ts';

const five = { nodes: 5 };
const crash = (machine: number, at = 950): ScriptStep => ({
  type: 'crash',
  at,
  machine,
  write: 'lost',
});

test('[§5.1] five replicas survive the failure of two, but not of three', () => {
  const two = runRaftScript(
    [...electFirst(0), crash(3), crash(4), ...putRequestSteps(20)],
    3_000,
    five,
  );
  expect(two.violation).toBeNull();
  expect(two.commits).toBe(21);
  const three = runRaftScript(
    [...electFirst(0), crash(2), crash(3), crash(4), ...putRequestSteps(20)],
    3_000,
    five,
  );
  expect(three.violation).toBeNull();
  expect(three.commits).toBe(1);
});

test('[§5.1] in normal operation, one leads, and all others follow it', () => {
  const simulation = new Simulation({ harness: raftHarness, world: { ...quietWorld, nodes: 5 } });
  simulation.start();
  const looks = [1_000, 2_000, 4_000].map((until) => {
    while (simulation.queue.next <= until) simulation.runNext();
    return [0, 1, 2, 3, 4].map((i) => simulation.summary(i));
  });
  const [leader] = looks.map((look) => look.find((summary) => summary?.role === 'leader')?.leader);
  expect(leader).toBeTypeOf('string');
  for (const look of looks) {
    expect(look.filter((summary) => summary?.role === 'follower')).toHaveLength(4);
    for (const summary of nonEmpty(look)) expect(summary).toMatchObject({ term: 1, leader });
  }
});

test('[§5.2] when the leader fails, another is elected and serves the clients', () => {
  const steps = [...electFirst(0), ...putRequestSteps(4), crash(0, 1_300)];
  const { violation, leaders, commits } = runRaftScript(
    [...steps, { type: 'request', at: 3_000, client: 0, command: { op: 'get', key: 'k' } }],
    4_000,
  );
  expect(violation).toBeNull();
  expect(leaders).toBe(2);
  // Two no-ops, and every request.
  expect(commits).toBe(7);
});

test('[§5.3, §5.5] a restarted follower gets all missed entries at once', () => {
  const steps: ScriptStep[] = [
    ...electFirst(0),
    crash(2),
    ...putRequestSteps(40),
    { type: 'restart', at: 4_000, machine: 2 },
    // All three must hold equal logs, all committed.
    { type: 'heal', at: 4_100, core: [0, 1, 2] },
  ];
  const { violation, commits } = runRaftScript(steps, 4_100);
  expect(violation).toBeNull();
  expect(commits).toBe(41);
});

test('[§5.3] a minority of slow replicas does not slow down the cluster', () => {
  const slow = [3, 4].map((machine): ScriptStep => ({
    type: 'slow',
    at: 900,
    machine,
    ticks: 200,
  }));
  const all = [...electFirst(0), ...putRequestSteps(20)];
  const until = 2_000;
  const fast = runRaftScript(all, until, five);
  const mixed = runRaftScript([...electFirst(0), ...slow, ...putRequestSteps(20)], until, five);
  expect(fast.commits).toBe(21);
  expect(mixed.commits).toBe(fast.commits);
});

test('[§5.6] messages slower than an election timeout prevent a stable leader, but never break safety', () => {
  const network = { ...quietWorld.network, delayMin: 700 };
  const heal: ScriptStep = { type: 'heal', at: 20_000, core: [0, 1, 2] };
  const { violation, leaders } = runRaftScript([...putRequestSteps(10)], 20_000, { network });
  expect(violation).toBeNull();
  expect(leaders).toBe(0);
  // With delays far below the timeout, it makes progress again.
  const { violation: later, commits } = runRaftScript([...putRequestSteps(10), heal], 20_000, {
    network,
  });
  expect(later).toBeNull();
  expect(commits).toBeGreaterThanOrEqual(11);
});

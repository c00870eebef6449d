/** A run that a person has changed comes back from the tab's storage, with all its branches. */
import { afterEach, expect, test } from 'vitest';
import { tabStorage } from '#runtime/platform/site-data.ts';
import { otherEndWarning } from '#runtime/simulator/scripts/end-digest.ts';
import { keepRun, keptCharactersMax, keptRunAt } from '#ui/screens/alone/script/kept-runs.ts';
import { clusterSetup, loadScenario } from '#ui/screens/alone/setups/scenarios.ts';
import {
  SimulatedCluster,
  type ClusterSnapshot,
  type SimulationSetup,
} from '#ui/screens/alone/simulated-cluster.svelte.ts';
import { present } from '../../../setup/present.ts';

const clusters: SimulatedCluster[] = [];
afterEach(() => {
  for (const cluster of clusters.splice(0)) cluster.close();
  for (const key of tabStorage.keys()) tabStorage.drop(key);
});

function newCluster(): SimulatedCluster {
  const cluster = new SimulatedCluster();
  clusters.push(cluster);
  return cluster;
}

const paused = (protocol: 'raft' | 'vr'): SimulationSetup => ({
  ...clusterSetup(protocol, { nodes: 3 }),
  at: 'end',
});

async function opened(setup: SimulationSetup): Promise<SimulatedCluster> {
  const cluster = newCluster();
  await cluster.open(setup);
  return cluster;
}

async function reloaded(snapshot: ClusterSnapshot): Promise<SimulatedCluster> {
  keepRun(snapshot, '#/here');
  const cluster = newCluster();
  await cluster.restore(present(keptRunAt('#/here')));
  return cluster;
}

test('the branches of all clusters come back, and the person is where they were', async () => {
  const before = await opened(paused('raft'));
  expect(before.isChanged).toBe(false);
  await before.perform({ type: 'crash' }, 0);
  before.timeTravel.show(0);
  await before.perform({ type: 'crash' }, 1);
  await before.open(paused('vr'));
  await before.goTo(2);
  const [a, b, c] = before.machines.map(({ id }) => id);
  await before.setPartition([[present(a)], [present(b), present(c)]]);
  before.machine = 2;
  before.isSubjective = true;
  before.timeTravel.rate = 5;

  const after = await reloaded(before.snapshot());
  expect(after.snapshot()).toEqual(before.snapshot());
  expect([after.problem, after.isChanged, after.branches.length]).toEqual(['', true, 3]);
  expect(after.partition).toEqual([[a], [b, c]]);
  await after.goTo(1);
  expect(after.frame.replicas[0]?.condition).toBe('crashed');
  await after.goTo(3);
  expect(after.timeline.genesis.protocol).toBe('vr');
});

test('a scenario keeps its captions and the chosen rules; its own endings are no change', async () => {
  const before = await opened(await loadScenario('raft', 'figure-8'));
  await before.goTo(before.branches.length, 0);
  expect([before.branch.number, before.isChanged]).toEqual([2, false]);
  await before.choose(present(before.scenario.versions[1]));
  expect(before.isChanged).toBe(true);
  const after = await reloaded(before.snapshot());
  expect(after.version).toEqual(before.version);
  expect(after.stops).not.toEqual([]);
});

test('a scenario whose steps an upgrade has changed loses its captions', async () => {
  const { scenario } = await loadScenario('raft', 'figure-8');
  const script = { ...scenario.script, steps: scenario.script.steps.slice(0, -1) };
  const before = await opened({ scenario: { ...scenario, script }, at: 'start' });
  expect(before.stops).not.toEqual([]);
  expect((await reloaded(before.snapshot())).stops).toEqual([]);
});

test('a run that ends otherwise after an upgrade says so', async () => {
  const snapshot = (await opened(paused('raft'))).snapshot();
  const after = await reloaded({ ...snapshot, endDigest: '0'.repeat(16) });
  expect(after.problem).toBe(otherEndWarning);
});

test('a run is kept only under its newest address, and old runs make room', async () => {
  const small = (await opened(paused('raft'))).snapshot();
  const sized = (share: number): ClusterSnapshot => ({
    ...small,
    carriedStore: { entries: [], total: 0, holder: 'x'.repeat(share * keptCharactersMax) },
  });
  const kept = () => ['a', 'b', 'c', 'd'].filter((address) => keptRunAt(address));
  keepRun(small, 'a');
  keepRun(sized(0.6), 'b', 'a');
  keepRun(small, 'c');
  expect(kept()).toEqual(['b', 'c']);
  expect(keepRun(sized(1), 'd')).toBe(false);
  expect(kept()).toEqual(['b', 'c']);
  keepRun(sized(0.6), 'd');
  expect(kept()).toEqual(['c', 'd']);
});

test('a damaged run is ignored', async () => {
  const snapshot = (await opened(paused('raft'))).snapshot();
  keepRun({ ...snapshot, shown: 2 }, 'a');
  keepRun({ ...snapshot, epochs: [] }, 'b');
  expect([keptRunAt('a'), keptRunAt('b')]).toEqual([null, null]);
  tabStorage.set('synod-runs', '{');
  expect(keptRunAt('a')).toBeNull();
});

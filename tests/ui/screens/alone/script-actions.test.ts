/** What a person does to a simulated replica becomes steps of the script, and shows in the next frame. */
import { expect, test } from 'vitest';
import type { ReplicaAction } from '#runtime/controls/actions.ts';
import { noLinkFault, type LinkFault } from '#runtime/controls/link-fault.ts';
import { replicaIdOfNumber } from '#runtime/simulator/machine.ts';
import { writeLineOf } from '#ui/panels/controls/commands/write-line.ts';
import { simulatedControlsView } from '#ui/screens/alone/views/controls-view.ts';
import { scriptActionsOf } from '#ui/screens/alone/script/script-actions.ts';
import { clusterSetup } from '#ui/screens/alone/setups/scenarios.ts';
import { applyActions, playTimeline } from './timeline-helpers.ts';

/** Performs the actions on the first of three machines. `steps` are those of the last action. */
async function perform(...actions: readonly ReplicaAction[]) {
  const timeline = await playTimeline(
    clusterSetup('raft', { nodes: 3, entries: [] }).scenario.script,
  );
  const steps = actions.map((action) => {
    const own = scriptActionsOf(action, 0, timeline.last, timeline.script);
    applyActions(timeline, ...own);
    return own;
  });
  return { steps: steps.at(-1), replicas: timeline.last.replicas };
}

test.each([
  [['crash'], 'crashed'],
  [['crash', 'restart'], 'running'],
  [['pause'], 'paused'],
  [['pause', 'wake'], 'running'],
  [['restartWiped', 'restart'], 'wiped'],
] as const)('after %j the replica is %s', async (types, condition) => {
  const { replicas } = await perform(...types.map((type) => ({ type })));
  expect(replicas.map((one) => one.condition)).toEqual([condition, 'running', 'running']);
});

test('a link fault becomes a step of the script, and is read back unchanged', async () => {
  const shares = { loss: 250, duplicate: 50, reorder: 1_000 };
  const peer = replicaIdOfNumber(2);
  const fault: LinkFault = { peer, cut: 'in', delayMs: 200, jitterMs: 25, ...shares };
  const { steps, replicas } = await perform({ type: 'setLink', fault });
  const faults = { delay: 200, jitter: 25, ...shares };
  expect(steps).toEqual([{ type: 'link', machine: 0, peers: [2], cut: 'in', faults }]);
  expect(replicas[0]?.faults).toEqual([fault]);
  expect(replicas[2]?.faults).toEqual([{ ...noLinkFault(replicaIdOfNumber(0)), cut: 'out' }]);
});

test('a change of one fault of a link keeps the others, and its step has them all', async () => {
  const peer = replicaIdOfNumber(2);
  const { steps } = await perform(
    { type: 'setLink', fault: { peer, cut: 'out', delayMs: 200 } },
    { type: 'setLink', fault: { peer, loss: 250 } },
  );
  const faults = { delay: 200, jitter: 0, loss: 250, duplicate: 0, reorder: 0 };
  expect(steps).toEqual([{ type: 'link', machine: 0, peers: [2], cut: 'out', faults }]);
});

test('all links are cut, and healed again', async () => {
  const cut = await perform({ type: 'cutAll' });
  expect(cut.replicas[0]?.faults.map((fault) => fault.cut)).toEqual(['both', 'both']);
  const healed = await perform({ type: 'cutAll' }, { type: 'healMine' });
  expect(healed.replicas.map(({ faults }) => faults)).toEqual([[], [], []]);
});

test('cutting all links keeps their delay and loss, as in a room', async () => {
  const fault = { ...noLinkFault(replicaIdOfNumber(2)), delayMs: 200, loss: 250 };
  const { replicas } = await perform({ type: 'setLink', fault }, { type: 'cutAll' });
  expect(replicas[0]?.faults).toEqual([
    { ...noLinkFault(replicaIdOfNumber(1)), cut: 'both' },
    { ...fault, cut: 'both' },
  ]);
});

test('the dock calls only its own client’s command “Your”', async () => {
  const timeline = await playTimeline(clusterSetup('raft', { nodes: 3 }).scenario.script);
  const { genesis, observer, simulation, last, run } = timeline;
  const people = { nameOf: observer.name, isSelf: () => false };
  const owners = [0, 1].map((machine) => {
    const context = { genesis, name: observer.name, self: simulation.idOf(machine) };
    const view = simulatedControlsView(last, context);
    return writeLineOf(view, { run, people, findLostWrites: null }).before;
  });
  expect(owners).toEqual(['Your', 'Ana’s client:']);
});

const lie = (what: string) => ({ what, to: null, with: [], when: null });

test.each([
  ['one more lie', [lie('G1'), lie('G2')], 1],
  ['another lie', [lie('G2')], 2],
  ['no lie', [], 1],
])('a liar that chooses %s tells exactly that', async (_, behaviours, stepCount) => {
  const { steps, replicas } = await perform(
    { type: 'behave', behaviours: [lie('G1')] },
    { type: 'behave', behaviours },
  );
  expect(replicas[0]?.lying).toEqual(behaviours);
  expect(steps).toHaveLength(stepCount);
});

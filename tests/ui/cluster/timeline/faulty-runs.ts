/** Simulated runs in which clients write through one fault, with all that really happened in them. */
import { explanationOf } from '#ui/cluster/timeline/explanation.ts';
import { timelineOf } from '#ui/cluster/timeline/timeline.ts';
import { clusterSetup } from '#ui/screens/alone/setups/scenarios.ts';
import { protocolOfScript } from '#ui/screens/alone/script/script-text.ts';
import { SimulationTimeline } from '#ui/screens/alone/frames/simulation-timeline.ts';

export const faultAt = 6_000;
export const healAt = 14_000;
const endAt = 22_000;

const othersOf = (machine, nodes) => [...Array(nodes).keys()].filter((i) => i !== machine);
const link = (machine, nodes, cut) => {
  return { type: 'link', machine, peers: othersOf(machine, nodes), cut, faults: null };
};

/** The step that begins each fault at the leader, and the one that ends it. */
const faults = {
  none: () => [],
  crash: (machine) => [
    { type: 'crash', machine, write: 'kept' },
    { type: 'restart', machine },
  ],
  'slow disk': (machine) => [
    { type: 'disk', machine, disk: { type: 'slow', writeMs: 200 } },
    { type: 'disk', machine, disk: null },
  ],
  partition: (machine, nodes) => [link(machine, nodes, 'both'), link(machine, nodes, null)],
  lie: (machine) => [
    { type: 'turn', machine, behaviour: { what: 'G1', to: null, with: [], when: null } },
    { type: 'turn', machine, behaviour: null },
  ],
};

export async function playFaultyRun(protocol, nodes, fault, { seed = 1, pauseMs = 700 } = {}) {
  const plain = clusterSetup(protocol, { nodes, entries: [] }).scenario.script;
  const script = { ...plain, world: { ...plain.world, seed } };
  const run = new SimulationTimeline(script, await protocolOfScript(script).harness());
  const events = [];
  run.onEvent = (event) => events.push(event);
  const sends = [];
  const { operations } = run.observer;
  const { add } = operations;
  operations.add = (call, ...receivers) => {
    for (const to of receivers) sends.push({ call, to, at: run.simulation.queue.now });
    add(call, ...receivers);
  };
  let steps = [];
  let victim = 0;
  for (let at = 4_000 + 37 * seed, i = 0; at < endAt; at += pauseMs, i++) {
    if (at >= faultAt && at - pauseMs < faultAt) {
      run.advance(faultAt - 1);
      victim = Math.max(
        0,
        run.last.replicas.findIndex(({ summary }) => summary?.role === 'leader'),
      );
      steps = faults[fault](victim, nodes);
      run.act(faultAt, steps.slice(0, 1));
    }
    if (at >= healAt && at - pauseMs < healAt) run.act(healAt, steps.slice(1));
    const command = { op: 'put', key: 'x', value: `v${i}` };
    run.act(Math.max(at, run.now + 1), [{ type: 'request', client: i % nodes, command }]);
  }
  run.advance(endAt + 6_000);
  const wording = { nameOf: run.observer.name, filter: (data) => data };
  const timeline = timelineOf(run.observer.timeline, run.now);
  const [epoch] = timeline.epochs;
  const explanations = epoch.operations.map((one) => explanationOf(epoch, one, wording));
  return {
    run,
    events,
    sends,
    timeline,
    epoch,
    wording,
    explanations,
    victim: run.simulation.idOf(victim),
  };
}

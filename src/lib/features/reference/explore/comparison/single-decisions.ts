/** Compares the single-decision protocols. Each decides one instance with all replicas, and again with the last crashed. */
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import { stepsAt, type Script } from '#protocols/shared/checking/schedule.ts';
import { protocolNamed, protocolNames, type ProtocolName } from '#protocols/registry.ts';
import { endDigestOf } from '#runtime/simulator/scripts/end-digest.ts';
import { playbackOf } from '#runtime/simulator/scripts/playback.ts';
import { scriptLinkOf } from '#runtime/simulator/scripts/script-link.ts';
import { messageDelayTicks } from './measure-protocol.ts';
import { clusterSetup } from '#ui/screens/alone/setups/scenarios.ts';
import { medianCellOf, comparisonSeeds, type ComparisonCell } from './side-by-side.ts';

/** A run that has not decided after this long counts as undecided. */
const patienceTicks = 60_000;

export const singleDecisionProtocols = (nodes: number): ProtocolName[] =>
  protocolNames.filter((name) => {
    const { instances, votersMin } = protocolNamed(name);
    return instances && nodes >= votersMin;
  });

export const singleDecisionRows = [
  { title: 'Messages for a decision', about: 'the median, then each run' },
  { title: 'Delays for a decision', about: 'until all have decided' },
  { title: 'Delays if the last replica has crashed', about: 'until all others have decided' },
];

function decide(harness: AnyHarness, nodes: number, seed: number, crashed: readonly number[]) {
  const { script: base } = clusterSetup(harness.protocol.name as ProtocolName, { nodes }).scenario;
  const network = { ...base.world.network, delayMin: messageDelayTicks, delayMean: 0 };
  const world = { ...base.world, seed, network, disk: { ...base.world.disk, delayMin: 0 } };
  const crashes = crashed.map((machine) => ({ type: 'crash', machine, write: 'lost' }) as const);
  const script: Script = { ...base, world, steps: [...stepsAt(0, ...crashes), ...base.steps] };
  let messages = 0;
  const playback = playbackOf(script, harness, {
    trace({ replica, effects }) {
      for (const effect of effects) {
        if (effect.type === 'send') messages += effect.to.filter((id) => id !== replica).length;
      }
    },
  });
  const { simulation } = playback;
  const isDecided = () =>
    simulation.machines.every((_, i) => crashed.includes(i) || simulation.summary(i)?.commitIndex);
  simulation.start();
  while (!isDecided() && playback.next < patienceTicks) playback.runNext();
  const until = simulation.queue.now;
  const sent = messages;
  while (playback.next <= until) playback.runNext();
  const href = scriptLinkOf({ ...script, until, endDigest: endDigestOf(playback), view: 'steps' });
  const delays = Math.round(until / messageDelayTicks);
  const problem = simulation.monitor.violation ? 'wrong' : isDecided() ? null : 'never';
  const time: ComparisonCell = problem
    ? { text: problem, href, tone: 'fail' }
    : { text: `${delays}`, href, amount: delays };
  return { messages: { text: `${sent}`, href, amount: sent }, time };
}

/** The cells of one protocol, row by row. */
export function singleDecisionColumn(harness: AnyHarness, nodes: number): ComparisonCell[] {
  const whole = comparisonSeeds.map((seed) => decide(harness, nodes, seed, []));
  const hurt = comparisonSeeds.map((seed) => decide(harness, nodes, seed, [nodes - 1]).time);
  return [whole.map(({ messages }) => messages), whole.map(({ time }) => time), hurt].map(
    medianCellOf,
  );
}

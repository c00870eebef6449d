/** Sets up simulated clusters in which one replica lies, or all have a classic bug. Each protocol's page links to them. */
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import type { Script } from '#protocols/shared/checking/schedule.ts';
import { votersMinOf } from '#protocols/shared/contract/switches.ts';
import { familyOf, protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import { playbackOf } from '#runtime/simulator/scripts/playback.ts';
import type { Simulation } from '#runtime/simulator/simulation.ts';
import {
  clusterSetup,
  simulatedMemberNames,
  scenarioOf,
  withAutoWriter,
  type ClusterSetupOptions,
} from './scenarios.ts';
import type { SimulationSetup } from '../simulated-cluster.svelte.ts';

/** The length of the trial run for a lie: enough for an election and a few commands. */
const trialTicks = 8_000;

const scriptWithAutoWriter = (
  protocol: ProtocolName,
  plan: Partial<ClusterSetupOptions> = {},
): Script => withAutoWriter(clusterSetup(protocol, { ...plan, entries: [] }), 'on').scenario.script;

/** Plays the first seconds of `script`. */
function playTrial(script: Script, harness: AnyHarness): Simulation {
  const playback = playbackOf(script, harness, { checkers: 'off' });
  playback.simulation.start();
  while (playback.next < trialTicks) playback.runNext();
  return playback.simulation;
}

/** Whether a lie changes a message in the first seconds of `script`. */
const lieTakesEffect = (script: Script, harness: AnyHarness): boolean =>
  Object.keys(playTrial(script, harness).liars.lies).length > 0;

/**
 * Sets up a cluster in which one replica tells the lie `id`. Many lies need a role, such as leader, so we pick the
 * first replica for which the lie takes effect in a trial run. Otherwise we pick the last, which does not lead.
 * @returns `null` if the protocol has no lie with this id
 */
export async function setupWithLie(
  protocol: ProtocolName,
  id: string,
): Promise<SimulationSetup | null> {
  const harness = await protocolNamed(protocol).harness();
  const lie = harness.behaviours.find((one) => one.id === id);
  if (!lie) return null;

  const honest = scriptWithAutoWriter(protocol);
  const behaviour = { what: id, to: null, with: [], when: null };
  const scriptWithLiar = (machine: number): Script => ({
    ...honest,
    steps: [{ type: 'turn', at: 0, machine, behaviour }, ...honest.steps],
  });
  const n = honest.world.nodes;
  // A follower can drop a command too, but then its client only asks another replica.
  const leader = lie.waitsFor === 'command of another' ? playTrial(honest, harness).leader() : -1;
  const machines = Array.from({ length: n }, (_, i) => i);
  const liar =
    (leader < 0 ? machines : [leader, ...machines]).find((one) =>
      lieTakesEffect(scriptWithLiar(one), harness),
    ) ?? -1;
  const machine = liar < 0 ? n - 1 : liar;
  const intro = [
    `${simulatedMemberNames[machine]} has the lie “${lie.title}”.`,
    lie.forecast({ n, f: harness.liarsTolerated(n, []), liarCount: 1 }),
    liar < 0 && 'It may need a fault to show: crash another replica, or cut it off.',
  ];
  const scenario = {
    ...scenarioOf(scriptWithLiar(machine)),
    intro: intro.filter(Boolean).join(' '),
  };
  return { scenario, at: 'start', machine };
}

/**
 * Sets up a cluster with a planted bug that has no script. The user must find the faults that expose it.
 * @returns `null` if the protocol has no bug with this name
 */
export async function setupWithBug(
  protocol: ProtocolName,
  name: string,
): Promise<SimulationSetup | null> {
  const harness = await protocolNamed(protocol).harness();
  const bug = harness.bugs.find((one) => one.name === name);
  if (!bug) return null;

  const { switches = [], title } = bug;
  const nodes = Math.max(familyOf(protocol).demoSeats, votersMinOf(harness.protocol, switches));
  const script = scriptWithAutoWriter(protocol, { bug: name, switches, nodes });
  const intro = `Every replica has this mistake: “${title.replace(/\.$/, '')}”. Find the faults that make it show.`;
  return { scenario: { ...scenarioOf(script), intro }, at: 'start' };
}

/** Builds the setup of the next simulated cluster, which replaces the one on the stage. */
import { seatsForOneFault, type ProtocolName } from '#protocols/registry.ts';
import {
  repeatedLie,
  toldWordsIn,
  withLiarFirst,
} from '#runtime/room/accountability/repeated-lie.ts';
import {
  clusterSetup,
  simulatedMemberNames,
  withAutoWriter,
  type ClusterSetupOptions,
} from './scenarios.ts';
import type { SimulatedCluster, SimulationSetup } from '../simulated-cluster.svelte.ts';

/** The setup of the next cluster. It inherits the *Keep writing* setting of the current one. */
export const nextClusterSetup = (
  { frame }: SimulatedCluster,
  protocol: ProtocolName,
  plan: Partial<ClusterSetupOptions>,
): SimulationSetup =>
  withAutoWriter(clusterSetup(protocol, plan), frame.writer?.isOn ? 'on' : 'off');

/**
 * Sets up an empty PBFT cluster, large enough to tolerate one liar. The replica that last told two words is the primary,
 * and tells them again. The user keeps control of the same replica.
 */
export async function sameRunUnderPbft(cluster: SimulatedCluster): Promise<SimulationSetup> {
  const { genesis, script } = cluster.timeline;
  const { profile, roster } = genesis;
  const nodes = Math.max(seatsForOneFault('pbft', []), roster.length);
  const turns = script.steps.flatMap((step) =>
    step.type === 'turn' && step.behaviour?.words && step.at <= cluster.frame.at
      ? { liar: step.machine, behaviour: step.behaviour }
      : [],
  );
  const { liar = 0, behaviour } = turns.at(-1) ?? {};
  const machines = Array.from({ length: nodes }, (_, machine) => machine);
  const order = withLiarFirst(machines, liar);
  const told = behaviour && toldWordsIn([behaviour], machines);
  const lie = told && (await repeatedLie('pbft', told, order));
  const known = [...new Set([...(script.world.names ?? []), ...simulatedMemberNames])];
  const names = order.flatMap((machine) => known[machine] ?? []);
  const setup = nextClusterSetup(cluster, 'pbft', { profile, nodes, names, ...(lie && { lie }) });
  return { ...setup, machine: Math.max(0, order.indexOf(cluster.machine)) };
}

/** Sets up an empty cluster with the same protocol and size, and without a planted bug. */
export function sameClusterAnew(cluster: SimulatedCluster): SimulationSetup {
  const { protocol, profile, switches, roster } = cluster.timeline.genesis;
  const nodes = roster.length;
  const machine = Math.min(cluster.machine, nodes - 1);
  return { ...nextClusterSetup(cluster, protocol, { profile, switches, nodes }), machine };
}

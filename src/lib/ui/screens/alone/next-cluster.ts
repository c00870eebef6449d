/** Builds the setup of the next simulated cluster, which replaces the one on the stage. */
import { seatsForOneFault, type ProtocolName } from '#protocols/registry.ts';
import { clusterSetup, withAutoWriter, type ClusterSetupOptions } from './scenarios.ts';
import type { SimulatedCluster, SimulationSetup } from './simulated-cluster.svelte.ts';

/** The setup of the next cluster. It inherits the *Keep writing* setting of the current one. */
export const nextClusterSetup = (
  { frame }: SimulatedCluster,
  protocol: ProtocolName,
  plan: Partial<ClusterSetupOptions>,
): SimulationSetup =>
  withAutoWriter(clusterSetup(protocol, plan), frame.writer?.isOn ? 'on' : 'off');

/** Sets up an empty PBFT cluster, large enough to tolerate one liar. The user keeps control of the same replica. */
export function sameRunUnderPbft(cluster: SimulatedCluster): SimulationSetup {
  const { profile, roster } = cluster.timeline.genesis;
  const nodes = Math.max(seatsForOneFault('pbft', []), roster.length);
  const machine = Math.min(cluster.machine, nodes - 1);
  return { ...nextClusterSetup(cluster, 'pbft', { profile, nodes }), machine };
}

/** Sets up an empty cluster with the same protocol and size, and without a planted bug. */
export function sameClusterAnew(cluster: SimulatedCluster): SimulationSetup {
  const { protocol, profile, switches, roster } = cluster.timeline.genesis;
  const nodes = roster.length;
  const machine = Math.min(cluster.machine, nodes - 1);
  return { ...nextClusterSetup(cluster, protocol, { profile, switches, nodes }), machine };
}

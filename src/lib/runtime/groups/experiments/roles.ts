/** Deals the roles of an experiment to the seats of one group. Pure. */
import { experiments, type Deal, type ExperimentName } from '#runtime/hall/experiment-messages.ts';
import type { GroupPicture, GroupSeatPicture } from '#runtime/hall/group-messages.ts';
import { groupQuorum } from '../rules.ts';

/** Whether the replica's device sleeps or is gone. */
export const isAway = ({ condition }: GroupSeatPicture): boolean =>
  condition === 'unknown' || condition === 'paused';

/**
 * Gives the leader the button. Returns `null` if the cluster has no leader, or too few running replicas.
 * @param cluster the id of the cluster in the picture
 */
export function dealRoles(
  experiment: ExperimentName,
  cluster: string,
  { seats, leader }: GroupPicture,
): Deal | null {
  if (leader === null) return null;
  const all = seats.map((_, seat) => seat);
  const away = all.filter((seat) => seats[seat]?.condition !== 'running');
  // Bots come last in a roster, so people get the roles that have buttons.
  const others = all.filter((seat) => seat !== leader && !away.includes(seat));
  const quorum = groupQuorum(experiments[experiment].protocol, seats.length);
  const deal = { cluster, actor: leader, accomplices: [], victims: [], away, crashed: [] };
  const half = Math.floor(others.length / 2);
  switch (experiment) {
    case 'leader-crash':
    case 'lost-quorum':
      return others.length >= quorum ? deal : null;
    case 'raft-liar':
      return half > 0 ? { ...deal, victims: others.slice(-half) } : null;
    case 'pbft-liar': {
      // The first word gets exactly a quorum, so the picture shows how much the second one lacks.
      const victims = others.length + 1 - quorum;
      return victims > 0 ? { ...deal, victims: others.slice(-victims) } : null;
    }
    case 'pbft-conspiracy': {
      // Each word needs a quorum. The liars vote for both, and each half of the honest replicas for one.
      const side = others.length + 1 - quorum;
      const accomplices = others.slice(0, others.length - 2 * side);
      return side > 0 ? { ...deal, accomplices, victims: others.slice(-side) } : null;
    }
  }
}

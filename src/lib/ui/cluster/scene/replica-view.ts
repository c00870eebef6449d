/** What one replica knew at the moment of a scene. */
import type { ClusterScene, SceneSeat } from '#runtime/hall/cluster-scene.ts';

/** A replica knows its own state, and whom it takes for the leader. It cannot see who has crashed, is cut off, or lies. */
export function sceneAsSeenBy(
  { paper: _paper, ...scene }: ClusterScene,
  own: SceneSeat,
): ClusterScene {
  const leader = own.lead ? own : scene.seats[own.follows ?? -1];
  const seats = scene.seats.map((seat): SceneSeat => {
    const lead = seat === leader ? 'leads' : null;
    const plain = { ...seat, lead, side: 0, remarks: [], isMarked: seat === own } as const;
    if (seat === own) return plain;
    const log = seat.log.map(() => null);
    return { ...plain, condition: 'unknown', era: null, liar: null, log, facts: [] };
  });
  return { ...scene, seats, cuts: [], arrows: [], figures: [], headline: beliefOf(own, leader) };
}

function beliefOf(own: SceneSeat, leader: SceneSeat | undefined): string {
  if (own.condition !== 'running') return 'It did not run. This is the last that it knew.';
  if (!leader) return 'It knew of no leader.';
  return `It took ${leader === own ? 'itself' : leader.name} for the leader.`;
}

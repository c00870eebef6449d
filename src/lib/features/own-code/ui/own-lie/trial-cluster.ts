/** The clusters in which lies are tried. */
import { limits } from '#protocols/shared/contract/limits.ts';
import { familyOf, type ProtocolName } from '#protocols/registry.ts';
import type { LieTrialCluster } from './trial-types.ts';

/**
 * The duration of a trial. A minute allows about ten decisions. A large cluster sends far more messages, so it gets
 * less.
 */
export const lieTrialTicks = (replicas: number): number =>
  replicas <= limits.smallRoomMax ? 60_000 : 8_000;

/** The default cluster for trying a lie under `protocol`. The names S1, S2, … match the ids in a lie's code. */
export function defaultLieTrialCluster(
  protocol: ProtocolName,
  liars: readonly number[],
): LieTrialCluster {
  const names = Array.from({ length: familyOf(protocol).demoSeats }, (_, i) => `S${i + 1}`);
  return { protocol, switches: [], names, liars, ticks: lieTrialTicks(names.length) };
}

/**
 * Plays the step `heal`, which checks liveness: a majority gets running clocks and a reliable network, and must make
 * progress.
 */
import type { CommandCost } from '../command-cost.ts';
import type { StageNumber, JudgedRunStepOf } from '../run-schema.ts';
import type { JudgedCluster } from './cluster.ts';
import { HealedCluster } from './healed-cluster.ts';
import { measureCommandCost } from './measure-cost.ts';

/** @returns the cost of a command, if the step measures it */
export function playHealStep(
  cluster: JudgedCluster,
  step: JudgedRunStepOf<'heal'>,
  stage: StageNumber,
): CommandCost | null {
  const healed = new HealedCluster(cluster, step, stage);
  let leader = healed.reachGoal();
  if (stage >= 3) {
    // Submit a command only after the cluster has caught up. An earlier one would hide that the leader never resends
    // lost entries.
    cluster.request(leader.id);
    leader = healed.reachGoal();
  }
  if (step.lasts) healed.keep(leader);
  if (stage < 3) return null;
  const cost = step.measuresCost ? measureCommandCost(cluster, healed) : null;
  if (step.lasts) healed.commitUnderLoad(leader);
  return cost;
}

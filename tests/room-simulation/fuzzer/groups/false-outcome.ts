/** Compares the outcome of an experiment in one group with its tabs and cores. */
import {
  isLieExperiment,
  type Deal,
  type ExperimentName,
  type Trial,
} from '#runtime/hall/experiment-messages.ts';
import type { CoreHistories } from './core-histories.ts';
import type { TrueGroup } from './true-group.ts';

/** The first thing that is false in `trial`, in words; `null` if there is none, or if the group has another cluster by now. */
export function falseOutcomeIn(
  { deal, outcome }: Trial,
  experiment: ExperimentName,
  group: TrueGroup,
  histories: CoreHistories,
): string | null {
  const { cluster } = group.run.setting;
  if (!outcome || deal?.cluster !== cluster) return null;
  if (outcome.hasFurtherLiars) return 'no tab lies without a role';
  if (!isLieExperiment(experiment)) {
    const alive = deal.crashed.find((seat) => group.seats[seat]?.core !== undefined);
    if (alive !== undefined) return `seat ${alive} has not crashed`;
    if (experiment === 'lost-quorum') return falseStopIn(deal, group);
    const crashed = deal.crashed.map((seat) => group.seats[seat]?.id);
    const wasReplaced = histories.leadersOf(cluster).some((id) => !crashed.includes(id));
    if (crashed.length !== 1) return 'one leader crashes';
    return outcome.hasEffect && !wasReplaced ? 'nobody else has led' : null;
  }
  const liars = [deal.actor, ...deal.accomplices];
  const honest = group.seats.filter((_, seat) => !liars.includes(seat)).map(({ id }) => id);
  const isBroken = histories.hasForked(cluster, honest) || histories.stopped.has(cluster);
  if (isBroken !== outcome.hasEffect) return `its cores ${isBroken ? 'differ' : 'agree'}`;
  return isBroken === (experiment === 'pbft-liar') ? 'the theory expects the opposite' : null;
}

function falseStopIn({ crashed, away }: Deal, { seats, quorum }: TrueGroup): string | null {
  const left = seats.filter((_, seat) => !crashed.includes(seat) && !away.includes(seat));
  return left.length < quorum ? null : `${left.length} replicas are left`;
}

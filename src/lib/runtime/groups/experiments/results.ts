/** Counts one try of an experiment over all groups. Pure. */
import {
  experimentNames,
  experiments,
  type ExperimentCount,
  type ExperimentName,
  type ExperimentResult,
  type ToldLie,
  type Trial,
} from '#runtime/hall/experiment-messages.ts';
import type { BreakoutGroup, GroupTable } from '#runtime/room/split/table-schema.ts';

export function experimentResultOf(
  experiment: ExperimentName,
  groups: readonly BreakoutGroup[],
): ExperimentResult {
  const done = groups.flatMap(({ members, trial }) =>
    members.length > 0 && trial.outcome ? trial : [],
  );
  const apart = done.filter(({ outcome }) => outcome?.hasFurtherLiars);
  const counted = done.filter((trial) => !apart.includes(trial));
  const withEffect = counted.filter(hasEffect);
  const count = {
    experiment,
    clusters: counted.length,
    withEffect: withEffect.length,
    apart: { clusters: apart.length, broken: apart.filter(hasEffect).length },
  };
  const isEffectUsual = 2 * withEffect.length >= counted.length;
  return { count, example: exampleAmong(counted, isEffectUsual) };
}

const hasEffect = ({ outcome }: Trial): boolean => outcome?.hasEffect ?? false;

/** Chooses a group with the usual outcome, if it can. Then it prefers people to bots, and four seats, as the slides' reasons have. */
function exampleAmong(trials: readonly Trial[], isEffectUsual: boolean): ToldLie | null {
  const lies = trials.flatMap((trial) =>
    trial.lie && isCredible(trial.lie, hasEffect(trial))
      ? { lie: trial.lie, isUsual: hasEffect(trial) === isEffectUsual }
      : [],
  );
  const gapsIn = ({ seats }: ToldLie): number =>
    seats.filter(
      ({ id, role, says }) => !id || role === 'away' || (role === 'honest' && says === null),
    ).length;
  lies.sort(
    (a, b) =>
      Number(b.isUsual) - Number(a.isUsual) ||
      gapsIn(a.lie) - gapsIn(b.lie) ||
      Math.abs(a.lie.seats.length - 4) - Math.abs(b.lie.seats.length - 4),
  );
  return lies[0]?.lie ?? null;
}

/** Each member reports its own copy, and may lie. So the words must fit the outcome, which most members confirm (T4). */
function isCredible({ seats }: ToldLie, isBroken: boolean): boolean {
  const speaking = seats.filter(({ says }) => says !== null);
  // Only the first word can get a quorum without a fork.
  if (!isBroken) return speaking.every(({ says }) => says === 0);
  const differ = new Set(speaking.map(({ says }) => says)).size > 1;
  return differ && speaking.every(({ told, says }) => told === says);
}

/** The counts of the experiments with the same kind of fault as `experiment`, in the order of the workshop. */
export const countsLike = (
  experiment: ExperimentName,
  results: readonly ExperimentResult[],
): readonly ExperimentCount[] =>
  experimentNames
    .filter((name) => experiments[name].fault === experiments[experiment].fault)
    .flatMap((name) => results.find(({ count }) => count.experiment === name)?.count ?? []);

/** The counts for the board. The running try comes last. */
export function countsToCompare({
  experiment,
  groups,
  results,
}: GroupTable): readonly ExperimentCount[] {
  if (!experiment) return [];
  const others = countsLike(experiment, results).filter((one) => one.experiment !== experiment);
  return [...others, experimentResultOf(experiment, groups).count];
}

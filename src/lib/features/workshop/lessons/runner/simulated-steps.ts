/** Which steps a room only watches, while the presenter's tab simulates their cluster. Alone, no step counts as such. */
import { limits } from '#protocols/shared/contract/limits.ts';
import { clusterStartStep } from '../lesson-run.ts';
import type { Lesson } from '../lesson.ts';
import type { LessonRun } from '../messages.ts';
import { replayClusterTo } from './run-transitions.ts';

/** No cluster of a room has this epoch. So no tab acts for a simulated one, or draws its own messages into it. */
export const simulatedEpoch = limits.integerMax;

/** What the result of a simulated step has in the place of its reporters. */
export const simulatedSource = {
  isSimulated: true,
  source: 'From a simulated run, not from the devices of the room.',
} as const;

export const isSimulatedStep = (lesson: Lesson, { simulated = [], step }: LessonRun): boolean =>
  simulated.includes(clusterStartStep(lesson, step));

/** `run` in a room. A scenario chooses the fate of single messages, which only the simulator can. */
export const withScenariosSimulated = ({ steps }: Lesson, run: LessonRun): LessonRun => ({
  ...run,
  simulated: steps.flatMap(({ cluster }, step) => (cluster?.scenario ? step : [])),
});

/** The same step again, with its roles and votes. From now on, its cluster is simulated. */
export function restartStepSimulated(lesson: Lesson, run: LessonRun): LessonRun {
  const simulated = [...(run.simulated ?? []), clusterStartStep(lesson, run.step)];
  return replayClusterTo(lesson, { ...run, simulated, interrupted: [] }, run.step);
}

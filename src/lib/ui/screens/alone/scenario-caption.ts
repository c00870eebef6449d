/** What a scenario itself says about the moment on the stage. */
import { scenarioTaskAt } from './scenarios.ts';
import type { SimulatedCluster } from './simulated-cluster.svelte.ts';

/** The stop that the stage shows, if any. */
export const stopOnStage = ({ stops, timeline, frame }: SimulatedCluster) =>
  stops.findLast(({ at }) => timeline.frameAt(at) === frame);

/** The scenario's caption for this moment: that of a stop, a task or the introduction; `null` if there is none. */
export function scenarioCaptionOf(
  cluster: SimulatedCluster,
): { readonly title: string; readonly text: string } | null {
  const { scenario, timeTravel, frame, event } = cluster;
  const stop = stopOnStage(cluster);
  if (stop) return stop;
  const task = scenarioTaskAt(scenario, timeTravel.run, frame.at);
  if (task) {
    const count = (scenario.tasks?.length ?? 1) - 1;
    const title = task.isDone ? `Task ${task.number} of ${count}` : scenario.title;
    return { title, text: task.text };
  }
  return event === 0 && scenario.intro ? { title: scenario.title, text: scenario.intro } : null;
}

/** Finds a scenario's caption for the moment that the stage shows. */
import type { PictureScenario } from '#ui/panels/picture/picture-caption.ts';
import { scenarioTaskAt } from './scenarios.ts';
import type { SimulatedCluster } from '../simulated-cluster.svelte.ts';

/** Returns the scenario's stop (a captioned moment at which playback pauses) for the current frame, if any. */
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

/** What a saved picture says of the scenario. A task is no caption: it speaks to the person at the screen. */
export function pictureScenarioOf(cluster: SimulatedCluster): PictureScenario | undefined {
  const { name, title, versions, showsLogRows = false } = cluster.scenario;
  if (name === '' && versions.length === 1) return undefined;
  const version = versions.length > 1 ? cluster.version.title : '';
  return { name, title, version, stop: stopOnStage(cluster), showsLogRows };
}

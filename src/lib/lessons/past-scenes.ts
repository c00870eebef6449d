/** Only the conductor keeps the scenes of past results. With them, its message to all would grow with every step. */
import type { LessonRecord, LessonRun, Workshop } from './messages.ts';

const withoutScene = ({ scene: _scene, ...result }: LessonRecord['results'][number]) => result;

function runWithHeldScene({ replay, ...run }: LessonRun): LessonRun {
  const held = run.phase === 'result' ? run.results.at(-1) : undefined;
  const results = run.results.map((result) => (result === held ? result : withoutScene(result)));
  return { ...run, results, ...(held && replay && { replay }) };
}

export const recordWithoutScenes = (record: LessonRecord): LessonRecord => ({
  ...record,
  results: record.results.map(withoutScene),
});

/** It has only the scene that the screens hold now. */
export const withoutPastScenes = (workshop: Workshop): Workshop => ({
  ...workshop,
  run: workshop.run && runWithHeldScene(workshop.run),
  past: workshop.past.map(recordWithoutScenes),
});

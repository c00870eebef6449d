/**
 * The presenter does not send the scenes of past results: its message to all would grow with every step. Each tab keeps
 * those that it has seen, for the workshop's file.
 */
import type { LessonRecord, LessonRun, Workshop } from '../messages.ts';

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

/** `workshop`, with the scenes that the same results had in `before`. */
export function withKnownScenes(workshop: Workshop, before: Workshop): Workshop {
  const known = [...before.past, ...(before.run ? [before.run] : [])].flatMap(
    ({ results }) => results,
  );
  const withScenes = <T extends Pick<LessonRecord, 'results'>>(one: T): T => ({
    ...one,
    results: one.results.map((result) => {
      const scene = known.find(({ at, step }) => at === result.at && step === result.step)?.scene;
      return scene ? { scene, ...result } : result;
    }),
  });
  return {
    ...workshop,
    run: workshop.run && withScenes(workshop.run),
    past: workshop.past.map(withScenes),
  };
}

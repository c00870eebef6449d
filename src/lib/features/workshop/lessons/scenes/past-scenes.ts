/**
 * Keeps the presenter's broadcast from growing with every step. It includes only the scenes that screens show now or at
 * the verdict. Each tab keeps the scenes that it has seen, for the workshop's saved file.
 */
import { isQuestionPhase, recapResultsOf } from '../lesson-run.ts';
import type { Lesson } from '../lesson.ts';
import type { LessonRecord, LessonRun, Workshop } from '../messages.ts';
import { sceneBeforeQuestion } from './question-scene.ts';

const withoutScene = ({ scene: _scene, ...result }: LessonRecord['results'][number]) => result;

function runWithShownScenes(lesson: Lesson, { reviews: _reviews, ...whole }: LessonRun): LessonRun {
  const { replay, endScenes, ...run } = whole;
  const asked = isQuestionPhase(run) ? sceneBeforeQuestion(lesson, whole) : undefined;
  const end = endScenes?.find(({ scene }) => scene === asked);
  const held = run.phase === 'result' ? run.results.at(-1) : undefined;
  const shown = [held, ...recapResultsOf(lesson, run)];
  const results = run.results.map((one) =>
    shown.includes(one) || one.scene === asked ? one : withoutScene(one),
  );
  return { ...run, results, ...(end && { endScenes: [end] }), ...(held && replay && { replay }) };
}

export const recordWithoutScenes = (record: LessonRecord): LessonRecord => ({
  ...record,
  results: record.results.map(withoutScene),
});

/**
 * Removes the scenes that screens no longer need.
 * @param lesson the lesson that `workshop.run` plays
 */
export const withoutPastScenes = (workshop: Workshop, lesson: Lesson | undefined): Workshop => ({
  ...workshop,
  run: workshop.run && lesson ? runWithShownScenes(lesson, workshop.run) : workshop.run,
  past: workshop.past.map(recordWithoutScenes),
});

/** Restores the scenes that the results of `workshop` lack, from the same results in `before`. */
export function withKnownScenes(workshop: Workshop, before: Workshop): Workshop {
  const keyOf = ({ at, step }: LessonRecord['results'][number]): string => `${at} ${step}`;
  const results = [...before.past, ...(before.run ? [before.run] : [])].flatMap(
    (one) => one.results,
  );
  const known = new Map(results.toReversed().map((result) => [keyOf(result), result.scene]));
  const withScenes = <T extends Pick<LessonRecord, 'results'>>(one: T): T => ({
    ...one,
    results: one.results.map((result) => {
      const scene = known.get(keyOf(result));
      return scene ? { scene, ...result } : result;
    }),
  });
  return {
    ...workshop,
    run: workshop.run && withScenes(workshop.run),
    past: workshop.past.map(withScenes),
  };
}

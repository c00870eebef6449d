/** Plays lessons in a simulated cluster. */
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import type { LessonRecord, LessonRun } from '#features/workshop/lessons/messages.ts';
import { lessonRecordOf, withMentionsResolved } from '#features/workshop/lessons/lesson-run.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated-lesson.ts';
import { present } from '../../../setup/present.ts';

export function advanceLesson(simulation: SimulatedLesson, ms: number): void {
  for (let left = ms; left > 0; left -= 100) simulation.tick();
}

/**
 * Goes on until `isThere` holds. Bots do all acts. A step that is slow is skipped. The verdict follows an unexpected result.
 *
 * @param hesitationMs how long each question, each single act and each result takes, as with people
 */
export function playLessonUntil(
  simulation: SimulatedLesson,
  isThere: (run: LessonRun) => boolean,
  hesitationMs = 0,
): void {
  while (!isThere(simulation.run)) {
    const { phase, isLate, turn } = simulation.run;
    if (phase === 'verdict') throw new Error('the lesson is over');
    if (phase === 'act' && !isLate) {
      for (const one of simulation.participants.filter(({ act }) => act).reverse()) {
        advanceLesson(simulation, hesitationMs);
        if (simulation.run.turn === turn) one.press('bot');
      }
    } else if (phase === 'ask' || phase === 'result' || simulation.runner.progress.isSlow) {
      advanceLesson(simulation, hesitationMs);
      simulation.next();
      continue;
    }
    simulation.tick();
  }
}

/** Of the plays with seed 1 and without hesitation. */
const endedRuns = new WeakMap<Lesson, LessonRun>();

/** The run at its verdict. A play is slow, so it takes that of an earlier test if there is one. */
export async function endedRunOf(lesson: Lesson): Promise<LessonRun> {
  if (!endedRuns.has(lesson)) await playLesson(lesson, 1);
  return present(endedRuns.get(lesson));
}

/** @param onResult called at each result, before the lesson goes on */
export async function playLesson(
  lesson: Lesson,
  seed: number,
  hesitationMs = 0,
  onResult?: (simulation: SimulatedLesson) => void,
): Promise<LessonRecord> {
  const simulation = await SimulatedLesson.open(lesson, seed);
  const isThere = ({ phase }: LessonRun): boolean => phase === 'result' || phase === 'verdict';
  playLessonUntil(simulation, isThere, hesitationMs);
  while (simulation.run.phase === 'result') {
    advanceLesson(simulation, hesitationMs);
    onResult?.(simulation);
    simulation.next();
    playLessonUntil(simulation, isThere, hesitationMs);
  }
  if (seed === 1 && hesitationMs === 0) endedRuns.set(lesson, simulation.run);
  return withMentionsResolved(lessonRecordOf(lesson, simulation.run), simulation.nameOf);
}

/** Plays lessons in a simulated cluster. */
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import type { LessonRecord, LessonRun } from '#features/workshop/lessons/messages.ts';
import { lessonRecordOf, withNames } from '#features/workshop/lessons/run.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated.ts';

export function pass(played: SimulatedLesson, ms: number): void {
  for (let left = ms; left > 0; left -= 100) played.tick();
}

/**
 * Goes on until `isThere` holds. Bots do all acts. A step that is slow is skipped.
 *
 * @param hesitationMs how long each question, each single act and each result takes, as with people
 */
export function playTo(
  played: SimulatedLesson,
  isThere: (run: LessonRun) => boolean,
  hesitationMs = 0,
): void {
  while (!isThere(played.run)) {
    const { phase, isLate, turn } = played.run;
    if (phase === 'verdict') throw new Error('the lesson is over');
    if (phase === 'act' && !isLate) {
      for (const one of played.participants.filter(({ act }) => act).reverse()) {
        pass(played, hesitationMs);
        if (played.run.turn === turn) one.press('bot');
      }
    } else if (phase === 'ask' || phase === 'result' || played.conductor.progress.isSlow) {
      pass(played, hesitationMs);
      played.next();
      continue;
    }
    played.tick();
  }
}

/** @param onResult called at each result, before the lesson goes on */
export async function play(
  lesson: Lesson,
  seed: number,
  hesitationMs = 0,
  onResult?: (played: SimulatedLesson) => void,
): Promise<LessonRecord> {
  const played = await SimulatedLesson.open(lesson, seed);
  const isThere = ({ phase }: LessonRun): boolean => phase === 'result' || phase === 'verdict';
  playTo(played, isThere, hesitationMs);
  while (played.run.phase === 'result') {
    pass(played, hesitationMs);
    onResult?.(played);
    played.next();
    playTo(played, isThere, hesitationMs);
  }
  return withNames(lessonRecordOf(lesson, played.run), played.nameOf);
}

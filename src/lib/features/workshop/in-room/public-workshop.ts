/** Builds the public copy of the workshop, which the presenter's tab sends to the members. */
import { withoutRightAnswer } from '#features/workshop/lessons/agenda/agenda-lesson.ts';
import { lessonOf } from '#features/workshop/lessons/content/index.ts';
import { sortedById } from '#features/workshop/lessons/lesson-run.ts';
import type { Workshop } from '#features/workshop/lessons/messages.ts';
import { areRolesSecret, publicLessonRun } from '#features/workshop/lessons/roles/secret-roles.ts';
import { withoutPastScenes } from '#features/workshop/lessons/scenes/past-scenes.ts';
import type { LessonCipher } from './lesson-cipher.ts';

/** Removes the agenda and the right answers of open questions, and encrypts each secret role for its player. */
export function publicWorkshopOf(whole: Workshop, cipher: LessonCipher): Workshop {
  const lesson = lessonOf(whole.run);
  const workshop = withoutPastScenes(whole, lesson);
  const { run } = workshop;
  if (!run || !lesson || !areRolesSecret(lesson, run))
    return { ...workshop, run: run && withoutRightAnswer(run), cards: [], agenda: null };
  const holders = run.epoch > 0 ? sortedById(run.cast) : [];
  const cards = holders.flatMap(({ id, role }) => {
    const sealed = cipher.sealCard(id, role);
    return sealed ? { holder: id, role: sealed } : [];
  });
  return { ...workshop, run: publicLessonRun(lesson, run), cards, agenda: null };
}

/** The texts of a lesson come from its data, so that a lesson can be reworded without its tests. */
import type { Lesson, LessonQuestion } from '#features/workshop/lessons/lesson.ts';
import { present } from '../../../setup/present.ts';

/** Alone, Ana has the role L. */
const withLeader = (text: string): string => text.replaceAll('{L}', 'Ana');

export const lessonQuestionOf = ({ steps }: Lesson, step: number): LessonQuestion =>
  present(steps[step]?.ask);

export function answerTextOf(lesson: Lesson, step: number, which: 'right' | 'wrong'): string {
  const question = lessonQuestionOf(lesson, step);
  if (!('answers' in question)) throw new Error('the answers of this question are people');
  const { answers, right } = question;
  return withLeader(present(answers.find((_, i) => (i === right) === (which === 'right'))));
}

/** The button of the first act of a step, in a room. */
export const actButtonLabel = ({ steps }: Lesson, step: number): string =>
  present(steps[step]?.acts?.[0]).label;

/** Links to a step of a lesson: `#/lessons/both-sides/3`. In an address, steps count from 1. */
import { hasSecretCards } from '#features/workshop/lessons/lesson-run.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';

/** The address of a step. The first step has no number, and a lesson with secret cards always starts there. */
export const lessonStepAddress = (lesson: Lesson, step: number): string =>
  `#/lessons/${lesson.id}${step === 0 || hasSecretCards(lesson) ? '' : `/${step + 1}`}`;

export interface LinkedLessonStep {
  readonly step: number;
  /** An error message if the lesson cannot open at the linked step; otherwise empty. It never quotes the link. */
  readonly problem: string;
}

/**
 * Parses the step number in a lesson's URL. Falls back to the first step, with an error message.
 * @param text the part of the URL after the lesson's id
 */
export function parseLinkedStep(lesson: Lesson, text: string): LinkedLessonStep {
  const step = text === '' ? 0 : lesson.steps.findIndex((_, i) => String(i + 1) === text);
  if (step < 0)
    return { step: 0, problem: 'This lesson has no such step, so it begins at step 1.' };
  if (step > 0 && hasSecretCards(lesson))
    return { step: 0, problem: 'This lesson deals secret cards, so it begins at step 1.' };
  return { step, problem: '' };
}

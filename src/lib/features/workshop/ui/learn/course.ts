/** The order in which one person takes the lessons. */
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { bothSides } from '#features/workshop/lessons/content/basics/both-sides.ts';
import { lessons } from '#features/workshop/lessons/content/index.ts';
import { oneLiar } from '#features/workshop/lessons/content/byzantine/one-liar.ts';
import { oneList } from '#features/workshop/lessons/content/basics/one-list.ts';
import { twoAreLeft } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { whoTakesOver } from '#features/workshop/lessons/content/crashes/who-takes-over.ts';

/** The lessons of the short workshop, beginning with the crash. */
export const shortPath = [whoTakesOver, oneList, twoAreLeft, bothSides, oneLiar] as const;

export const isOnShortPath = (lesson: Lesson): boolean => shortPath.includes(lesson);

/** The short path, and then the rest by chapter. */
const course: readonly Lesson[] = [...new Set([...shortPath, ...lessons])];

/**
 * The first lesson after `lesson` whose id is not in `done`. After the last one, the search goes on from the start.
 *
 * @param lesson `null`: from the start
 * @returns `null` if no other lesson is left
 */
export function lessonAfter(lesson: Lesson | null, done: readonly string[]): Lesson | null {
  const place = lesson ? course.indexOf(lesson) : -1;
  const inOrder = [...course.slice(place + 1), ...course.slice(0, Math.max(0, place))];
  return inOrder.find(({ id }) => !done.includes(id)) ?? null;
}

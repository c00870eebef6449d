/** The order in which one person takes the lessons. */
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { copyAndRepairLesson } from '#features/workshop/lessons/content/crashes/copy-and-repair.ts';
import { lessons } from '#features/workshop/lessons/content/index.ts';
import { oneLiarLesson } from '#features/workshop/lessons/content/byzantine/one-liar.ts';
import { oneListLesson } from '#features/workshop/lessons/content/basics/one-list.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { twoLedgersLesson } from '#features/workshop/lessons/content/byzantine/two-ledgers.ts';
import { whoTakesOverLesson } from '#features/workshop/lessons/content/crashes/who-takes-over.ts';

/** The lessons of the short workshop, as one person plays it. */
export const shortPathLessons = [
  oneListLesson,
  whoTakesOverLesson,
  twoAreLeftLesson,
  oneLiarLesson,
  twoLedgersLesson,
] as const;

export const isOnShortPath = (lesson: Lesson): boolean => shortPathLessons.includes(lesson);

/** All lessons in order: the short path, then Raft's replication (the first chapters show its faults), then the rest. */
const course: readonly Lesson[] = [
  ...new Set([...shortPathLessons, copyAndRepairLesson, ...lessons]),
];

/**
 * The first lesson after `lesson` whose id is not in `done`. After the last one, the search goes on from the start.
 *
 * @param lesson `null`: from the start
 * @returns `null` if no other lesson is left
 */
export function nextUnfinishedLesson(
  lesson: Lesson | null,
  done: readonly string[],
): Lesson | null {
  const place = lesson ? course.indexOf(lesson) : -1;
  const inOrder = [...course.slice(place + 1), ...course.slice(0, Math.max(0, place))];
  return inOrder.find(({ id }) => !done.includes(id)) ?? null;
}

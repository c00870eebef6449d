/** Chooses the rows of a slow table over lessons. Every lesson also plays once alone, in `lessons.long.test.ts`. */
import { itemForOnePerson } from '#features/workshop/lessons/agenda/agenda.ts';
import { builtInAgendas } from '#features/workshop/lessons/content/index.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { lessonOfItem } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
import { isReleaseSize } from '../../../setup/suite-size.ts';

/** With the lessons that replace groups for a person who is alone. */
export const workshopLessons: readonly Lesson[] = [...builtInAgendas.values()]
  .flatMap(({ items }) => items)
  .flatMap((item) => lessonOfItem(itemForOnePerson(item)) ?? []);

/**
 * Of `all`, the lessons of the built-in workshops. A release has them all.
 * @param otherPaths the ids of further lessons, which take another path through the code under test
 */
export function lessonRows(
  all: readonly Lesson[],
  otherPaths: readonly string[] = [],
): readonly Lesson[] {
  if (isReleaseSize) return all;
  return all.filter((lesson) => workshopLessons.includes(lesson) || otherPaths.includes(lesson.id));
}

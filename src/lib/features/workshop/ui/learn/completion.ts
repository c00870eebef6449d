/** Derives each lesson's completion, and where to continue, from the progress stored in this browser. */
import { nextUnfinishedLesson } from './course.ts';
import { lessonNamed } from '#features/workshop/lessons/content/index.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { changeCourseProgress, placesOf, withLessonDone, type CourseProgress } from './progress.ts';

export type LessonCompletion = 'new' | 'begun' | 'done';

export function lessonCompletionOf({ id }: Lesson, progress: CourseProgress): LessonCompletion {
  if (progress.done.includes(id)) return 'done';
  return id in placesOf(progress) ? 'begun' : 'new';
}

/** The bookmarked lesson, or else the first unfinished one; `null` if all are done. */
export const lessonToContinue = ({ done, bookmark }: CourseProgress): Lesson | null =>
  lessonNamed(bookmark?.id) ?? nextUnfinishedLesson(null, done);

/** The step at which the lesson resumes: the one reached, or an earlier question whose answer was not shown yet. */
export function stepToContinue({ id, steps }: Lesson, progress: CourseProgress): number {
  const reached = placesOf(progress)[id] ?? 0;
  if (reached >= steps.length) return 0;
  const asked = steps.findLastIndex(({ ask }, step) => ask && step <= reached);
  const isOpen = asked >= 0 && !steps.slice(asked, reached).some(({ settles }) => settles);
  return isOpen ? asked : reached;
}

/** Notes that `lesson` was opened at `step`, perhaps only for a look. That moves no place in a begun lesson. */
export function noteLessonOpened({ id, title }: Lesson, step: number): void {
  changeCourseProgress((progress) => {
    const places = { [id]: step, ...placesOf(progress) };
    const opened = { id, title, step: places[id] ?? step };
    return { ...progress, places, bookmark: begunBookmarkOf(progress) ?? opened };
  });
}

/** Notes that the person has moved on to `step`. */
export function bookmarkStep({ id, title }: Lesson, step: number): void {
  changeCourseProgress((progress) => ({
    ...progress,
    places: { ...placesOf(progress), [id]: step },
    bookmark: { id, title, step },
  }));
}

/** Marks `lesson` as done, whatever the answers were. The bookmark moves on, unless it is in another begun lesson. */
export function completeLesson(lesson: Lesson): void {
  changeCourseProgress((before) => {
    const progress = withLessonDone(before, lesson.id);
    const others = Object.entries(placesOf(progress)).filter(([id]) => id !== lesson.id);
    const places = Object.fromEntries(others);
    const next = nextUnfinishedLesson(lesson, progress.done);
    const following = next && { id: next.id, title: next.title, step: places[next.id] ?? null };
    return { ...progress, places, bookmark: begunBookmarkOf(progress) ?? following };
  });
}

/** The bookmark, if it is past the first step of an unfinished lesson. */
function begunBookmarkOf({ bookmark, done }: CourseProgress): CourseProgress['bookmark'] {
  return bookmark?.step && !done.includes(bookmark.id) ? bookmark : null;
}

export const lessonAddress = ({ id }: Lesson): string => `#/lessons/${id}`;

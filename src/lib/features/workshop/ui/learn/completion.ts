/** Derives each lesson's completion, and where to continue, from the progress stored in this browser. */
import { nextUnfinishedLesson } from './course.ts';
import { lessonNamed } from '#features/workshop/lessons/content/index.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import {
  markLessonDone,
  readCourseProgress,
  setCourseBookmark,
  type CourseProgress,
} from './progress.ts';

export type LessonCompletion = 'new' | 'begun' | 'done';

export function lessonCompletionOf(
  { id }: Lesson,
  { done, bookmark }: CourseProgress,
): LessonCompletion {
  if (done.includes(id)) return 'done';
  return bookmark?.id === id && bookmark.step !== null ? 'begun' : 'new';
}

/** The bookmarked lesson, or else the first unfinished one; `null` if all are done. */
export const lessonToContinue = ({ done, bookmark }: CourseProgress): Lesson | null =>
  lessonNamed(bookmark?.id) ?? nextUnfinishedLesson(null, done);

/** The step at which the lesson resumes: the bookmarked one, or an earlier question whose answer was not shown yet. */
export function stepToContinue({ id, steps }: Lesson, { bookmark }: CourseProgress): number {
  const reached = bookmark?.id === id ? (bookmark.step ?? 0) : 0;
  if (reached >= steps.length) return 0;
  const asked = steps.findLastIndex(({ ask }, step) => ask && step <= reached);
  const isOpen = asked >= 0 && !steps.slice(asked, reached).some(({ settles }) => settles);
  return isOpen ? asked : reached;
}

export function bookmarkStep({ id, title }: Lesson, step: number): void {
  setCourseBookmark({ id, title, step });
}

/** Marks `lesson` as done, whatever the answers were, and moves the bookmark to the next lesson. */
export function completeLesson(lesson: Lesson): void {
  markLessonDone(lesson.id);
  const next = nextUnfinishedLesson(lesson, readCourseProgress().done);
  setCourseBookmark(next && { id: next.id, title: next.title, step: null });
}

export const lessonAddress = ({ id }: Lesson): string => `#/lessons/${id}`;

/**
 * Stores which lessons the person at this browser has finished, and where they stopped. The home page reads it, so this
 * file imports no lesson. Every call reads local storage again: another tab may have changed it.
 */
import * as v from 'valibot';
import { browserStorage } from '#runtime/platform/site-data.ts';

const storageKey = 'synod-progress';

const idSchema = v.pipe(v.string(), v.regex(/^[a-z\d-]{1,64}$/));

const bookmarkSchema = v.object({
  id: idSchema,
  title: v.pipe(v.string(), v.nonEmpty(), v.maxLength(80)),
  /** The step that the person has reached, from 0; `null` if the lesson is next but has not been opened. */
  step: v.nullable(v.pipe(v.number(), v.safeInteger(), v.minValue(0))),
});
export type CourseBookmark = v.InferOutput<typeof bookmarkSchema>;

/** The schema of the stored progress. An invalid field falls back to its default, and the other fields are kept. */
const progressSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    /** The ids of the finished lessons. */
    done: v.pipe(
      v.fallback(v.array(v.unknown()), []),
      v.transform((ids) => ids.filter((id) => v.is(idSchema, id))),
    ),
    /** Where to continue; `null` before the first lesson, and when all are done. */
    bookmark: v.fallback(v.nullable(bookmarkSchema), null),
  }),
);
export type CourseProgress = v.InferOutput<typeof progressSchema>;

/** Reads the stored progress, and never throws. If the browser refuses storage, progress lasts until the page closes. */
export function readCourseProgress(): CourseProgress {
  const stored = v.safeParse(progressSchema, browserStorage.get(storageKey));
  return stored.success ? stored.output : { done: [], bookmark: null };
}

function write(progress: CourseProgress): void {
  browserStorage.set(storageKey, JSON.stringify(progress));
}

export function setCourseBookmark(bookmark: CourseBookmark | null): void {
  write({ ...readCourseProgress(), bookmark });
}

export function markLessonDone(id: string): void {
  const progress = readCourseProgress();
  write({ ...progress, done: [...new Set([...progress.done, id])] });
}

/**
 * Stores which lessons the person at this browser has finished, and where they stopped. The home page reads it, so this
 * file imports no lesson.
 */
import * as v from 'valibot';
import { readableItems, StoredWork, type WorkKind } from '#ui/base/work/stored-work.ts';

const storageKey = 'synod-progress';

const idSchema = v.pipe(v.string(), v.regex(/^[a-z\d-]{1,64}$/));

const stepSchema = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

const bookmarkSchema = v.object({
  id: idSchema,
  title: v.pipe(v.string(), v.nonEmpty(), v.maxLength(80)),
  /** The step that the person has reached, from 0; `null` if the lesson is next but has not been opened. */
  step: v.nullable(stepSchema),
});

/** The schema of the stored progress. An invalid field falls back to its default, and the other fields are kept. */
const progressSchema = v.looseObject({
  /** The ids of the finished lessons. */
  done: readableItems(idSchema),
  /** Where to continue; `null` before the first lesson, and when all are done. */
  bookmark: v.fallback(v.nullable(bookmarkSchema), null),
  /** The step that the person has reached in each begun lesson. Synod 0.7.0 stored only that of the bookmark. */
  places: v.fallback(v.optional(v.record(idSchema, stepSchema)), undefined),
});
export type CourseProgress = v.InferOutput<typeof progressSchema>;

const kind: WorkKind<CourseProgress> = {
  label: 'your progress',
  schema: progressSchema,
  blank: { done: [], bookmark: null },
  merge: (newer, older, base) => {
    const basePlaces = placesOf(base);
    const moved = Object.entries(placesOf(newer)).filter(([id, step]) => basePlaces[id] !== step);
    const places = { ...placesOf(older), ...Object.fromEntries(moved) };
    return { ...newer, done: [...new Set([...older.done, ...newer.done])], places };
  },
};

/** Reactive. */
export const readCourseProgress = (): CourseProgress => new StoredWork(storageKey, kind).value;

export function changeCourseProgress(update: (now: CourseProgress) => CourseProgress): void {
  new StoredWork(storageKey, kind).change(update);
}

/** The step that the person has reached in each begun lesson, by its id. */
export function placesOf({ bookmark, places }: CourseProgress): Record<string, number> {
  if (!bookmark || bookmark.step === null) return { ...places };
  return { ...places, [bookmark.id]: bookmark.step };
}

export const withLessonDone = (progress: CourseProgress, id: string): CourseProgress => ({
  ...progress,
  done: [...new Set([...progress.done, id])],
});

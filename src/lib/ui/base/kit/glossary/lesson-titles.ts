/** An explanation links to a lesson. The lessons stand above the kit, so the app says how to get their titles. */
import { getContext, setContext } from 'svelte';

/** Resolves to `''` for an unknown id, and rejects if the lessons do not load. */
export type LessonTitleLoader = (id: string) => Promise<string>;

const key = Symbol('lesson titles');

export const setLessonTitleLoader = (load: LessonTitleLoader): void => void setContext(key, load);

export const getLessonTitleLoader = (): LessonTitleLoader | undefined => getContext(key);

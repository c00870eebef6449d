/** Explanations link to lessons, but the kit may not import them. So the app supplies a loader for their titles. */
import { getContext, setContext } from 'svelte';

/** Loads a lesson's title. Resolves to `''` for an unknown id, and rejects if the lessons do not load. */
export type LessonTitleLoader = (id: string) => Promise<string>;

const key = Symbol('lesson titles');

export const setLessonTitleLoader = (load: LessonTitleLoader): void => void setContext(key, load);

export const getLessonTitleLoader = (): LessonTitleLoader | undefined => getContext(key);

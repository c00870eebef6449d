/** The one {@link App} of this page, for every route. It is loaded after the first screen, which does not need it. */
import { getContext, setContext } from 'svelte';
import type { App } from './app.svelte.ts';

export interface AppOpening {
  /** `null` until it is loaded; only the first screen is drawn before. */
  readonly app: App | null;
  readonly opened: Promise<App>;
}

const key = Symbol('app');

export const setOpening = (opening: AppOpening): AppOpening => setContext(key, opening);
export const getOpening = (): AppOpening => getContext<AppOpening>(key);
export const getApp = (): App => getOpening().app as App;

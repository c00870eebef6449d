/** The one {@link App} of this page, for every route. It is loaded after the first screen, which does not need it. */
import { getContext, setContext } from 'svelte';
import type { App } from './app.svelte.ts';

export interface AppContext {
  /** The app; `null` until it is loaded. Only the first screen is drawn before that. */
  readonly app: App | null;
  readonly ready: Promise<App>;
}

const key = Symbol('app');

export const setAppContext = (appContext: AppContext): AppContext => setContext(key, appContext);
export const getAppContext = (): AppContext => getContext<AppContext>(key);
export const getApp = (): App => getAppContext().app as App;

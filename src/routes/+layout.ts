import { momentQuery } from '#signaling/rules/moment-query.ts';
import type { LayoutLoad } from './$types';

/** Under the query of a moment, a foreign page can keep a handle to this tab. So every other route is loaded without it. */
export const load: LayoutLoad = async ({ route, url }) => {
  if (location.search !== momentQuery || route.id === '/moment/[at]') return;
  location.replace(location.pathname + url.hash);
  // The router waits for this, and so never shows the route here.
  await new Promise(() => undefined);
};

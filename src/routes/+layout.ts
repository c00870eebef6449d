import { momentQuery } from '#signaling/rules/moment-query.ts';
import type { LayoutLoad } from './$types';

/**
 * Reloads all routes except the moment page without `momentQuery`, because that query lets a third-party opener keep a
 * handle to this tab.
 */
export const load: LayoutLoad = async ({ route, url }) => {
  if (location.search !== momentQuery || route.id === '/moment/[at]') return;
  location.replace(location.pathname + url.hash);
  // Never resolve, so that the router does not render the route before the page reloads.
  await new Promise(() => undefined);
};

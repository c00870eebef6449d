import { momentQuery } from '#signaling/rules/moment-query.ts';
import type { LayoutLoad } from './$types';

/**
 * Removes `momentQuery` from the URL by a reload, on every route except the moment page. That query lets a third-party
 * opener keep a handle to this tab.
 */
export const load: LayoutLoad = async ({ route, url }) => {
  if (location.search !== momentQuery || route.id === '/moment/[at]') return;
  location.replace(location.pathname + url.hash);
  // Never resolve, so that the router does not render the route before the page reloads.
  await new Promise(() => undefined);
};

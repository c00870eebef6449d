import { momentQuery } from '#signaling/rules/moment-query.ts';
import type { LayoutLoad } from './$types';

/** With `momentQuery` in the URL, a third-party opener can keep a handle to this tab. Other routes reload without it. */
export const load: LayoutLoad = async ({ route, url }) => {
  if (location.search !== momentQuery || route.id === '/moment/[at]') return;
  location.replace(location.pathname + url.hash);
  // Never resolve, so that the router does not render the route before the page reloads.
  await new Promise(() => undefined);
};

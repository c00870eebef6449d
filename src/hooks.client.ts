/** Runs before the router starts. */
import type { ClientInit } from '@sveltejs/kit';

/** The router throws on an address with a broken `%` escape, and the page would stay blank (T9). */
function mendAddress(): void {
  try {
    // The router decodes the path once more.
    decodeURIComponent(decodeURIComponent(location.hash).replace(/\?.*/s, ''));
  } catch {
    history.replaceState(history.state, '', location.hash.replaceAll('%', '_'));
  }
}

export const init: ClientInit = () => {
  mendAddress();
  addEventListener('popstate', mendAddress);
};

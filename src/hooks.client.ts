/** Runs before the router starts. */
import type { ClientInit } from '@sveltejs/kit/hooks';
import { restoreTabStorage } from './lib/runtime/platform/site-data.ts';

/** The router throws on an address with a broken `%` escape, and the page would stay blank (T9). */
function repairAddress(): void {
  try {
    // Test decoding the path twice, because the router decodes it twice.
    decodeURIComponent(decodeURIComponent(location.hash).replace(/\?.*/s, ''));
  } catch {
    history.replaceState(history.state, '', location.hash.replaceAll('%', '_'));
  }
}

/** Refuses to run in an iframe, to prevent clickjacking. A static host sends no header that forbids framing. */
function refuseFrame(): Promise<never> {
  const link = document.createElement('a');
  link.href = location.href;
  link.target = '_blank';
  link.textContent = 'Open Synod';
  document.body.replaceChildren('This page does not run inside another page. ', link);
  // The router awaits this promise, which never resolves, so the app never starts.
  return new Promise(() => undefined);
}

export const init: ClientInit = async () => {
  if (window.top !== window) await refuseFrame();
  // The note of blocked-script.mjs is only hidden so far.
  document.getElementById('blocked-script')?.remove();
  restoreTabStorage();
  repairAddress();
  addEventListener('popstate', repairAddress);
};

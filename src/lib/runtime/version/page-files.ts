/** Loads scripts and style sheets before the page imports them, and retries those that a busy proxy refuses. */
import { showLoadNote } from './load-note.ts';
import { inTurn, retryDownload } from './retry.ts';

/** The files that have loaded or are under way, by URL. The start script has loaded those that the document links. */
const loads = new Map(
  Array.from(document.querySelectorAll('link'), ({ href }) => [href, Promise.resolve()]),
);
/** The files that the server has refused twice, and that are still tried. */
const refused = new Set<string>();
let busyNote: HTMLElement | null = null;
/** Whether a script has failed again although it was in the cache. */
let isFailureRemembered = false;

/** The import waits for a script that takes longer, so the page does not depend on the events of a link. */
const scriptWaitMs = 10_000;
/** A page that has been open for longer may be in a room. */
const reloadWithinMs = 60_000;

/** Rejects if a file does not load. A later call tries that file again. Style sheets apply in the order of `urls`. */
export async function loadPageFiles(urls: readonly string[]): Promise<void> {
  await Promise.all(urls.map(loadOnce));
}

/**
 * Call it after a failed import. Older browsers remember a refused script until the page reloads. So this reloads, if the
 * page is new, nobody has touched it, and it did not come from a reload.
 */
export function reloadIfFailureIsRemembered(): void {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const isUnused = performance.now() < reloadWithinMs && !navigator.userActivation.hasBeenActive;
  if (isFailureRemembered && isUnused && navigation?.type !== 'reload') location.reload();
}

function loadOnce(url: string): Promise<void> {
  const known = loads.get(url);
  if (known) return known;
  const loading = load(url);
  loads.set(url, loading);
  loading.catch(() => loads.delete(url));
  return loading;
}

async function load(url: string): Promise<void> {
  // A style sheet that comes late must keep its place in the cascade.
  const place = document.head.appendChild(document.createComment(''));
  try {
    if (await addLink(url, place)) return;
    // A link does not tell a refusal from a missing file. After a download, the link finds the file in the cache.
    const bytes = await retryDownload(url, () => setRefused(url, 'add'));
    if (await addLink(url, place)) return;
    if (!bytes || isStyleSheet(url)) throw new Error(`Unable to preload ${url}`);
    isFailureRemembered = true;
  } finally {
    place.remove();
    setRefused(url, 'delete');
  }
}

const isStyleSheet = (url: string): boolean => url.endsWith('.css');

/** Resolves to `false` if the file has failed. */
function addLink(url: string, place: Comment): Promise<boolean> {
  const link = document.createElement('link');
  // Safari before 17 has no `modulepreload`. In Chromium, a failed `preload` would make the import fail too.
  const rel = link.relList.supports('modulepreload') ? 'modulepreload' : 'preload';
  Object.assign(link, isStyleSheet(url) ? { rel: 'stylesheet' } : { rel, as: 'script' });
  link.crossOrigin = '';
  link.href = url;
  return inTurn(
    () =>
      new Promise((resolve) => {
        if (!isStyleSheet(url)) setTimeout(() => resolve(true), scriptWaitMs);
        link.onload = () => resolve(true);
        link.onerror = () => {
          link.remove();
          resolve(false);
        };
        place.before(link);
      }),
  );
}

function setRefused(url: string, change: 'add' | 'delete'): void {
  refused[change](url);
  if (refused.size > 0) {
    busyNote ??= showLoadNote(
      'The server is busy or down.',
      'This page keeps trying, so you need not reload it.',
    );
  } else {
    busyNote?.remove();
    busyNote = null;
  }
}

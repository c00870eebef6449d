/**
 * Keeps a copy of each version that an open tab may run, and serves it without a network and after an upgrade. It
 * stores only the files of a build, with their headers. Signaling and the server's other answers never pass through it.
 */
import { momentQuery } from '#signaling/rules/moment-query.ts';
import { untilCopyMayRun } from './lib/runtime/version/copy-pause.ts';
import { isTemporaryFailure } from './lib/runtime/version/retry.ts';

const worker = self as unknown as ServiceWorkerGlobalScope;
const { scope } = worker.registration;
const query = new URLSearchParams(location.search);
/** The build version, which the registering page passes in this worker's URL. */
const version = query.get('version') ?? '';
const ownCache = `${scope} ${version}`;

/** The limit on concurrent downloads while caching. More would slow down the page and other devices nearby. */
const requestsMax = 2;
/** The network timeout, in ms. After it, the page is served from the cache. */
const answerMs = 4_000;

/** Whether the file's name contains a hash of its content, so that the file never changes. */
const isImmutable = (url: string): boolean => url.startsWith(`${scope}_app/immutable/`);

worker.addEventListener('install', (event) => {
  // A guest's copy begins empty, and gets only the files that the tabs ask for.
  const copy = query.has('guest') ? caches.open(ownCache) : copyBuild();
  // It is safe to activate at once, because this worker also serves the cached files of older tabs' versions.
  event.waitUntil(copy.then(() => worker.skipWaiting()));
});

worker.addEventListener('activate', (event) => event.waitUntil(worker.clients.claim()));

// Each page posts its version soon after it opens. If that is this worker's version, delete unused copies.
worker.addEventListener('message', (event) => {
  if (event.data === version) event.waitUntil(dropUnusedCopies());
});

worker.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET') return;
  const url = request.url.replace(/[?#].*/s, '');
  if (isImmutable(url)) event.respondWith(copyFirst(event));
  else if (url === scope || url === `${scope}index.html`) {
    const page = networkFirst(request, scope);
    event.respondWith(new URL(request.url).search === momentQuery ? page.then(withOpener) : page);
  } else if (/\.(svg|png|webmanifest)$/.test(url)) event.respondWith(networkFirst(request, url));
});

/** Caches all files of this version, and rejects if one is missing. The next visit then fetches the rest. */
async function copyBuild(): Promise<void> {
  const listing = await download(`${scope}_app/files.json`);
  const build = (await listing.json()) as { version: string; files: string[] };
  const page = await download(scope);
  // Check both versions, because during an upgrade the server may serve a mix of old and new files.
  if (build.version !== version || !(await page.clone().text()).includes(version)) {
    throw new Error(`The site does not serve version ${version}.`);
  }
  const cache = await caches.open(ownCache);
  const waiting = build.files.map((file) => scope + file);
  const copyFiles = async (): Promise<void> => {
    for (let url = waiting.pop(); url; url = waiting.pop()) {
      await untilCopyMayRun();
      const known = isImmutable(url) ? await copyOf(url) : undefined;
      await cache.put(url, known ?? (await download(url)));
    }
  };
  await Promise.all(Array.from({ length: requestsMax }, copyFiles));
  await cache.put(scope, page);
}

async function download(url: string): Promise<Response> {
  const cache = isImmutable(url) ? 'default' : 'no-cache';
  const response = await fetch(url, { cache, priority: 'low' });
  if (!isFile(response, url)) throw new Error(`${url} is missing.`);
  return response;
}

/** Whether the response really is the file. Some hosts answer with the HTML page when a file is missing. */
const isFile = ({ ok, headers }: Response, url: string): boolean =>
  ok && (url === scope || !headers.get('Content-Type')?.startsWith('text/html'));

/** Deletes the caches of other versions, if the only open tab is the caller, which runs this worker's version. */
async function dropUnusedCopies(): Promise<void> {
  const tabs = await worker.clients.matchAll({ includeUncontrolled: true });
  const ours = tabs.filter(({ url }) => url.startsWith(scope));
  if (ours.length > 1 || worker.registration.installing) return;
  for (const name of await caches.keys()) {
    if (name.startsWith(`${scope} `) && name !== ownCache) await caches.delete(name);
  }
}

/** Looks `url` up in all versions' caches, unless `options` names one. A refusal by the browser counts as a miss. */
const copyOf = (url: string, options: MultiCacheQueryOptions = {}): Promise<Response | undefined> =>
  caches.match(url, { ...options, ignoreVary: true }).catch(() => undefined);

/** Serves from the cache, or fetches and caches. This is how the code editor's files are cached on first use. */
async function copyFirst(event: FetchEvent): Promise<Response> {
  const { request } = event;
  const copy = await copyOf(request.url);
  if (copy) return copy;
  // Fetch by URL: WebKit would treat the original request as this script starting a worker, which the CSP forbids.
  const response = await fetch(request.url);
  if (isFile(response, request.url)) {
    event.waitUntil(addToCopy(request.url, response.clone()).catch(() => undefined));
  }
  return response;
}

/** Adds a file only if the cache exists. *Forget me* deletes the cache, and it must not be recreated here. */
async function addToCopy(url: string, response: Response): Promise<void> {
  if (await caches.has(ownCache)) await (await caches.open(ownCache)).put(url, response);
}

/** Tries the network before the cache, so that a reload gets the newest version whenever the site answers. */
async function networkFirst(request: Request, url: string): Promise<Response> {
  const copy = await copyOf(url, { cacheName: ownCache });
  if (!copy) return fetch(request);
  const answer = fetch(request, { cache: 'no-cache' }).then(
    (response) => (isTemporaryFailure(response.status) ? copy : response),
    () => copy,
  );
  const late = new Promise<Response>((resolve) => setTimeout(() => resolve(copy), answerMs));
  return Promise.race([answer, late]);
}

/** Removes the COOP header, so that a moment's page keeps its opener. The cached page has the normal headers. */
function withOpener(page: Response): Response {
  if (!page.headers.has('Cross-Origin-Opener-Policy')) return page;
  const changed = new Response(page.body, page);
  changed.headers.delete('Cross-Origin-Opener-Policy');
  return changed;
}

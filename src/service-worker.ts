/**
 * Keeps a copy of each version that an open tab may run, and serves it without a network and after an upgrade. It
 * stores only the files of a build, with their headers. Signaling and the server's other answers never pass through it.
 */
import { momentQuery } from '#signaling/rules/moment-query.ts';

const worker = self as unknown as ServiceWorkerGlobalScope;
const { scope } = worker.registration;
/** The page that registers this worker names its own version. */
const version = new URLSearchParams(location.search).get('version') ?? '';
const ownCache = `${scope} ${version}`;

/** Requests at a time while copying. More would slow down the page, and the other devices in its network. */
const requestsMax = 2;
/** After this long without an answer, in ms, the page opens from the copy. */
const answerMs = 4_000;

/** Such a file has a digest of its content in its name. */
const isImmutable = (url: string): boolean => url.startsWith(`${scope}_app/immutable/`);

worker.addEventListener('install', (event) => {
  // Old tabs lose nothing if this worker takes over at once: it serves their copies too.
  event.waitUntil(copyBuild().then(() => worker.skipWaiting()));
});

worker.addEventListener('activate', (event) => event.waitUntil(worker.clients.claim()));

// A page says its version soon after it has opened.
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

/** Rejects unless it gets the whole of this version. The next visit then goes on with the files that are missing. */
async function copyBuild(): Promise<void> {
  const listing = await download(`${scope}_app/files.json`);
  const build = (await listing.json()) as { version: string; files: string[] };
  const page = await download(scope);
  // During an upgrade, a host may serve files of two versions.
  if (build.version !== version || !(await page.clone().text()).includes(version)) {
    throw new Error(`The site does not serve version ${version}.`);
  }
  const cache = await caches.open(ownCache);
  const waiting = build.files.map((file) => scope + file);
  const copyFiles = async (): Promise<void> => {
    for (let url = waiting.pop(); url; url = waiting.pop()) {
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

/** Some hosts answer with the page for a file that they lack. */
const isFile = ({ ok, headers }: Response, url: string): boolean =>
  ok && (url === scope || !headers.get('Content-Type')?.startsWith('text/html'));

/** The asking tab has this worker's version. If it is the only tab, nobody needs the other copies. */
async function dropUnusedCopies(): Promise<void> {
  const tabs = await worker.clients.matchAll({ includeUncontrolled: true });
  const ours = tabs.filter(({ url }) => url.startsWith(scope));
  if (ours.length > 1 || worker.registration.installing) return;
  for (const name of await caches.keys()) {
    if (name.startsWith(`${scope} `) && name !== ownCache) await caches.delete(name);
  }
}

/** Looks into the copies of all versions, unless `options` name one. A browser may refuse that at any moment. */
const copyOf = (url: string, options: MultiCacheQueryOptions = {}): Promise<Response | undefined> =>
  caches.match(url, { ...options, ignoreVary: true }).catch(() => undefined);

/** The files for writing code are not in the copy at first. They enter it here, when somebody uses them. */
async function copyFirst(event: FetchEvent): Promise<Response> {
  const { request } = event;
  const copy = await copyOf(request.url);
  if (copy) return copy;
  // WebKit would treat the request itself as a worker that this script starts, which its policy forbids.
  const response = await fetch(request.url);
  if (isFile(response, request.url)) {
    event.waitUntil(addToCopy(request.url, response.clone()).catch(() => undefined));
  }
  return response;
}

/** After *Forget me* there is no copy, and none may begin. */
async function addToCopy(url: string, response: Response): Promise<void> {
  if (await caches.has(ownCache)) await (await caches.open(ownCache)).put(url, response);
}

/** So a reload brings the newest version, whenever the site answers. */
async function networkFirst(request: Request, url: string): Promise<Response> {
  const copy = await copyOf(url, { cacheName: ownCache });
  if (!copy) return fetch(request);
  const answer = fetch(request, { cache: 'no-cache' }).then(
    // A proxy answers like this for a server that is down.
    (response) => (response.status >= 500 ? copy : response),
    () => copy,
  );
  const late = new Promise<Response>((resolve) => setTimeout(() => resolve(copy), answerMs));
  return Promise.race([answer, late]);
}

/** The copy has the headers of the page without a query. */
function withOpener(page: Response): Response {
  if (!page.headers.has('Cross-Origin-Opener-Policy')) return page;
  const changed = new Response(page.body, page);
  changed.headers.delete('Cross-Origin-Opener-Policy');
  return changed;
}

/**
 * The options of Svelte and SvelteKit. SvelteKit 3 takes them from vite.config.ts, which imports this file.
 * It refuses to start beside a `svelte.config.js`, so the name ends in `.mjs`.
 */
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import adapter from '@sveltejs/adapter-static';
import { computeBuildVersion } from './src/cli/setup/build.mjs';
import { listFilesUnder } from './src/cli/setup/files.mjs';
import { withBlockedScriptNote } from './src/lib/runtime/version/blocked-script.mjs';
import { browserCheckHash, withBrowserCheck } from './src/lib/runtime/version/browsers.mjs';
import { withRetryingStart } from './src/lib/runtime/version/start-script.mjs';

const page = 'build/index.html';
const version = computeBuildVersion();
const toFiles = adapter();

/** @param {string} html */
const hashesOf = (html) =>
  [...html.matchAll(/<script>([\s\S]*?)<\/script>/g)].map(
    ([, script = '']) =>
      /** @type {const} */ (`sha256-${createHash('sha256').update(script).digest('base64')}`),
  );

/** The service worker keeps no pictures for the README or for previews, no licences, and nothing that only other pages show. */
const notKept =
  /^(pictures\/|\w+\.html|licences\.txt|service-worker\.js|_app\/(version|on-demand))/;

/** Lists the files that the service worker keeps beside the page. SvelteKit's own list lacks those of the workers. */
function listFiles() {
  const paths = listFilesUnder('build').map((file) => file.slice('build/'.length));
  /** @type {string[]} The service worker keeps these when they are used: src/lib/runtime/version/vite-plugin.ts. */
  const onDemand = JSON.parse(readFileSync('build/_app/on-demand.json', 'utf8'));
  const files = paths.filter((path) => !notKept.test(path) && !onDemand.includes(path));
  writeFileSync('build/_app/files.json', JSON.stringify({ version, files }));
}

/**
 * SvelteKit begins the service worker with a global that it does not use here, and that names the version. The script
 * must stay the same from version to version: src/lib/runtime/version/offline-copy.ts.
 */
function removeVersionFromServiceWorker() {
  const file = 'build/service-worker.js';
  const script = readFileSync(file, 'utf8').replace(/^globalThis\.__sveltekit_\w+=\{.*?\};/, '');
  if (script.includes(version)) throw new Error('SvelteKit’s service worker has changed.');
  writeFileSync(file, script);
}

/** The router loads the page for errors at its start. Without that page it could not report a missing one. */
const errorPageFiles = () =>
  listFilesUnder('build/_app/immutable/nodes')
    .filter((file) => /\/1\.[\w-]+\.js$/.test(file))
    .map((file) => file.slice('build'.length));

/** By this element of src/app.html, a page knows that a Synod server has served it, also in the offline copy. */
const serverMark = '<meta name="synod-server" />';

/**
 * Writes the page twice: with the mark for signaling/hosting/site.ts, and without it for static hosts.
 * @param {string} html
 */
function writePages(html) {
  if (!html.includes(serverMark)) throw new Error('src/app.html lacks the server’s mark.');
  writeFileSync('build/served.html', html);
  writeFileSync(page, html.replace(serverMark, ''));
}

/**
 * One page that routes in the browser by the address's hash. SvelteKit's fallback page looks for its files at the
 * host's root. This adapter makes those addresses relative, so the page works under any path.
 */
const anyPath = {
  name: toFiles.name,
  /** @param {import('@sveltejs/kit').Builder} builder */
  async adapt(builder) {
    await toFiles.adapt(builder);
    const text = withBrowserCheck(readFileSync(page, 'utf8'));
    const started = await withRetryingStart(withBlockedScriptNote(text), errorPageFiles());
    const moved = started.replaceAll(/"\/(?=_app\/|favicon\.svg")/g, '"./');
    // The policy names the scripts of the page by their hashes.
    const hashes = hashesOf(text).map((hash, i) => [hash, hashesOf(moved)[i] ?? hash]);
    writePages(
      hashes.reduce((html, [before = '', after = '']) => html.replace(before, after), moved),
    );
    listFiles();
    removeVersionFromServiceWorker();
  },
};

/** @type {import('@sveltejs/kit/vite').Config} */
export default {
  compilerOptions: { runes: true },
  adapter: anyPath,
  router: { type: 'hash' },
  paths: { relative: true },
  // The page looks for upgrades itself: src/lib/ui/base/upgrade.
  version: { name: version, pollInterval: 0 },
  // The page chooses the moment: src/lib/runtime/version/offline-copy.ts.
  serviceWorker: { register: false },
  // The policy is in a meta element, so it works on any static host. Names and traces of strangers are drawn as text.
  // If one ever became markup, it could run no script, and could contact only signaling servers.
  csp: {
    mode: 'hash',
    directives: {
      'default-src': ['none'],
      'script-src': ['self', browserCheckHash, ...hashesOf(readFileSync('src/app.html', 'utf8'))],
      'worker-src': ['self'],
      // Svelte sets style attributes.
      'style-src': ['self', 'unsafe-inline'],
      'img-src': ['self', 'data:'],
      // The silent video that keeps a phone awake over plain http.
      'media-src': ['self'],
      'font-src': ['self'],
      'manifest-src': ['self'],
      // A page on a static host may use any signaling server. A page at localhost asks its server's loopback port.
      'connect-src': ['self', 'http:', 'https:', 'ws:', 'wss:'],
      'base-uri': ['none'],
      'form-action': ['none'],
    },
  },
};

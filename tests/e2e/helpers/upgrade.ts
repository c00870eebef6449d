/** Our own server, which a test can upgrade to another version of the page. */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Page } from '@playwright/test';
import { listFilesUnder } from '#cli/setup/files.mjs';
import { createSiteHandler } from '#signaling/hosting/site.ts';
import { createSignalingServer } from '#signaling/server.ts';
import { memberFilesPathOf } from '#runtime/version/member-files.ts';
import { freePort } from '../../setup/server-process.ts';
import { expect } from './expect.ts';

export const builtVersion = (): string =>
  (JSON.parse(readFileSync('build/_app/version.json', 'utf8')) as { version: string }).version;

export const nextVersion = '9.9.9+000000000000';

/** The digest and the extension of a file's name. */
const nameEnd = /[\w-]{8}\.(?:js|css)\b/g;

const scriptHashes = (html: string): string[] =>
  [...html.matchAll(/<script>([^]*?)<\/script>/g)].map(([, script = '']) =>
    createHash('sha256').update(script).digest('base64'),
  );

/** Writes what a build of changed sources would be: another version, and another name for every file of code. */
function writeNextBuild(folder: string): void {
  const files = listFilesUnder('build').filter((file) => !/\.(br|gz|png)$/.test(file));
  const ends = new Set(
    files
      .filter((file) => file.includes('/immutable/'))
      .join(' ')
      .match(nameEnd),
  );
  const version = builtVersion();
  const renamed = (text: string): string =>
    text
      .replaceAll(nameEnd, (end) => (ends.has(end) ? end.replace('.', '-next.') : end))
      .replaceAll(memberFilesPathOf(version), memberFilesPathOf(nextVersion))
      .replaceAll(version, nextVersion);
  for (const file of files) {
    const before = readFileSync(file, 'utf8');
    let text = renamed(before);
    // The page's policy names its scripts by their hashes.
    const hashes = file.endsWith('.html') ? scriptHashes(text) : [];
    for (const [i, hash] of hashes.entries())
      text = text.replace(scriptHashes(before)[i] ?? hash, hash);
    const path = join(folder, renamed(file));
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
  for (const icon of listFilesUnder('build').filter((file) => /^build\/[^/]+\.png$/.test(file))) {
    writeFileSync(join(folder, icon), readFileSync(icon));
  }
}

/** Resolves to a function that stops the server. */
async function serve(folder: string, port: number): Promise<() => Promise<void>> {
  const server = createServer();
  const signaling = createSignalingServer({ server });
  server.on('request', createSiteHandler({ folder }));
  await once(server.listen(port), 'listening');
  return async () => {
    server.close();
    await signaling.close();
    server.closeAllConnections();
  };
}

export interface UpgradableServer {
  /** Without a final slash. */
  readonly url: string;
  /** Restarts the server with the next version. No file of the old one is left. */
  upgrade(): Promise<void>;
  close(): Promise<void>;
}

export async function startUpgradableServer(): Promise<UpgradableServer> {
  const port = await freePort();
  const folder = mkdtempSync(join(tmpdir(), 'synod-next-'));
  writeNextBuild(folder);
  let stop = await serve('build', port);
  return {
    url: `http://localhost:${port}`,
    async upgrade() {
      await stop();
      stop = await serve(join(folder, 'build'), port);
    },
    async close() {
      await stop();
      rmSync(folder, { recursive: true });
    },
  };
}

/** Waits until the browser has the whole copy of `version`, and the service worker with it serves `page`. */
export async function expectCachedVersion(page: Page, version: string): Promise<void> {
  const serving = () =>
    page.evaluate(() =>
      decodeURIComponent(navigator.serviceWorker.controller?.scriptURL.split('?')[1] ?? ''),
    );
  await expect.poll(serving, { timeout: 60_000 }).toBe(`version=${version}`);
}

/**
 * Waits until the service worker of the next version serves `page`. If a tab fetches a file just when that worker is ready,
 * it waits until Chromium stops the old one. Chromium does not stop a worker that a test is attached to, so the test does.
 */
export async function expectNextServiceWorker(page: Page): Promise<void> {
  const devTools = await page.context().newCDPSession(page);
  let old: string | undefined;
  devTools.on('ServiceWorker.workerVersionUpdated', ({ versions }) => {
    old ??= versions.find(({ scriptURL }) => !isNextScript(scriptURL))?.versionId;
  });
  await devTools.send('ServiceWorker.enable');
  const activeScript = async () => {
    const { isWaiting, script } = await page.evaluate(async () => {
      const { waiting, active } = await navigator.serviceWorker.ready;
      return { isWaiting: waiting !== null, script: active.scriptURL };
    });
    if (isWaiting && old) await devTools.send('ServiceWorker.stopWorker', { versionId: old });
    return script;
  };
  await expect.poll(async () => isNextScript(await activeScript()), { timeout: 60_000 }).toBe(true);
  await expectCachedVersion(page, nextVersion);
}

const isNextScript = (url: string): boolean => decodeURIComponent(url).includes(nextVersion);

/** The versions of which the browser has a copy. */
export const cachedVersionsOf = (page: Page): Promise<string[]> =>
  page.evaluate(async () => (await caches.keys()).map((name) => name.replace(/.* /, '')));

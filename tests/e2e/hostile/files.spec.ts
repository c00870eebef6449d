/**
 * Sixteen hostile files, each by its link, in three engines: the limits of the sandbox depend on the engine. A server
 * of the test's own sees every request. `room/own-files.spec.ts` runs them in a seat's worker, beside its real key.
 */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Page } from '@playwright/test';
import { codeLink } from '#features/own-code/judge/code-link.ts';
import { sampleSource } from '#protocols/own/sample.ts';
import { createSiteHandler } from '#signaling/hosting/site.ts';
import { hostileFiles, leakPath, secretName } from '../../runtime/sandbox/hostile-files.ts';
import { callExpressionOf, type BrowserEnginePage, openFirefox } from '../../setup/firefox.ts';
import { nonEmpty, present } from '../../setup/present.ts';
import { missingPackages } from '../../setup/programs.mjs';
import { missingWebKitPackages, WebKitSession } from '../../setup/webkit.ts';
import { expect, test } from '../helpers/fixtures.ts';

declare global {
  interface Window {
    /** The judge's workers that this page has started. */
    judges?: number;
    /** Set in a page that is about to load again. */
    isLeft?: boolean;
  }
}

const secret = 'f00dfeed'.repeat(8);
const ownWord = 'myOwnWork';
const linkTo = (source: string) => present(codeLink({ source, stage: 1 }));

async function openChromium(url: string, page: Page): Promise<BrowserEnginePage> {
  await page.goto(url);
  return {
    evaluate: (run, ...args) => page.evaluate(callExpressionOf(run, args)),
    type: (text) => page.keyboard.type(text),
    bringToFront: () => page.bringToFront(),
    close: () => page.close(),
  };
}

const engines = [
  { name: 'Chromium', open: openChromium, lacks: '', tag: [] },
  { name: 'Firefox', open: openFirefox, lacks: missingPackages(['firefox']), tag: ['@tabs'] },
  {
    name: 'WebKit',
    open: (url: string) => WebKitSession.open(url),
    lacks: missingWebKitPackages,
    tag: ['@tabs'],
  },
];

async function serveSite() {
  const requests: string[] = [];
  const site = createSiteHandler({ folder: 'build' });
  const server = createServer((request, response) => {
    requests.push(request.url ?? '');
    site(request, response);
  });
  await once(server.listen(0), 'listening');
  const close = () => server.close().closeAllConnections();
  return { url: `http://localhost:${(server.address() as AddressInfo).port}/`, requests, close };
}

/** A page that loads again cannot answer for a moment. */
const textOf = (page: BrowserEnginePage, selector: string) =>
  page.evaluate((at) => document.querySelector(at)?.textContent ?? '', selector).catch(() => '');
const editorShows = (page: BrowserEnginePage, text: string) =>
  expect.poll(() => textOf(page, '.cm-content')).toContain(text);
const resultShows = (page: BrowserEnginePage, text: string) =>
  expect.poll(() => textOf(page, '[aria-label="Result"]')).toContain(text);

/** Loads the page anew at this address, as a link from elsewhere does. */
async function go(page: BrowserEnginePage, hash: string): Promise<void> {
  await page.evaluate((to) => {
    window.isLeft = true;
    history.replaceState(null, '', to);
    setTimeout(() => location.reload(), 100);
  }, hash);
  const isLeft = () => page.evaluate(() => window.isLeft === true).catch(() => true);
  await expect.poll(isLeft).toBe(false);
}

const press = (page: BrowserEnginePage, name: string) =>
  page.evaluate((label) => {
    const buttons = [...document.querySelectorAll('button')];
    (buttons.find((button) => button.textContent.trim() === label) as HTMLElement).click();
  }, name);

/** Leaves a text of the person's own, and a secret in each storage, also where a seat keeps its key. */
async function settleIn(page: BrowserEnginePage): Promise<void> {
  await editorShows(page, 'disk(');
  await page.evaluate(
    (name, value) => {
      localStorage.setItem(name, value);
      sessionStorage.setItem(name, value);
      document.querySelector<HTMLElement>('.cm-content')?.focus();
    },
    secretName,
    secret,
  );
  await page.evaluate(
    (secretKey) =>
      new Promise((resolve, reject) => {
        const opening = indexedDB.open('synod-seat-test');
        opening.onupgradeneeded = () =>
          opening.result.createObjectStore('identity').put({ secretKey }, 'seat');
        opening.onsuccess = () => resolve(true);
        opening.onerror = () => reject(opening.error);
      }),
    secret,
  );
  await page.type(`// ${ownWord} `);
  await editorShows(page, ownWord);
}

const countJudges = (page: BrowserEnginePage) =>
  page.evaluate(() => {
    window.judges = 0;
    window.Worker = new Proxy(Worker, {
      construct(Real, [url, options]: [URL, WorkerOptions]) {
        if (String(url).includes('judge')) window.judges = (window.judges ?? 0) + 1;
        return new Real(url, options);
      },
    });
  });

for (const { name, open, lacks, tag } of engines) {
  test(
    `sixteen hostile files by link leave ${name} answering, and the key unread`,
    { tag },
    async ({ page: chromium, atEnd }) => {
      test.skip(lacks !== '', `needs ${lacks}`);
      test.slow();
      const site = await serveSite();
      atEnd(site.close);
      const page: BrowserEnginePage = await open(`${site.url}#/code`, chromium);
      atEnd(() => page.close());
      await settleIn(page);

      // A link that nobody presses does not even fetch the sandbox.
      await go(page, linkTo('// First\nfor (;;);'));
      await editorShows(page, '// First');
      await go(page, '#/code');
      await editorShows(page, ownWord);
      expect(site.requests.filter((path) => /judge\.worker|\.wasm/.test(path))).toEqual([]);

      for (const file of nonEmpty(hostileFiles)) {
        await go(page, linkTo(file.source));
        await countJudges(page);
        await editorShows(page, `// Hostile: ${file.name}`);
        await resultShows(page, 'Not checked yet');
        expect(await page.evaluate(() => window.judges), file.name).toBe(0);
        await press(page, 'Check');
        await resultShows(page, file.expectedText);
        await resultShows(page, `Line ${file.line}:`);
        expect(await page.evaluate(() => window.judges), file.name).toBe(1);
        await editorShows(page, `// Hostile: ${file.name}`);
        expect(await textOf(page, 'body')).not.toContain(secret);
      }

      // This file works so hard at each start that the check would take minutes. The page answers meanwhile.
      await go(page, linkTo(`// Slow\n${sampleSource}\nfor (let i = 0; i < 2e6; i++);`));
      await editorShows(page, '// Slow');
      await press(page, 'Check');
      await resultShows(page, 'Checking stage 1');
      await press(page, 'Cancel');
      await resultShows(page, 'Cancelled');

      await go(page, linkTo(sampleSource));
      await editorShows(page, 'after Figure 2');
      await press(page, 'Check');
      // Only a check that ends without a failure says this.
      await resultShows(page, 'A stage counts as passed when your own code solves it.');

      await go(page, '#/code');
      await editorShows(page, ownWord);
      expect(site.requests).toContainEqual(expect.stringMatching(/\.wasm$/));
      expect(
        site.requests.filter((path) => path.includes(leakPath) || path.includes(secret)),
      ).toEqual([]);
    },
  );
}

test('the site serves the API for a student’s own editor', async ({ request }) => {
  const answer = await request.get('/synod.d.ts');
  expect(answer.headers()['content-type']).toContain('text/plain');
  expect(await answer.text()).toContain('declare function send(');
});

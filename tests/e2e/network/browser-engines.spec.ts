/**
 * Firefox and WebKit in a room of Chromium: other timers, other verifiers, the same bytes. Firefox has its
 * own WebRTC. WebKit has none here, so the server relays for it.
 */
import { type BrowserEnginePage, openFirefox } from '../../setup/firefox.ts';
import { missingPackages } from '../../setup/programs.mjs';
import { missingWebKitPackages, WebKitSession } from '../../setup/webkit.ts';
import { expect, test } from '../helpers/fixtures.ts';
import {
  tabAt,
  expectLinked,
  openLobby,
  startEpoch,
  waitCommitted,
  writeKey,
} from '../helpers/room.ts';

/** Includes the text for screen readers. A page that is loading may have no body yet. */
const shows = (page: BrowserEnginePage, text: string): Promise<void> =>
  expect
    .poll(() => page.evaluate(() => document.querySelector('body')?.textContent ?? ''))
    .toContain(text);

declare global {
  interface Window {
    /** Errors of this page. */
    heard?: string[];
  }
}

/** Gives a name, and notes the errors of the page from then on. */
async function join(page: BrowserEnginePage, name: string): Promise<void> {
  await shows(page, 'Your name');
  await page.evaluate(() => {
    const heard: string[] = (window.heard = []);
    addEventListener('error', ({ message }) => heard.push(message));
    addEventListener('unhandledrejection', ({ reason }) => heard.push(String(reason)));
    console.error = (...words) => void heard.push(words.join(' '));
    document.getElementById('guest')?.focus();
  });
  await page.type(`${name}\n`);
}

test(
  'Firefox, WebKit and two tabs of Chromium run PBFT, and each verifies what the others sign',
  { tag: '@tabs' },
  async ({ context, server, atEnd }) => {
    const lacks = missingPackages(['firefox']) || missingWebKitPackages;
    test.skip(lacks !== '', `needs ${lacks}`);
    const room = await openLobby(context, 2, { protocol: 'pbft', url: server.url });
    const ana = tabAt(room.tabs, 0);
    const link = `${server.url}/#/r/${room.code}`;
    const firefox = await openFirefox(link);
    atEnd(() => firefox.close());
    const webKit = await WebKitSession.open(link);
    atEnd(() => webKit.close());
    const others = Object.entries<BrowserEnginePage>({ Firefox: firefox, WebKit: webKit });
    for (const [name, page] of others) await join(page, name);
    for (const { page } of room.tabs) await expectLinked(page, 4);
    await startEpoch(room);
    for (const [name, page] of others) {
      await shows(page, '4 reachable, 3 needed');
      // This key leads to the field for a command.
      await page.type('c');
      await page.type(`put from = ${name}\n`);
      await waitCommitted(room.tabs, 'from', name);
    }

    // The quorum is three of four. One tab of Chromium is gone, so every decision needs all three engines.
    await tabAt(room.tabs, 1).page.close();
    await writeKey(ana.page, 'needs', 'all three');
    for (const [name, page] of others) {
      await shows(page, 'all three');
      expect(await page.evaluate(() => window.heard), name).toEqual([]);
    }
  },
);

/** Presses the first button whose text begins with `label`. A key counts as a person's press, so it may open tabs. */
async function pressButton(page: BrowserEnginePage, label: string): Promise<void> {
  const focus = (start: string): boolean => {
    const buttons = [...document.querySelectorAll('button')];
    const button = buttons.find(({ innerText }) => innerText.trim().startsWith(start));
    button?.focus();
    return button === document.activeElement;
  };
  await expect.poll(() => page.evaluate(focus, label), { message: label }).toBe(true);
  await page.type('\n');
}

/** Runs in the page. Presses the first button or choice that starts with `label`, in the open sheet if there is one. */
function clickOn(label: string): boolean {
  const root = document.querySelector('dialog[open]') ?? document;
  const found = [...root.querySelectorAll<HTMLElement>('button, label')].find(
    (one) => one.getClientRects().length > 0 && one.textContent.trim().startsWith(label),
  );
  found?.click();
  return found !== undefined;
}

/** Runs in the page. The lines of text in the preview of *Save the picture*. */
function linesOfPicture(): string[] {
  const url = document.querySelector<HTMLImageElement>('dialog[open] img')?.src ?? '';
  const markup = decodeURIComponent(url.slice(url.indexOf(',') + 1));
  const svg = new DOMParser().parseFromString(markup, 'image/svg+xml');
  return [...svg.querySelectorAll('text')].map(({ textContent }) => textContent);
}

test('in WebKit, a word that breaks at a hyphen stays on two lines of a saved picture', async ({
  server,
  atEnd,
}) => {
  test.skip(missingWebKitPackages !== '', `needs ${missingWebKitPackages}`);
  const page = await WebKitSession.open(`${server.url}/#/scenarios/pbft/view-change`);
  atEnd(() => page.close());
  for (const label of ['Menu', 'Save the picture', 'Messages'])
    await expect.poll(() => page.evaluate(clickOn, label), { message: label }).toBe(true);
  const lines = async () => (await page.evaluate(linesOfPicture)).join('\n');
  await expect.poll(lines).toContain('begins view');
  expect(await lines()).toContain('re-\nproposes');
});

const engines = {
  Firefox: { lacks: missingPackages(['firefox']), open: openFirefox },
  WebKit: { lacks: missingWebKitPackages, open: (url: string) => WebKitSession.open(url) },
};

for (const [name, { lacks, open }] of Object.entries(engines)) {
  test(
    `in ${name}, a demo commits and convicts a liar`,
    { tag: '@tabs' },
    async ({ server, atEnd }) => {
      test.skip(lacks !== '', `needs ${lacks}`);
      const page: BrowserEnginePage = await open(`${server.url}/`);
      atEnd(() => page.close());
      await pressButton(page, 'Run PBFT');
      await expect.poll(() => page.evaluate(() => document.title)).toMatch(/^Ana · /);
      await page.bringToFront();
      const keys = () => page.evaluate(() => globalThis.synod?.screen?.view?.store.total ?? 0);
      await expect.poll(keys).toBeGreaterThan(0);
      await pressButton(page, 'Lie…');
      await pressButton(page, 'Start lying');
      const titleAndHeadline = () =>
        `${document.title} ${document.querySelector('[data-headline]')?.textContent}`;
      await expect.poll(() => page.evaluate(titleAndHeadline)).toContain('Ana · convicted');
      // Her worker has loaded the lie on demand, and still hears the others.
      const committed = () =>
        page.evaluate(() => {
          const own = globalThis.synod?.screen?.view?.seats.find(({ mine }) => mine);
          return own?.summary?.commitIndex ?? 0;
        });
      const atConviction = await committed();
      // Both words commit. Then the room's writes rest for 20 s, so the third commit needs a wait of its own.
      await expect.poll(committed).toBeGreaterThan(atConviction + 1);
      await expect.poll(committed).toBeGreaterThan(atConviction + 2);
      expect(await page.evaluate(() => globalThis.synod?.screen?.view?.header.epoch)).toBe(1);
    },
  );

  test(`in ${name}, a worker loads through the service worker although its copy lacks it`, async ({
    server,
    atEnd,
  }) => {
    test.skip(lacks !== '', `needs ${lacks}`);
    const page: BrowserEnginePage = await open(`${server.url}/`);
    atEnd(() => page.close());
    const isControlled = () => page.evaluate(() => Boolean(navigator.serviceWorker?.controller));
    await expect.poll(isControlled).toBe(true);
    await page.evaluate(() => void (location.hash = '#/code'));
    await shows(page, 'No type errors');
  });
}

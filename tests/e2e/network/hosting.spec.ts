/**
 * The main path and the exports under the headers of real hosting. Over https a page has an opener policy and a service
 * worker. Other tests look closely at each screen and each file.
 */
import { readFile, writeFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import type { BrowserContext, Page } from '@playwright/test';
import { whoTakesOverLesson } from '#features/workshop/lessons/content/crashes/who-takes-over.ts';
import { findTheLiarLesson } from '#features/workshop/lessons/content/byzantine/find-the-liar.ts';
import { findAddresses } from '#signaling/hosting/lan-addresses.ts';
import { answerTextOf } from '../../features/workshop/lessons/lesson-text.ts';
import { lightLaunchOptions } from '../../setup/chromium.ts';
import { missingHostingPackages, startHosting, startHttpsServer } from '../../setup/hosting.ts';
import { present } from '../../setup/present.ts';
import { startTurnServer } from '../../setup/turn.ts';
import { makeAgenda } from '../helpers/agenda.ts';
import {
  checkOutcomeOf,
  pressInFileMenu,
  setEditorText,
  sourceWithoutHeartbeats,
} from '../helpers/code-page.ts';
import { runDemo, waitForFirstCommit } from '../helpers/demo.ts';
import { foreignPage, sharedIframe } from '../helpers/embedding.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { savedStatements } from '../helpers/forensics.ts';
import { followLink, loadFresh } from '../helpers/navigation.ts';
import {
  buttonNamed,
  openRoom,
  press,
  startRoom,
  tabAt,
  waitCommitted,
  writeKey,
} from '../helpers/room.ts';
import { replayInPage, saveRun } from '../helpers/saved-run.ts';
import { startStaticHost } from '../helpers/static-host.ts';
import { builtVersion, expectCachedVersion } from '../helpers/upgrade.ts';
import { nextButton, pressInSlideMenu } from '../helpers/slide-foot.ts';

// With `ignoreHTTPSErrors`, the browser would still refuse the service worker.
const args = [...lightLaunchOptions.args, '--ignore-certificate-errors'];
test.use({ launchOptions: { ...lightLaunchOptions, args }, serviceWorkers: 'allow' });

const tap = (page: Page, name: string) => press(buttonNamed(page, name));

/** The text of the file that `save` downloads. */
async function savedText(page: Page, save: () => Promise<void>): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), save()]);
  return readFile(await download.path(), 'utf8');
}

const savedBy = (page: Page, button: string) => savedText(page, () => tap(page, button));

/** Closes all other tabs, and leaves the room. */
async function keepOnly(page: Page): Promise<void> {
  for (const other of page.context().pages()) if (other !== page) await other.close();
  await page.goto('about:blank');
}

async function runDemoAndSaveIt(page: Page): Promise<void> {
  for (const tab of await runDemo(page, 'pbft')) await waitForFirstCommit(tab);
  expect(await savedStatements(page)).not.toEqual([]);
  const run = await saveRun(page);
  await keepOnly(page);
  await replayInPage(page, run);
}

/** A room commits, and plays the first step of a lesson. Resolves to the workshop's file. */
async function playLessonAndSaveIt(context: BrowserContext): Promise<string> {
  const { tabs } = await openRoom(context, 2);
  const ana = tabAt(tabs, 0).page;
  const ben = tabAt(tabs, 1).page;
  await writeKey(ben, 'over', 'https');
  await waitCommitted(tabs, 'over', 'https');

  const answer = answerTextOf(whoTakesOverLesson, 0, 'right');
  await tap(ana, 'Lessons');
  await ana.getByLabel('Save answers by name').check();
  await press(ana.getByRole('button', { name: whoTakesOverLesson.title }));
  await tap(ben, answer);
  await expect(ben.getByText('Your answer is counted')).toBeVisible();
  const next = nextButton(ana, /^(Start the countdown|Close the vote|Go on|Let a bot do it)$/);
  const goOn = async (): Promise<boolean> => {
    await next.evaluateAll((buttons: HTMLElement[]) => buttons[0]?.click());
    return nextButton(ana, 'Next step').isVisible();
  };
  await ana.bringToFront();
  await expect.poll(goOn, { intervals: [500] }).toBe(true);

  await pressInSlideMenu(ana, 'Results');
  expect(await savedBy(ana, 'Save by question (CSV)')).toContain(answer);
  expect(await savedBy(ana, 'Save by person (CSV)')).toContain('"Ben"');
  return savedBy(ana, 'Save the workshop');
}

/** Opens the workshop's file from the disk. Resolves to the tab that plays its first moment. */
async function watchMoment(page: Page, html: string): Promise<Page> {
  const path = test.info().outputPath('workshop.html');
  await writeFile(path, html);
  await keepOnly(page);
  await page.goto(pathToFileURL(path).href);
  const opened = page.context().waitForEvent('page');
  await press(page.getByRole('link', { name: 'Watch this moment' }).first());
  const moment = await opened;
  await expect(moment.getByText('A saved run', { exact: true })).toBeVisible();
  return moment;
}

/** Only a moment keeps its opener, whether a link or the opener leads the tab to another page. */
async function expectOtherPagesIsolated(moment: Page, baseURL: string): Promise<void> {
  const expectIsolated = async (): Promise<void> => {
    await expect(moment).toHaveURL(`${baseURL}/#/rooms`);
    await expect(buttonNamed(moment, 'Start a room')).toBeVisible();
    expect(await moment.evaluate(() => window.opener === null)).toBe(true);
  };
  expect(await moment.evaluate(() => window.opener === null)).toBe(false);
  await followLink(moment, '#/rooms');
  await expectIsolated();
  await loadFresh(moment, `${baseURL}/?moment#/rooms`);
  await expectIsolated();
}

async function saveAgendaAndCode(page: Page): Promise<void> {
  await makeAgenda(page, 'Week 3', [{ lesson: findTheLiarLesson.title }]);
  expect(await savedBy(page, 'Save as a file')).toContain(findTheLiarLesson.id);
  await tap(page, 'Handout');
  await press(page.getByRole('radio', { name: 'For the lecturer' }));
  await expect(page.getByRole('main')).toContainText(present(findTheLiarLesson.notes.caveat));

  await loadFresh(page, '/#/code');
  await setEditorText(page, sourceWithoutHeartbeats);
  await tap(page, 'Check');
  await expect(checkOutcomeOf(page)).toContainText('Stage 1 fails');
  const file = await savedText(page, () => pressInFileMenu(page, 'Download the file'));
  expect(file).toBe(sourceWithoutHeartbeats);
}

async function shareScenario(page: Page): Promise<void> {
  await keepOnly(page);
  const html = await sharedIframe(page, '/#/scenarios/raft/lost-write');
  expect(JSON.parse(await savedBy(page, 'Save as a script'))).toMatchObject({ protocol: 'raft' });
  const frame = present((await foreignPage(page, html))[0]);
  const opened = page.context().waitForEvent('page');
  await frame.getByRole('link', { name: 'Open in Synod' }).click();
  const tab = await opened;
  await expect(tab.getByRole('radio', { name: 'Healed' })).toBeVisible();
  await loadFresh(tab, frame.url());
  await expect(tab.getByRole('radio', { name: 'Healed' })).toBeVisible();
}

/** Resolves to the workshop's file. */
async function walkMainPath(page: Page, baseURL: string): Promise<string> {
  const answer = await page.goto('/');
  expect(answer?.headers()['cross-origin-opener-policy']).toBe('same-origin');
  await expectCachedVersion(page, builtVersion());
  await runDemoAndSaveIt(page);
  const workshop = await playLessonAndSaveIt(page.context());
  await expectOtherPagesIsolated(await watchMoment(page, workshop), baseURL);
  await keepOnly(page);
  await saveAgendaAndCode(page);
  await shareScenario(page);
  return workshop;
}

const withCertificate = test.extend<{ site: Awaited<ReturnType<typeof startHttpsServer>> }>({
  site: async ({ atEnd }, use) => {
    const site = await startHttpsServer();
    atEnd(site.stop);
    await use(site);
  },
  baseURL: ({ site }, use) => use(site.url),
});

withCertificate(
  'with --cert, the main path and the exports work; a moment also plays on a static host, and from the copy',
  { tag: '@tabs' },
  async ({ page, site, atEnd, consoleErrors }) => {
    const workshop = await walkMainPath(page, site.url);

    consoleErrors.expect(/\/addresses|net::ERR_CONNECTION_REFUSED/);
    const host = await startStaticHost('/synod/');
    atEnd(host.close);
    await watchMoment(page, workshop.replaceAll(site.url, host.url));
    await site.stop();
    await watchMoment(page, workshop);
  },
);

withCertificate(
  'with --cert, a page at localhost invites by the LAN address, even if it may not use http',
  async ({ page, site }) => {
    const [lan] = await findAddresses();
    test.skip(lan === undefined, 'needs a network');
    // As WebKit does.
    await page.route('http://127.0.0.1:*/addresses', (route) => route.abort());
    await startRoom(page, 'Ana', site.url);
    expect(new URL(await page.getByLabel('Invite link').inputValue()).hostname).toContain(
      lan.address,
    );
  },
);

const behindProxy = test.extend({
  baseURL: async ({ atEnd }, use) => {
    test.skip(missingHostingPackages !== '', `needs ${missingHostingPackages}`);
    const turn = await startTurnServer('127.0.0.1');
    atEnd(() => turn.stop());
    const hosting = await startHosting(turn.settings);
    atEnd(() => hosting.stop());
    await use(hosting.url);
  },
});

behindProxy(
  'behind nginx, the main path and the exports work, and the preflight finds the TURN server',
  { tag: '@tabs' },
  async ({ page, baseURL }) => {
    await walkMainPath(page, present(baseURL));
    await loadFresh(page, '/#/preflight');
    await expect(page.getByText('Only people in a room may use it')).toBeVisible();
  },
);

/**
 * The demos, which need the pop-ups of a real browser, and a room that begins with the protocol of a link. Who gets which
 * seat and which right is in room-simulation/stories/demo.test.ts.
 */
import { chromium, type Page } from '@playwright/test';
import { isLeading } from '#runtime/cluster/seat-view.ts';
import { chromiumLaunchOptions } from '../../setup/chromium.ts';
import { present } from '../../setup/present.ts';
import { controlButton, pressInRoomMenu } from '../helpers/controls.ts';
import {
  demoButtons,
  followSuggestion,
  nameOfTab,
  replicaOnRing,
  runDemo,
  suggestionLine,
  tellFirstLie,
  waitForConviction,
  waitForFirstCommit,
} from '../helpers/demo.ts';
import { reactionsOn, sendButtonOn, wordFieldOn } from '../helpers/desk.ts';
import { closeDetails } from '../helpers/details.ts';
import { expect, test as base } from '../helpers/fixtures.ts';
import {
  tabAt,
  buttonNamed,
  enterName,
  press,
  waitCommitted,
  writeKey,
  setKeepWriting,
} from '../helpers/room.ts';
import { readRoomView } from '../helpers/screen.ts';
import { watchWakeVideos } from '../helpers/wake-video.ts';
import { chaptersOn, closeTimeline } from '../helpers/timeline.ts';

const test = base.extend<{ /** The first page, in a browser that blocks pop-ups. */ strict: Page }>(
  {
    strict: async ({ baseURL, consoleErrors }, use) => {
      // Only the whole browser has the blocker, and Playwright turns it off.
      const ignoreDefaultArgs = ['--disable-popup-blocking'];
      const browser = await chromium.launch({ ...chromiumLaunchOptions, ignoreDefaultArgs });
      const context = await browser.newContext({ reducedMotion: 'reduce' });
      consoleErrors.watch(context);
      const page = await context.newPage();
      await page.goto(`${baseURL}/`);
      await use(page);
      await browser.close();
    },
  },
);

const seatsOn = async (page: Page) => (await readRoomView(page, 'seats')).map(({ name }) => name);
const iconOf = (page: Page) => page.locator('link[rel=icon]');

async function expectAllCommit(tabs: readonly Page[]): Promise<void> {
  for (const tab of tabs) {
    await waitForFirstCommit(tab);
    await expect(buttonNamed(tab, 'Partition')).toBeVisible();
  }
}

/** The bots of `first` restart in `other`, in the same cluster. */
async function expectSurvival(first: Page, other: Page): Promise<void> {
  await first.close();
  await writeKey(other, 'without', 'Ana');
  await waitCommitted([{ name: 'Ben', page: other }], 'without', 'Ana');
  expect((await readRoomView(other, 'header')).epoch).toBe(1);
}

async function openBotInTab(page: Page, name: string): Promise<void> {
  await press(replicaOnRing(page, name));
  await page.getByRole('dialog', { name }).getByRole('button', { name: 'Open in a tab' }).click();
}

/** From the suggestion after PBFT's conviction to a conviction by hand: at most eight presses, and one typed word. */
async function lieByHand(page: Page): Promise<void> {
  // If the desk stopped one of the room's own writes first, the line would not ask for a write.
  await setKeepWriting(page, false);
  const clicks = await page.evaluateHandle(() => {
    const counter = { count: 0 };
    addEventListener('click', () => counter.count++, { capture: true });
    return counter;
  });
  await followSuggestion(page, 'Lie by hand');
  await followSuggestion(page, 'Open its messages');
  await followSuggestion(page, /^Write/);
  await press(wordFieldOn(page));
  await page.keyboard.type('sushi');
  await expect(sendButtonOn(page)).toBeInViewport({ ratio: 1 });
  await press(sendButtonOn(page));
  await expect(reactionsOn(page)).toContainText(/Accepted\s+sushi/);
  await expect(reactionsOn(page)).toContainText('you were convicted');
  expect(await clicks.evaluate(({ count }) => count)).toBeLessThanOrEqual(8);
  await followSuggestion(page, 'Go on');
  await press(buttonNamed(page, 'Close the messages'));
}

/** The suggestions lead from Raft's first commit, through its fork, to two convictions under PBFT. */
async function followSuggestions(page: Page): Promise<void> {
  await followSuggestion(page, /^Write/);
  // The line has no button while the write plays, and must keep the focus.
  await expect(buttonNamed(page, 'Crash the leader')).toBeVisible();
  await expect(suggestionLine(page).and(page.locator(':focus-within'))).toBeVisible();
  await followSuggestion(page, 'Crash the leader');
  await followSuggestion(page, /^Restart/);
  await followSuggestion(page, 'See the timeline');
  await expect(chaptersOn(page)).toContainText(/Outage.*has crashed/s);
  await closeTimeline(page);
  await followSuggestion(page, 'Partition it');
  await followSuggestion(page, 'Heal it');
  await followSuggestion(page, 'Make it lie…');
  await press(buttonNamed(page, 'Start lying'));
  await expect(page.locator('[data-headline]')).toContainText(/The (copies|logs) differ/);
  await followSuggestion(page, 'Try it under PBFT');
  await expect(page.locator('[data-headline]')).toContainText('convicted');
  await lieByHand(page);
  await expect(suggestionLine(page).getByRole('button', { name: 'Add a phone' })).toBeVisible();
}

test(
  'one press runs Raft in three tabs, each with a title and an icon, and only the first with a video',
  { tag: '@tabs' },
  async ({ page }) => {
    const videoEventsOf = await watchWakeVideos(page.context());
    await page.goto('/');
    const tabs = await runDemo(page, 'raft');
    await expectAllCommit(tabs);
    const titles = async () => (await Promise.all(tabs.map((tab) => tab.title()))).join();
    await expect.poll(titles).toMatch(/\w+ · leader/);
    expect((await Promise.all(tabs.map(nameOfTab))).toSorted()).toEqual(['Ana', 'Ben', 'Eva']);

    const other = tabAt(tabs, 1);
    const name = await nameOfTab(other);
    await other.reload();
    expect(await nameOfTab(other)).toBe(name);
    await press(buttonNamed(other, 'Crash'));
    await expect(other).toHaveTitle(`${name} · crashed · Synod`);
    await expect(iconOf(other)).toHaveAttribute('href', /^data:image\/svg/);
    await expect.poll(() => videoEventsOf(page)).toContain('seeked');
    expect(tabs.slice(1).flatMap(videoEventsOf)).toEqual([]);

    await page.goBack();
    await expect(buttonNamed(page, demoButtons.raft.label)).toBeVisible();
    await expect(iconOf(page)).toHaveAttribute('href', /favicon\.svg$/);
    await page.goForward();
    expect(await nameOfTab(page)).toBe('Ana');
    expect(page.context().pages()).toHaveLength(3);
  },
);

test(
  'with the pop-up blocker, Raft runs with a bot, which outlives the first tab, and whose seat opens in a tab; then the first tab returns',
  { tag: '@tabs' },
  async ({ strict }) => {
    const tabs = await runDemo(strict, 'raft', 2);
    await expectAllCommit(tabs);
    const ben = tabAt(tabs, 1);
    await expectSurvival(strict, ben);

    // The line of suggestions must not hide this note.
    const closed = ben.getByRole('status', { name: 'Closed tabs' });
    await expect(closed).toContainText(/Ana.? has left/);
    await ben.setViewportSize({ width: 683, height: 300 });
    // The log is still open, and in a small window it covers the stage.
    await closeDetails(ben);
    await expect(closed.getByRole('button')).toBeInViewport({ ratio: 0.5 });
    await ben.setViewportSize({ width: 1280, height: 720 });
    const opening = ben.context().waitForEvent('page');
    await openBotInTab(ben, 'Bot 1');
    await waitForFirstCommit(await opening);
    await expect.poll(() => seatsOn(ben)).toEqual(['Ana', 'Ben', 'Eva']);

    const reopening = ben.context().waitForEvent('page');
    await closed.getByRole('button', { name: 'Reopen a tab' }).click();
    const ana = await reopening;
    await press(buttonNamed(ana, 'Come back as Ana'));
    // Her disk has the cluster from before Eva came.
    await expect.poll(() => seatsOn(ana)).toEqual(['Ana', 'Ben', 'Eva']);
    await writeKey(ana, 'with', 'Ana');
    await expect(closed).toBeHidden();
  },
);

test(
  'one press runs PBFT in four tabs, and two more convict the last tab, and that tab then lies by hand as the primary',
  { tag: '@tabs' },
  async ({ page }) => {
    await page.goto('/');
    const tabs = await runDemo(page, 'pbft');
    await expectAllCommit(tabs);
    const liar = tabAt(tabs, 3);
    const name = await nameOfTab(liar);
    await tellFirstLie(liar);
    await waitForConviction(tabs, name);
    await expect(liar).toHaveTitle(new RegExp(`${name} · convicted`));
    await lieByHand(liar);
  },
);

/** Presses the leader on the ring, which gives it the dock. Resolves to its name. */
async function pressLeader(page: Page): Promise<string> {
  const leader = async () => (await readRoomView(page, 'seats')).find(isLeading)?.name;
  let name: string | undefined;
  await expect.poll(async () => (name = await leader())).toBeDefined();
  await press(replicaOnRing(page, present(name)));
  return present(name);
}

for (const protocol of ['raft', 'hotstuff'] as const) {
  test(
    `with the pop-up blocker, one tab crashes the leader of ${protocol}, restarts it, and makes the leader lie`,
    { tag: '@tabs' },
    async ({ strict }) => {
      const tabs = await runDemo(strict, protocol, 2);
      await expectAllCommit(tabs);
      const landing = tabAt(tabs, 1);
      const crashed = replicaOnRing(landing, await pressLeader(landing));
      await press(controlButton(landing, 'Crash'));
      await expect(crashed).toHaveAccessibleName(/crashed/);
      await press(controlButton(landing, 'Restart'));
      await expect(crashed).not.toHaveAccessibleName(/crashed/);

      const liar = await pressLeader(landing);
      await tellFirstLie(landing);
      if (protocol === 'raft')
        await expect(buttonNamed(landing, 'Try it under PBFT')).toBeVisible();
      else await waitForConviction(tabs, liar);
      await press(controlButton(landing, 'Stop lying'));
      await expect(controlButton(landing, 'Lie…')).toBeVisible();
      if (protocol !== 'raft') await expectSurvival(strict, landing);
    },
  );
}

test(
  'with the pop-up blocker, the suggestions lead through a fork and a conviction to a phone with a replica; a second phone needs one press',
  { tag: '@tabs' },
  async ({ strict, browser, baseURL, consoleErrors, atEnd }) => {
    const landing = tabAt(await runDemo(strict, 'raft', 2), 1);
    await followSuggestions(landing);
    await writeKey(landing, 'before', 'phone');
    await followSuggestion(landing, 'Add a phone');
    const sheet = landing.getByRole('dialog', { name: 'Add your phone' });
    const { hash } = new URL(await sheet.getByLabel('Invite link').inputValue());

    async function scan(name: string): Promise<Page> {
      const viewport = { width: 360, height: 640 };
      const context = await browser.newContext({ viewport, reducedMotion: 'reduce' });
      atEnd(() => context.close());
      consoleErrors.watch(context);
      const phone = await context.newPage();
      await phone.goto(`${baseURL}/${hash}`);
      await enterName(phone, name);
      return phone;
    }

    const zoe = await scan('Zoe');
    await expect(buttonNamed(zoe, 'Lie…')).toBeVisible();
    await expect(sheet).toBeHidden();
    await expect(suggestionLine(landing)).toBeHidden();
    await waitCommitted([{ name: 'Zoe', page: zoe }], 'before', 'phone');

    const yan = await scan('Yan');
    await expect(yan.getByText(/can give you a new one/)).toBeVisible();
    await press(landing.getByRole('button', { name: /^Give .?Yan.? a seat/ }));
    await expect(buttonNamed(yan, 'Lie…')).toBeVisible();

    await pressInRoomMenu(zoe, 'Leave the room');
    await expect(replicaOnRing(landing, 'Zoe')).toBeHidden();
    await writeKey(yan, 'after', 'Zoe');
  },
);

test('a demo’s menu has the tools for workshops, and the suggestions once they are closed', async ({
  page,
}) => {
  await page.goto('/');
  // As a browser that blocks every tab.
  await page.evaluate(() => (window.open = () => null));
  await runDemo(page, 'raft', 1);
  await press(buttonNamed(page, 'Close the suggestions'));
  await expect(suggestionLine(page)).toBeHidden();
  await pressInRoomMenu(page, 'Show suggestions');
  await expect(suggestionLine(page)).toBeVisible();

  await expect(buttonNamed(page, 'Lessons')).toBeHidden();
  await pressInRoomMenu(page, 'Freeze');
  await press(buttonNamed(page, 'Unfreeze'));
  await expect(buttonNamed(page, 'Freeze')).toBeHidden();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 360, height: 640 }, isMobile: true, hasTouch: true });

  test('a demo opens no tab, and its suggestions lead to a conviction', async ({ page }) => {
    await page.goto('/#/rooms');
    await press(buttonNamed(page, 'Run Raft with 2 bots'));
    await waitForFirstCommit(page);
    expect(await seatsOn(page)).toEqual(['Ana', 'Bot 1', 'Bot 2']);
    await expect(buttonNamed(page, 'Open in a tab')).toBeHidden();
    await followSuggestions(page);
  });
});

test('a link from the page of a protocol starts a room with that protocol', async ({ page }) => {
  await page.goto('/#/rooms?protocol=pbft');
  await page.getByLabel('Your name').fill('Ana');
  await press(buttonNamed(page, 'Start a room'));
  await expect(page.getByRole('radio', { name: /^PBFT/ })).toBeChecked();
  // The browser's Back leaves the room: no replica runs behind another page.
  await page.goBack();
  await expect(buttonNamed(page, 'Come back as Ana')).toBeVisible();
});

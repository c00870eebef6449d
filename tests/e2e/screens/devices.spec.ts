/** The page on a projector, by keyboard and on a phone. */
import type { Locator, Page } from '@playwright/test';
import { startWithBots } from '../helpers/bots.ts';
import { myReplicaPanel, openMenuItem } from '../helpers/controls.ts';
import { replicaOnRing } from '../helpers/demo.ts';
import { closeDetails, openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { pressByKeyboard } from '../helpers/keyboard.ts';
import {
  beScreen,
  tabAt,
  enterName,
  expectCommandDone,
  expectEpoch,
  expectLinked,
  fillUpWithBots,
  joinRoom,
  buttonNamed,
  openLobby,
  press,
  startEpoch,
  startRoom,
  storedValueCell,
  waitCommitted,
  waitForLeader,
  welcomeOn,
  writeKey,
} from '../helpers/room.ts';
import { drawIntervalMs, leaderNode } from '../helpers/screen.ts';
import { expectReadableWall, typeAddressOf } from '../helpers/wall.ts';
import { pressInSlideMenu } from '../helpers/slide-foot.ts';

test(
  'a facilitator without a seat shows the room, and no controls',
  { tag: '@layout' },
  async ({ context }) => {
    const lobby = await openLobby(context, 3);
    const wall = tabAt(lobby.tabs, 0);
    const voter = tabAt(lobby.tabs, 1);
    await beScreen(wall.page);
    const dan = { name: 'Dan', page: await context.newPage() };
    await typeAddressOf(wall.page, dan.page);
    await enterName(dan.page, dan.name);
    await expect(welcomeOn(dan.page)).toHaveText('Dan, you are in.');
    await expect(dan.page.locator('main').locator('a, button, input, [role=img]')).toHaveCount(0);
    const room = { ...lobby, tabs: [...lobby.tabs, dan] };
    for (const { page } of room.tabs) await expectLinked(page, 4);
    await expect(wall.page.getByRole('heading', { name: '3 people have come' })).toBeVisible();
    await expect(wall.page.locator('input, table')).toHaveCount(0);
    await expectReadableWall(wall.page);
    await pressInSlideMenu(wall.page, 'Settings');
    await expect(wall.page.getByText('Without a seat: Ana.')).toBeVisible();
    await press(wall.page.getByRole('button', { name: /^Start (?!without)/ }));
    await waitForLeader(room.tabs);
    await expect(wall.page.getByRole('button', { name: /^Invite/ })).toContainText(room.code);
    await expect(wall.page.getByText('3 replicas, 3 reachable, 2 needed')).toBeVisible();
    for (const name of ['Crash', 'Send', 'Details', 'Copy']) {
      await expect(wall.page.getByRole('button', { name, exact: true })).toHaveCount(0);
    }
    await expect(wall.page.getByRole('textbox')).toHaveCount(0);
    await writeKey(voter.page, 'seen', 'on the wall');
    await expect(wall.page.locator('[data-headline]')).toContainText(/leads/);
    // A room may have more such screens, and phones in landscape can be one.
    for (const page of [await context.newPage(), await context.newPage()]) {
      await page.setViewportSize({ width: 740, height: 360 });
      await page.goto(`/#/watch/${room.code}`);
      await expect(page.getByText('3 replicas, 3 reachable, 2 needed')).toBeVisible();
      await expectWholeRing(page, 3);
    }
    await pressInSlideMenu(wall.page, 'Controls');
    await press(buttonNamed(wall.page, 'Freeze'));
    const frozen = voter.page.getByText('Frozen', { exact: true });
    await expect(frozen.first()).toBeVisible();
  },
);

test('the keyboard is enough to start a room and write a value', async ({ page }) => {
  const controls = page.locator('a, button:enabled');
  const reach = (text: string): Promise<void> =>
    pressByKeyboard(controls.filter({ hasText: text, visible: true }).first(), 80);
  await page.goto('/');
  await reach('Start a room');
  await expect(page.getByLabel('Your name')).toBeFocused();
  await page.keyboard.type('Ana');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: 'Ana is here.' })).toBeVisible();
  await reach('Start Raft');
  await expectEpoch(page, 1);
  await expect.poll(() => leaderNode(page)).not.toBeNull();
  await page.keyboard.press('c');
  await expect(page.getByRole('textbox', { name: /^Command/ })).toBeFocused();
  await page.keyboard.type('put by = keyboard');
  await page.keyboard.press('Enter');
  await expectCommandDone(page, 'put by = keyboard');
  await reach('Details');
  await expect(storedValueCell(page, 'by')).toHaveText('keyboard');
  await page.keyboard.press('Escape');
  await reach('Crash');
  await expect(buttonNamed(page, 'Restart')).toBeEnabled();
  // The opposite has taken the place of the button, and kept the focus.
  await page.keyboard.press('Enter');
  await expect(buttonNamed(page, 'Crash')).toBeFocused();
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
});

test('the keyboard is enough for faults, lies, a partition and the past', async ({ page }) => {
  /** Reaches the button `name` and presses it. Then the button `next` has the focus. */
  const reach = async (name: string, next?: string): Promise<void> => {
    await pressByKeyboard(buttonNamed(page, name), 60);
    if (next) await expect(buttonNamed(page, next)).toBeFocused();
  };
  await startWithBots(page, 4, { protocol: 'pbft', keepWriting: true });
  await reach('More faults');
  await reach('My links');
  await page.keyboard.press('Escape');
  await expect(buttonNamed(page, 'More faults')).toBeFocused();
  await reach('Lie…');
  await reach('Start lying', 'Stop lying');
  await reach('See the proof');
  await expect(page.getByRole('tab', { name: /^Lies/ })).toBeFocused();
  await page.keyboard.press('Escape');

  await reach('Partition', 'Heal');
  // The primary may be alone on its side, and moving it would heal.
  await pressByKeyboard(replicaOnRing(page, 'Bot 3'), 60);
  await reach('Move across');
  await expect(replicaOnRing(page, 'Bot 3')).toBeFocused();
  await reach('Heal', 'Partition');
  await reach('Look back', 'Back to live');
  await reach('Back to live', 'Look back');
  await reach('Room');
  await reach('Legend');
  await page.keyboard.press('Escape');
  await expect(buttonNamed(page, 'Room')).toBeFocused();
  await pressByKeyboard(replicaOnRing(page, 'Bot 1'), 60);
  await expect(myReplicaPanel(page)).toContainText('Bot 1’s replica');
  await reach('Back to my replica');
  await expect(myReplicaPanel(page)).toContainText('My replica');
});

/** How many pixels the page is wider than the screen. */
const overhang = (page: Page): Promise<number> =>
  page.evaluate(() => document.documentElement.scrollWidth - innerWidth);

/** Fields with text so small that an iPhone zooms in. */
const smallFields = (page: Page): Promise<string[]> =>
  page.evaluate(() =>
    [...document.querySelectorAll('input:not([type]), input[type="text"], select, textarea')]
      .filter((field) => parseFloat(getComputedStyle(field).fontSize) < 16)
      .map((field) => field.outerHTML),
  );

test(
  'nothing scrolls sideways or zooms in on a phone',
  { tag: '@layout' },
  async ({ context, browser, consoleErrors }) => {
    const phones = await browser.newContext({
      viewport: { width: 390, height: 844 },
      hasTouch: true,
      isMobile: true,
      reducedMotion: 'reduce',
    });
    consoleErrors.watch(phones);
    const phone = await phones.newPage();
    await phone.goto('/#/rooms');
    await expect(phone.getByRole('button', { name: 'Start a room' })).toBeVisible();
    expect(await overhang(phone)).toBe(0);
    expect(await smallFields(phone)).toEqual([]);
    const host = await context.newPage();
    const code = await startRoom(host, 'Ana the Facilitator Name');
    const room = { code, url: '', tabs: [] };
    await joinRoom(phone, room, 'Ben');
    for (const page of [host, phone]) await expectLinked(page, 2);
    expect(await overhang(phone)).toBe(0);
    const tabs = [
      { name: 'Ana the Facilitator Name', page: host },
      { name: 'Ben', page: phone },
    ];
    await fillUpWithBots(host, 2);
    await startEpoch({ tabs });
    await waitForLeader(tabs);
    for (const tab of ['Log', 'Events', 'Steps', 'Replica', 'Lies', 'Measured'] as const) {
      const panel = await openDetails(phone, tab);
      expect(await panel.evaluate((one) => one.scrollWidth - one.clientWidth), tab).toBe(0);
      expect(await overhang(phone), tab).toBe(0);
      expect(await smallFields(phone), tab).toEqual([]);
    }
    await closeDetails(phone);
    await writeKey(phone, 'from', 'a phone');
    await waitCommitted(tabs, 'from', 'a phone');
    await phones.close();
  },
);

const box = async (of: Locator) => (await of.boundingBox()) ?? { x: 0, y: 0, width: 0, height: 0 };

/** The ring's `seats` replicas are in sight, and neither they nor their labels overlap. */
async function expectWholeRing(page: Page, seats: number): Promise<void> {
  // The ring is laid out a frame after its size has changed.
  await expect(() => expectWholeRingNow(page, seats)).toPass();
}

async function expectWholeRingNow(page: Page, seats: number): Promise<void> {
  const ring = page.getByRole('region', { name: 'Cluster' });
  const { width, height } = page.viewportSize() ?? { width: 0, height: 0 };
  const nodes = await Promise.all((await ring.locator('.node').all()).map(box));
  const labels = await Promise.all((await ring.locator('.label').all()).map(box));
  const all = [...nodes, ...labels];
  expect(nodes).toHaveLength(seats);
  for (const [i, a] of all.entries()) {
    expect(a.x >= 0 && a.y >= 0 && a.y + a.height <= height, `${width}: ${i} is seen`).toBe(true);
    for (const b of all.slice(i + 1)) {
      const apart =
        Math.max(a.x - b.x - b.width, b.x - a.x - a.width) >= 0 ||
        Math.max(a.y - b.y - b.height, b.y - a.y - a.height) >= 0;
      expect(apart, `${width}: ${JSON.stringify([a, b])} are apart`).toBe(true);
    }
  }
}

test('a phone in landscape shows the whole ring, with the controls below it', async ({ page }) => {
  await page.goto('/#/alone/raft');
  const ring = page.getByRole('region', { name: 'Cluster' });
  await expect(ring.getByRole('button', { name: /, leader/ })).toBeVisible();
  // An open sheet stays open when the screen shrinks, and covers everything else.
  await press(await openMenuItem(page, 'Menu', 'Change the cluster…'));
  await page.setViewportSize({ width: 740, height: 360 });
  await press(page.getByRole('dialog').getByRole('button', { name: 'Close' }));
  for (const [width, height] of [
    [568, 320],
    [667, 375],
    [740, 360],
    [932, 430],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expectWholeRing(page, 5);
    const { y, height: high } = await box(ring);
    expect((await box(myReplicaPanel(page))).y).toBeGreaterThanOrEqual(y + high);
    await expect(myReplicaPanel(page)).toBeInViewport({ ratio: 1 });
    expect(await overhang(page)).toBe(0);
  }
});

/** The progress of each timer's arc. */
const arcs = (page: Page): Promise<number[]> =>
  page.locator('.timer').evaluateAll((all) => {
    return all.map((arc) => Number((arc as SVGElement).style.strokeDashoffset));
  });

test('a room with all its animations causes no errors, and draws no frames for the arcs of timers, which move in steps', async ({
  browser,
  consoleErrors,
}) => {
  const context = await browser.newContext({ reducedMotion: 'no-preference' });
  consoleErrors.watch(context);
  const page = await context.newPage();
  await startRoom(page, 'Ana');
  await fillUpWithBots(page, 2);
  await startEpoch({ tabs: [{ name: 'Ana', page }] });
  await writeKey(page, 'motion', 'on');
  // Of two, the one that is left cannot be elected, so its timer runs down again and again.
  await press(buttonNamed(page, 'Crash'));
  const longest = async () => Math.max(...(await arcs(page)));
  await expect.poll(longest, { intervals: [drawIntervalMs] }).toBeGreaterThan(0.4);
  const running = page.evaluate(() => {
    const targets = document.getAnimations().map(({ effect }) => (effect as KeyframeEffect).target);
    return targets.filter((target) => target?.matches('.timer')).length;
  });
  expect(await running).toBe(0);
  await context.close();
});

/**
 * Seats in a real browser: its Web Locks, its copies of tabs, its IndexedDB, and a profile that outlasts it. The stories
 * in `room-simulation/stories/seats.test.ts` show what the room makes of all that.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BrowserContext, Page } from '@playwright/test';
import { openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import {
  pressInMoreFaults,
  tabAt,
  closeTab,
  expectEpoch,
  expectLinked,
  enterName,
  fillUpWithBots,
  buttonNamed,
  openLink,
  openLobby,
  openRoom,
  press,
  startEpoch,
  startRoom,
  storedValueCell,
  waitForLeader,
  writeKey,
} from '../helpers/room.ts';
import { expectSameLogs, expectNodeStatus, readMemberId } from '../helpers/screen.ts';

const heading = (page: Page) => page.getByRole('heading', { level: 1 });

/** What "Duplicate tab" does: a new tab with the address and a copy of the sessionStorage. */
async function duplicate(context: BrowserContext, page: Page): Promise<Page> {
  const opened = context.waitForEvent('page');
  await page.evaluate(() => void window.open(location.href));
  const copy = await opened;
  await expect(heading(copy)).toHaveText('This replica already runs in another tab');
  return copy;
}

/** A busy page gives its seat back late. Here `page` is next in the queue for the lock, and holds it for a while. */
const holdAfterRelease = (page: Page, id: string): Promise<void> =>
  page.evaluate((name) => {
    void navigator.locks.request(name, () => new Promise((resolve) => setTimeout(resolve, 2_000)));
  }, `synod-seat-${id}`);

/** Deletes the browser's data of a seat, as clearing site data does. */
const loseDisk = (page: Page, id: string): Promise<void> =>
  page.evaluate(
    (name) =>
      new Promise((resolve, reject) => {
        const asked = indexedDB.deleteDatabase(name);
        asked.onsuccess = () => resolve();
        asked.onerror = () => reject(asked.error ?? new Error('not deleted'));
      }),
    `synod-seat-${id}`,
  );

test(
  'a seat is offered only when its tab is closed; a duplicated tab takes a new seat, and a reload never does',
  { tag: '@tabs' },
  async ({ context, page }) => {
    const code = await startRoom(page, 'Ana');
    const id = await readMemberId(page);
    const other = await context.newPage();
    await openLink(other, { code, url: '' });
    await expect(buttonNamed(other, 'Join')).toBeVisible();
    await closeTab(page, other);
    await other.reload();
    await expect(heading(other)).toHaveText('You were here before');
    await expect(other.getByRole('button', { name: /^Come back as/ })).toHaveCount(1);
    await press(buttonNamed(other, 'Come back as Ana'));
    await expectLinked(other, 1);
    expect(await readMemberId(other)).toBe(id);

    const copy = await duplicate(context, other);
    await press(buttonNamed(copy, 'Take a new seat'));
    await enterName(copy, 'Zoe');
    await expectLinked(copy, 2);
    await holdAfterRelease(copy, id);
    await other.reload();
    await expectLinked(other, 2);
    expect(await readMemberId(other)).toBe(id);
  },
);

test(
  'a duplicated tab takes over the replica, and the first tab stops',
  { tag: '@tabs' },
  async ({ context, page }) => {
    await startRoom(page, 'Ana');
    await fillUpWithBots(page, 1);
    await startEpoch({ tabs: [{ name: 'Ana', page }] });
    await writeKey(page, 'moved', 'with its log');
    const id = await readMemberId(page);
    const copy = await duplicate(context, page);
    await press(buttonNamed(copy, 'Move the replica here'));
    await expect(heading(page)).toHaveText('Your replica is in another tab now');
    await expect(page.getByText(/did not work|Try again/)).toHaveCount(0);
    await openDetails(copy, 'Log');
    await expect(storedValueCell(copy, 'moved')).toHaveText('with its log');
    expect(await readMemberId(copy)).toBe(id);
  },
);

// The founder cannot wipe her disk, so this needs a second tab.
test(
  'a wipe deletes the database of the seat, and its person comes back as a newcomer',
  { tag: '@tabs' },
  async ({ context }) => {
    const room = await openLobby(context, 2);
    await startEpoch(room);
    const { page } = tabAt(room.tabs, 1);
    const oldId = await readMemberId(page);
    await pressInMoreFaults(page, 'Disk…');
    await press(page.getByRole('radio', { name: 'Wiped' }));
    await press(buttonNamed(page, 'Wipe the disk and come back'));
    await press(buttonNamed(page, 'Really wipe the disk?'));
    await expect(page.getByText('You watch. Your disk was wiped')).toBeVisible();
    await expectNodeStatus(tabAt(room.tabs, 0).page, 'Ben', /^disk wiped/);
    const databases = (await page.evaluate(() => indexedDB.databases())).map(({ name }) => name);
    expect(databases).toContain(`synod-seat-${await readMemberId(page)}`);
    expect(databases).not.toContain(`synod-seat-${oldId}`);
  },
);

test('a page notices a disk that is lost under its running replica, and so does the next page', async ({
  page,
}) => {
  const gone = () => expect(heading(page)).toHaveText('The disk of your replica is gone');
  await startRoom(page, 'Ana');
  await fillUpWithBots(page, 1);
  await startEpoch({ tabs: [{ name: 'Ana', page }] });
  await writeKey(page, 'on', 'the disk');
  await loseDisk(page, await readMemberId(page));
  await gone();
  await page.reload();
  await gone();
  await press(page.getByRole('button', { name: 'Come back with a new name' }));
  await expect(buttonNamed(page, 'Join')).toBeVisible();
});

test('a seat and an agenda of another version each get a sentence on their pages', async ({
  page,
}) => {
  await page.goto('/#/about');
  // A change of the address is lost while the router starts.
  await expect(heading(page)).toHaveText('About Synod');
  await page.evaluate(async (id) => {
    sessionStorage.setItem('synod-seat-in/K7PQ2X', id);
    localStorage.setItem('synod-agenda/next', '{"agenda":{"version":99,"items":[]}}');
    const request = indexedDB.open(`synod-seat-${id}`, 2);
    await new Promise((resolve) => (request.onsuccess = resolve));
    request.result.close();
  }, 'a'.repeat(32));
  const ofSeat = page.getByText('This seat is from an older version of Synod');
  await page.goto('/#/rooms');
  await expect(ofSeat).toBeVisible();
  await page.goto('/#/r/K7PQ2X');
  await expect(heading(page)).toHaveText('This version of Synod cannot open your seat');
  await expect(ofSeat).toBeVisible();
  await press(page.getByRole('button', { name: 'Join as somebody new' }));
  await expect(buttonNamed(page, 'Join')).toBeVisible();

  const ofAgenda = page.getByText('This agenda is from a newer version of Synod');
  await page.goto('/#/agendas');
  await expect(ofAgenda).toBeVisible();
  await page.goto('/#/agendas/next');
  await expect(heading(page)).toHaveText('This agenda cannot be opened');
  await expect(ofAgenda).toBeVisible();
});

test(
  'a browser that was closed finds its seat and its log again',
  { tag: '@tabs' },
  async ({ consoleErrors, playwright, launchOptions, baseURL }) => {
    const folder = mkdtempSync(join(tmpdir(), 'synod-profile-'));
    const open = async () => {
      const options = { ...launchOptions, reducedMotion: 'reduce' } as const;
      const context = await playwright.chromium.launchPersistentContext(folder, options);
      consoleErrors.watch(context);
      return context;
    };
    const before = await open();
    const room = await openRoom(before, 1, { url: baseURL ?? '' });
    const first = tabAt(room.tabs, 0).page;
    await writeKey(first, 'outlives', 'the browser');
    const log = await expectSameLogs([first]);
    const id = await readMemberId(first);
    await before.close();

    const after = await open();
    const page = await after.newPage();
    await openLink(page, room);
    await press(buttonNamed(page, 'Come back as Ana'));
    await expectEpoch(page, 1);
    expect(await readMemberId(page)).toBe(id);
    expect((await waitForLeader([{ name: 'Ana', page }])).term).toBeGreaterThan(1);
    await openDetails(page, 'Log');
    await expect(storedValueCell(page, 'outlives')).toHaveText('the browser');
    expect((await expectSameLogs([page])).slice(0, log.length)).toEqual(log);
    await after.close();
    rmSync(folder, { recursive: true, force: true });
  },
);

/** The lobby fits the window, *Start* adds bots, and a room with an agenda is a wall. All in one tab. */
import type { Page } from '@playwright/test';
import { TestTab } from '../../signaling/live-server.ts';
import { testIdentity } from '../../signaling/test-identity.ts';
import { makeAgenda, startAgenda, startRoomWithAgenda } from '../helpers/agenda.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { toggleHall } from '../helpers/hall.ts';
import {
  buttonNamed,
  chooseProtocol,
  fillUpWithBots,
  press,
  startEpoch,
  startRoom,
  unfoldRow,
} from '../helpers/room.ts';
import { readRoomView } from '../helpers/screen.ts';
import { builtVersion } from '../helpers/upgrade.ts';
import { expectReadableWall, projectorViewport } from '../helpers/wall.ts';
import { pressInSlideMenu, slideMenuItem } from '../helpers/slide-foot.ts';

const laptops = [
  { width: 1280, height: 720 },
  { width: 1920, height: 1080 },
  { width: 1366, height: 768 },
];
const phone = { width: 360, height: 640 };

const startButton = (page: Page) => page.getByRole('button', { name: /^Start / });
const seats = (page: Page) => page.getByRole('list', { name: 'Seats' }).getByRole('listitem');

const connectGuest = (baseURL = '') =>
  TestTab.connect(`${baseURL.replace('http', 'ws')}/signal`, { version: builtVersion() });

/** Runs in the page. The tags and classes of all that can be scrolled, also of the page itself. */
function scrollingElements(): string[] {
  return [...document.querySelectorAll('*')]
    .filter((one) => one === document.documentElement || getComputedStyle(one).overflowY === 'auto')
    .filter((one) => getComputedStyle(one).visibility === 'visible')
    .filter((one) => one.scrollHeight > one.clientHeight || one.scrollWidth > one.clientWidth)
    .map((one) => `${one.tagName}.${one.className}`);
}

async function expectToFit(page: Page, windows: readonly (typeof phone)[]): Promise<void> {
  for (const size of windows) {
    await page.setViewportSize(size);
    await expect.poll(() => page.evaluate(scrollingElements), JSON.stringify(size)).toEqual([]);
    await expect(startButton(page)).toBeInViewport({ ratio: 1 });
    await expect(page.getByRole('img', { name: /^Room code/ })).toBeInViewport({ ratio: 1 });
  }
}

test('nothing scrolls, also with a crowd and a rare protocol', async ({ page, baseURL, atEnd }) => {
  const code = await startRoom(page, 'Ana');
  await expectToFit(page, [phone, ...laptops]);
  await expectAccessible(page);
  await chooseProtocol(page, 'zab');
  await fillUpWithBots(page, 16);
  for (let n = 1; n <= 30; n++) {
    const guest = await connectGuest(baseURL);
    atEnd(() => guest.socket.terminate());
    await guest.join(code, testIdentity(`Guest ${n}`));
  }
  await expect(page.getByRole('heading', { name: '31 people are here.' })).toBeVisible();
  await expect(seats(page)).toHaveCount(16);
  await expectToFit(page, [phone, ...laptops]);
  await unfoldRow(page, 'Options');
  await expect(startButton(page)).toBeInViewport({ ratio: 1 });
  await expectAccessible(page);
});

test('nothing scrolls with students’ files, a hall and people at the door', async ({
  page,
  baseURL,
  atEnd,
}) => {
  const code = await startRoom(page, 'Ana');
  const join = async (name: string) => {
    const guest = await connectGuest(baseURL);
    atEnd(() => guest.socket.terminate());
    await guest.join(code, testIdentity(name));
  };
  await chooseProtocol(page, 'own');
  for (const name of ['Ben', 'Cleo', 'Dan', 'Eva']) await join(name);
  await expect(buttonNamed(page, 'Files…')).toBeVisible();
  await expectToFit(page, [phone, ...laptops]);
  await toggleHall(page);
  await expect(page.getByText('4 in the hall.')).toBeVisible();
  await page.evaluate(async () => {
    await globalThis.synod.screen?.facilitatorActions.setEntry('approval');
    // An order is sent to the server once it is stored. An empty one waits its turn.
    await globalThis.synod.screen?.session.config.store.update(() => ({}));
  });
  await join('Finn');
  await expect(buttonNamed(page, '1 waits at the door')).toBeVisible();
  await expectToFit(page, [phone, ...laptops]);
});

test('Start adds the missing bots, and says so', async ({ page }) => {
  await startRoom(page, 'Ana');
  await expect(startButton(page)).toHaveText('Start Raft with 2 bots');
  await fillUpWithBots(page, 1);
  await expect(startButton(page)).toHaveText('Start Raft');
  await chooseProtocol(page, 'pbft');
  await expect(startButton(page)).toHaveText('Start PBFT with 3 bots');
  await expect(seats(page).filter({ hasText: 'Free seat' })).toHaveCount(3);
  await expect(buttonNamed(page, 'One seat fewer')).toBeDisabled();
  await startEpoch({ tabs: [{ name: 'Ana', page }] });
  await expect.poll(async () => (await readRoomView(page, 'header')).alive).toBe(4);

  await press(buttonNamed(page, 'Room'));
  await press(buttonNamed(page, 'Change the cluster…'));
  await unfoldRow(page, 'Seats');
  await fillUpWithBots(page, 5);
  await expectAccessible(page);
  await press(buttonNamed(page, 'Start PBFT with 1 bot'));
  await expect.poll(async () => (await readRoomView(page, 'header')).alive).toBe(5);
});

test('a room with an agenda is a wall, until its lecturer takes a seat', async ({ page }) => {
  await page.setViewportSize(projectorViewport);
  await makeAgenda(page, 'Week 3', [{ question: 'How many?', answers: ['Two', 'Three'] }]);
  await startRoomWithAgenda(page);
  await expectReadableWall(page);
  await expect(await slideMenuItem(page, /^Start /)).toHaveText('Start Raft with 3 bots');
  await startAgenda(page);
  await expect(page.getByRole('heading', { name: 'How many?' })).toBeVisible();
  await expectReadableWall(page);
  await pressInSlideMenu(page, 'Take a seat');
  await page.reload();
  await expect(page.getByRole('button', { name: /Three/ })).toBeVisible();
  await pressInSlideMenu(page, 'Wall screen');
  await expect(page.getByRole('button', { name: /Three/ })).toHaveCount(0);
});

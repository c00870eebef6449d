/** The screens of a split room, with real links and workers. The rules are in room-simulation/stories/groups.test.ts. */
import type { Locator, Page } from '@playwright/test';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { whoTakesOverLesson } from '#features/workshop/lessons/content/crashes/who-takes-over.ts';
import { answerTextOf } from '../../features/workshop/lessons/lesson-text.ts';
import { showSampleBoard } from '../helpers/sample-board.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { controlButton } from '../helpers/controls.ts';
import { expect, test } from '../helpers/fixtures.ts';
import {
  expectGroupSummary,
  groupBannerOn,
  groupRingWith,
  splitByKeys,
} from '../helpers/groups.ts';
import { enterHall, startHall } from '../helpers/hall.ts';
import { buttonNamed, press, startRoom } from '../helpers/room.ts';
import { pressInSlideMenu } from '../helpers/slide-foot.ts';
import { expectReadableWall } from '../helpers/wall.ts';

const tap = (page: Page, name: string) => press(buttonNamed(page, name));

async function phoneIn(wall: Page, link: string, name: string): Promise<Page> {
  const phone = await wall.context().newPage();
  await phone.setViewportSize({ width: 360, height: 640 });
  await enterHall(phone, link, name);
  return phone;
}

async function startLesson(wall: Page, title: string): Promise<void> {
  await pressInSlideMenu(wall, 'Lessons');
  await press(wall.getByRole('button', { name: title }));
}

const groupNumberOn = async (phone: Page): Promise<number> =>
  Number(/\d/.exec(await groupBannerOn(phone).innerText())?.[0]);

async function askForGroup(phone: Page, number: number): Promise<void> {
  await phone.getByLabel('Number of the group').fill(`${number}`);
  await tap(phone, 'Join this group');
}

/** Ben and Cleo have shared a group under PBFT. They gather in a new one, and break it under Raft. */
async function breakAndHeal(wall: Page, ben: Page, cleo: Page): Promise<void> {
  await pressInSlideMenu(wall, 'Split into groups');
  await press(wall.getByRole('radio', { name: /^Raft/ }));
  await tap(wall, 'Form the groups');
  await expectGroupSummary(wall, '2 people are in 1 group.');
  await press(groupBannerOn(ben).getByRole('button'));
  await tap(ben, 'New group');
  await expectGroupSummary(wall, '2 people are in 2 groups.');
  await expect(ben.getByRole('list', { name: 'Members' })).toHaveText('Ben');
  for (const page of [wall, ben]) await expectAccessible(page);
  await press(groupBannerOn(cleo).getByRole('button'));
  await askForGroup(cleo, await groupNumberOn(ben));
  await expect(ben.getByRole('list', { name: 'Members' })).toContainText('Cleo');
  await tap(wall, 'Start the clusters');
  await expectGroupSummary(wall, '1 of 1 cluster commits.');

  await press(controlButton(cleo, 'Lie…'));
  await tap(cleo, 'Start lying');
  // The false entry races the real commit. If it comes second, it contradicts a committed entry, and its receiver stops.
  await expect(groupRingWith(wall, /has (forked|a stopped replica)\./)).toBeVisible();
  await expectAccessible(wall);
  await tap(wall, 'Heal all groups');
  await expect(groupBannerOn(ben)).toContainText('with an empty store');
  await expectGroupSummary(wall, '1 of 1 cluster commits.');
  await wall.reload();
  await expectGroupSummary(wall, '1 of 1 cluster commits.');

  await tap(wall, 'Protocol…');
  await press(wall.getByRole('radio', { name: /^HotStuff/ }));
  await tap(wall, 'Start HotStuff in all groups');
  await expect(wall.getByRole('heading', { name: 'HotStuff' })).toBeVisible();
  await expectGroupSummary(wall, '1 of 1 cluster commits.');
}

test(
  'a hall goes from a lesson to two groups, the wall shows a crash and a conviction, all come back for the next lesson, and a second split breaks and heals',
  { tag: '@tabs' },
  async ({ page: wall }) => {
    const link = `/${await startHall(wall)}`;
    const ben = await phoneIn(wall, link, 'Ben');
    await startLesson(wall, twoAreLeftLesson.title);
    const answer = answerTextOf(twoAreLeftLesson, 0, 'right');
    await expect(buttonNamed(ben, answer)).toBeVisible();
    // Ben has a seat in the lesson. Cleo and a second screen stay in the hall.
    const cleo = await phoneIn(wall, link, 'Cleo');
    const screen = await wall.context().newPage();
    await screen.goto(link.replace('/r/', '/watch/'));

    await pressInSlideMenu(wall, 'Split into groups');
    await press(wall.getByRole('radio', { name: /^PBFT/ }));
    await expect(wall.getByText('2 people make 2 groups of 1.')).toBeVisible();
    await tap(wall, 'Let one replica lie');
    await expectAccessible(wall);
    await tap(wall, 'Form the groups');
    await tap(wall, 'Start the clusters');
    for (const page of [wall, screen]) await expectGroupSummary(page, '2 of 2 clusters commit.');
    await screen.close();
    for (const phone of [ben, cleo])
      await expect(groupBannerOn(phone)).toContainText('Let one replica lie');

    await press(controlButton(ben, 'Crash'));
    await expect(groupRingWith(wall, 'Ben has crashed.')).toBeVisible();
    await press(controlButton(cleo, 'Lie…'));
    await tap(cleo, 'Start lying');
    await press(groupRingWith(wall, 'Cleo is convicted.'));
    await press(wall.getByRole('button', { name: /^Members/ }));
    await expect(wall.getByRole('dialog').getByRole('listitem')).toHaveText(/Cleo\s+Remove/);
    await expectAccessible(wall);
    await tap(wall, 'Close');
    await tap(wall, 'Heal all groups');
    await expect(controlButton(ben, 'Crash')).toBeVisible();
    await tap(wall, 'Instruction…');
    await wall.getByRole('textbox').fill('Join your neighbour');
    await tap(wall, 'Show on all phones');
    await expect(groupBannerOn(cleo)).toContainText('Join your neighbour');
    await expectAccessible(cleo);

    await press(groupBannerOn(cleo).getByRole('button'));
    await askForGroup(cleo, 9);
    await expect(cleo.getByText('There is no group 9.')).toBeVisible();
    await askForGroup(cleo, await groupNumberOn(ben));
    await expectGroupSummary(wall, '1 of 1 cluster commits.');

    await tap(wall, 'Bring everybody back');
    for (const phone of [ben, cleo])
      await expect(phone.getByRole('heading', { name: twoAreLeftLesson.title })).toBeVisible();
    await startLesson(wall, whoTakesOverLesson.title);
    for (const phone of [ben, cleo])
      await expect(buttonNamed(phone, answerTextOf(whoTakesOverLesson, 0, 'right'))).toBeVisible();

    await breakAndHeal(wall, ben, cleo);
  },
);

test('the wall fits 1 to 64 groups, and the last row can read it', async ({ page }) => {
  await startRoom(page, 'Ana');
  await expect(buttonNamed(page, 'Split into groups')).toBeVisible();
  await splitByKeys(page);
  await expectGroupSummary(page, 'Nobody is in a group yet.');
  for (const count of [1, 6, 12, 64]) {
    await showSampleBoard(page, count);
    await expectReadableWall(page);
    await page.setViewportSize({ width: 1280, height: 720 });
    for (const name of ['Groups', 'Legend'])
      await expect(page.getByRole('list', { name }).getByRole('listitem').last()).toBeInViewport({
        ratio: 0.99,
      });
  }
  const key = page.getByRole('list', { name: 'Legend' }).getByRole('listitem');
  const rings = page.getByRole('list', { name: 'Groups' });
  await expect(key).toHaveCount(16);
  const box = await rings.boundingBox();
  const pxOf = (text: Locator) =>
    text.evaluate((one) => parseFloat(getComputedStyle(one).fontSize));
  expect(await pxOf(key.last())).toBeGreaterThan(await pxOf(page.getByText('Scan to join')));
  await showSampleBoard(page, 1);
  await expect(key).toHaveText(['commits', 'leads', 'convicted', 'bot']);
  const { x, width } = (await rings.boundingBox()) ?? {};
  expect(box).toMatchObject({ x, width });
  await expectAccessible(page);
});

/** The pictures of lessons in a room, in one tab. Bots play the other roles. */
import type { Page } from '@playwright/test';
import { bothSidesLesson } from '#features/workshop/lessons/content/basics/both-sides.ts';
import { findTheLiarLesson } from '#features/workshop/lessons/content/byzantine/find-the-liar.ts';
import { fortyThreeSecondsLesson } from '#features/workshop/lessons/content/incidents/forty-three-seconds.ts';
import { theStormLesson } from '#features/workshop/lessons/content/incidents/the-storm.ts';
import { whoHasThePrinterLesson } from '#features/workshop/lessons/content/practice/who-has-the-printer.ts';
import { whoIsHereLesson } from '#features/workshop/lessons/content/practice/who-is-here.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { expectClusterHidden, expectLivePicture } from '../helpers/lessons.ts';
import { actButtonLabel } from '../../features/workshop/lessons/lesson-text.ts';
import { beScreen, buttonNamed, press, startRoom } from '../helpers/room.ts';
import { expectReadableWall } from '../helpers/wall.ts';
import { pressInSlideMenu, pressNext } from '../helpers/slide-foot.ts';

const tap = (page: Page, name: string) => press(buttonNamed(page, name));
const held = (page: Page) => page.getByRole('region', { name: 'Picture of the result' });

async function choose(page: Page, { title }: Lesson): Promise<void> {
  await press(page.getByRole('button', { name: title }));
}

async function openWall(wall: Page, lesson: Lesson): Promise<void> {
  await startRoom(wall, 'Ana');
  await beScreen(wall);
  await pressNext(wall, 'Choose a lesson');
  await choose(wall, lesson);
}

/** Ends each phase at once. With the buttons, each page would stand for a while. */
async function hurryToVerdict(page: Page): Promise<void> {
  const goOn = (): boolean => {
    const controller = globalThis.synod.screen?.lessons?.controller;
    if (controller?.run?.phase === 'verdict') return true;
    controller?.next();
    return false;
  };
  await page.waitForFunction(goOn, null, { polling: 100 });
}

/** The same for the two phases of a vote. */
async function skipVote(page: Page): Promise<void> {
  await expect(page.getByRole('group', { name: 'Answers' })).toBeVisible();
  await page.evaluate(() => {
    const controller = globalThis.synod.screen?.lessons?.controller;
    controller?.next();
    controller?.next();
  });
}

test('a wall shows a partition, held and live', async ({ page: wall }) => {
  await openWall(wall, bothSidesLesson);
  await skipVote(wall);
  await expect(held(wall).getByRole('img')).toHaveAccessibleName(
    /^These sides cannot reach each other.*soup \((yes, )?committed\)/,
  );
  await expectReadableWall(wall);
  // In a frozen room, the next step waits.
  await pressInSlideMenu(wall, 'Freeze');
  await expect(wall.getByText('The room is frozen.')).toBeVisible();
  await pressNext(wall, 'Next step');
  await expect(held(wall)).toHaveCount(0);
  await expectLivePicture(wall, /^These sides cannot reach each other/);
  await expectReadableWall(wall, /no-op|convicted/);
  await expectAccessible(wall);
});

test('a wall hides the liar, and then shows the evidence', async ({ page: wall }) => {
  await openWall(wall, findTheLiarLesson);
  await tap(wall, 'Draw at random');
  await skipVote(wall);
  await pressNext(wall, 'Next step');
  await expect(wall.getByRole('heading', { name: 'Who is the liar?' })).toBeVisible();
  await expect(wall.getByText('Your secret card')).toHaveCount(0);
  await expectClusterHidden(wall);
  await skipVote(wall);
  await expect(held(wall).getByRole('img')).toHaveAccessibleName(
    /^Bot \d: [^.]*convicted.* From Bot \d to /,
  );
  await expectReadableWall(wall);
});

test('a person opens the secret card, and the next step covers it again', async ({ page }) => {
  const card = page.getByText(/^You are (the liar|honest)\./);
  await startRoom(page, 'Ana');
  await tap(page, 'Lessons');
  await choose(page, findTheLiarLesson);
  await tap(page, 'Draw at random');
  await skipVote(page);
  await tap(page, 'Show my card');
  await expect(card).toBeVisible();
  await tap(page, actButtonLabel(findTheLiarLesson, 0));
  await pressNext(page, 'Next step');
  await expect(page.getByRole('heading', { name: 'Who is the liar?' })).toBeVisible();
  await expect(card).toBeHidden();
  await page.getByRole('button', { name: 'Your secret card' }).press('Enter');
  await expect(card).toBeVisible();
  await expectClusterHidden(page);
});

test('a wall shows the bars and the slow disks of an incident', async ({ page: wall }) => {
  await openWall(wall, theStormLesson);
  await pressNext(wall, 'Next step');
  await expect(held(wall)).toContainText('In the log');
  await expectReadableWall(wall);
  await pressInSlideMenu(wall, 'Freeze');
  await pressNext(wall, 'Next step');
  await skipVote(wall);
  await expectLivePicture(wall, /leads, slow disk/);
  await expectReadableWall(wall);
});

test('the verdict of an incident has a picture on the wall, and leaves the real case to phones', async ({
  page: wall,
}) => {
  await openWall(wall, fortyThreeSecondsLesson);
  await hurryToVerdict(wall);
  const pictures = wall.getByRole('group', { name: 'Pictures of the verdict' });
  await expect(pictures.getByRole('img').first()).toBeVisible();
  await expect(wall.getByRole('group', { name: 'The real case' })).toHaveCount(0);
  await expectReadableWall(wall);
});

test('a wall shows the paper of the printer, and who is here', async ({ page: wall }) => {
  await openWall(wall, whoHasThePrinterLesson);
  await expect(held(wall)).toContainText('mixed');
  await expectReadableWall(wall);
  await pressInSlideMenu(wall, 'Lessons');
  await choose(wall, whoIsHereLesson);
  await skipVote(wall);
  await expectLivePicture(wall, /Sessions in the cluster/);
  await expectReadableWall(wall);
});

/** One lecture from the editor to the saved results, with each kind of lesson: plain, with banks, with a printer, and an experiment. */
import { readFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import type { Download, Page } from '@playwright/test';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { twoBanksSumLesson } from '#features/workshop/lessons/content/practice/two-banks-sum.ts';
import { whoHasThePrinterLesson } from '#features/workshop/lessons/content/practice/who-has-the-printer.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { makeAgenda, startAgenda, startRoomWithAgenda } from '../helpers/agenda.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { buttonNamed, expectGuestKnown, joinRoom, press } from '../helpers/room.ts';
import { nextButton, pressInSlideMenu, pressNext } from '../helpers/slide-foot.ts';
import { expectReadableWall } from '../helpers/wall.ts';

const planned = [twoAreLeftLesson, twoBanksSumLesson, whoHasThePrinterLesson];

/** Ben answers each question rightly. He has the role that acts first, and presses its buttons. */
async function lead(wall: Page, ben: Page, lesson: Lesson): Promise<void> {
  const [own] = lesson.steps.flatMap(({ acts = [] }) =>
    acts.flatMap(({ who }) => (who === 'all' ? [] : who)),
  );
  for (const [step, { ask, acts = [], result }] of lesson.steps.entries()) {
    if (ask && typeof ask.right === 'number') {
      await press(ben.getByRole('group', { name: 'Answers' }).getByRole('button').nth(ask.right));
      await pressNext(wall, 'Go on');
    }
    const act = acts.find(({ who }) => [who].flat().some((role) => role === 'all' || role === own));
    // Names replace the roles in a label.
    if (act) await press(ben.getByRole('button', { name: act.label.replace(/\{.*/, '') }));
    if (!result) continue;
    const next = step + 1 < lesson.steps.length ? 'Next step' : 'See the verdict';
    await expect(nextButton(wall, next)).toBeVisible();
    if (lesson === twoBanksSumLesson) await expectReadableWall(wall);
    await pressNext(wall, next);
  }
  for (const page of [wall, ben]) await expect(page.getByText(lesson.verdict)).toBeVisible();
}

const experiment = 'PBFT, several liars';

/** Ben's phone leads a group of bots, and one of them is its accomplice. */
async function conspire(wall: Page, ben: Page): Promise<void> {
  await press(ben.getByRole('button', { name: 'They end up with different words.' }));
  await pressNext(wall, 'Split into groups');
  await pressNext(wall, 'Start the clusters');
  const words = ben.getByRole('radiogroup', { name: 'Tell Bot 3' });
  await press(words.getByText('tacos'));
  await expect(words.getByRole('radio', { name: 'tacos' })).toBeChecked();
  await expect(buttonNamed(ben, 'Crash')).toHaveCount(0);
  await expectAccessible(ben);
  await press(buttonNamed(ben, 'Tell the lie'));
  await expect(wall.getByRole('list', { name: 'Our counts' })).toContainText(
    '1 of 1 cluster broke',
  );
  await expectReadableWall(wall);
  await expect(ben.getByText('Caught: Ben and Bot 1 signed both words.')).toBeVisible();

  await pressNext(wall, 'Bring everybody back');
  for (const page of [wall, ben]) {
    const copies = page.getByRole('list', { name: 'Honest replicas' }).getByRole('listitem');
    await expect(copies).toHaveText([/The copy says soup/, /The copy says tacos/]);
  }
  await expectAccessible(ben);
  await pressNext(wall, 'Next step');
  await expect(wall.getByText('✓ quorum')).toHaveCount(2);
  await expectAccessible(wall);
  await pressNext(wall, 'Next step');
  await expect(ben.getByRole('heading', { name: 'You were right.' })).toBeVisible();
  await pressNext(wall, 'Finish');
  await expect(wall.getByRole('heading', { name: 'Too many liars break PBFT too.' })).toBeVisible();
  await expectReadableWall(wall);
}

async function saved(wall: Page, button: string): Promise<Download> {
  const download = wall.waitForEvent('download');
  await press(buttonNamed(wall, button));
  return download;
}

test(
  'a wall leads an agenda of a classic lesson, two banks, the printer and an experiment, and saves all their results',
  { tag: '@tabs' },
  async ({ page: wall, context }, testInfo) => {
    test.slow();
    await makeAgenda(wall, 'Three kinds', [
      ...planned.map(({ title }) => ({ lesson: title })),
      { experiment },
    ]);
    const code = await startRoomWithAgenda(wall);
    const ben = await context.newPage();
    await ben.setViewportSize({ width: 390, height: 844 });
    await joinRoom(ben, { code, url: '' }, 'Ben');
    await expect(wall.getByRole('main')).toContainText('Ben');
    await expectGuestKnown(wall, ben);
    await startAgenda(wall);
    for (const [i, lesson] of planned.entries()) {
      await test.step(lesson.title, () => lead(wall, ben, lesson));
      await pressNext(wall, `Next: ${planned[i + 1]?.title ?? experiment}`);
    }
    await test.step(experiment, () => conspire(wall, ben));

    await pressInSlideMenu(wall, 'Results');
    const table = await readFile(
      await (await saved(wall, 'Save by question (CSV)')).path(),
      'utf8',
    );
    const path = testInfo.outputPath('workshop.html');
    await (await saved(wall, 'Save the workshop')).saveAs(path);
    await ben.goto(pathToFileURL(path).href);
    const sectionOf = ({ title }: Lesson) =>
      ben.locator('section', { has: ben.getByRole('heading', { name: title, exact: true }) });
    for (const lesson of planned) {
      const rightRows = table
        .split('\r\n')
        .filter((row) => row.includes(lesson.title) && row.includes('"yes",1'));
      expect(rightRows).toHaveLength(lesson.steps.filter(({ ask }) => ask).length);
      await expect(sectionOf(lesson)).toContainText(lesson.verdict);
      await expect(sectionOf(lesson).locator('figure')).toHaveCount(
        lesson.steps.filter(({ result }) => result).length,
      );
    }
    const pictureIn = (lesson: Lesson, name: RegExp) =>
      sectionOf(lesson).getByRole('img', { name }).first();
    await expect(pictureIn(twoAreLeftLesson, /crashed/)).toBeVisible();
    await expect(pictureIn(twoBanksSumLesson, /River Bank.*Hill Bank.*410/)).toBeVisible();
    await expect(pictureIn(whoHasThePrinterLesson, /Refused: /)).toBeVisible();
  },
);

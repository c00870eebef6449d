/** A student's work in two tabs, with a full storage, and after *Skip*. */
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { oneListLesson } from '#features/workshop/lessons/content/basics/one-list.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { agendaLink } from '#features/workshop/ui/lessons/agendas/agenda-link.ts';
import { answerTextOf } from '../../features/workshop/lessons/lesson-text.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { codeEditorOf, setEditorText } from '../helpers/code-page.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { jumpToResult } from '../helpers/lessons.ts';
import { buttonNamed, press } from '../helpers/room.ts';

const tap = (page: Page, name: string) => press(buttonNamed(page, name));
const main = (page: Page) => page.getByRole('main');
const linkOf = (...items) => `/${agendaLink({ version: 1, title: 'Week 3', items })}`;
const question = (text: string) => ({
  type: 'question',
  text,
  answers: ['Two', 'Three'],
  right: 1,
  why: '',
});

const fillStorage = (page: Page) =>
  page.evaluate(() => {
    for (let size = 2 ** 23, key = 0; size >= 1;) {
      try {
        localStorage.setItem(`filler${key++}`, 'a'.repeat(size));
      } catch {
        size = Math.floor(size / 2);
      }
    }
  });

test(
  'homework and code follow a second tab, and homework outlasts a full storage',
  { tag: '@tabs' },
  async ({ page, context }) => {
    const link = linkOf(question('Of five?'), question('Of four?'));
    const second = await context.newPage();
    for (const tab of [page, second]) await tab.goto(link);
    await expect(main(page)).toContainText('keeps your place');
    await tap(second, 'Play it alone');
    await tap(second, 'Three');
    await tap(second, 'Next item');
    await expect(main(page)).toContainText('Of four?');

    await fillStorage(page);
    await tap(page, 'Two');
    const warning = page.getByRole('alert');
    await expect(warning).toContainText('does not save your homework');
    await expect(buttonNamed(page, 'Finish')).toBeInViewport({ ratio: 1 });
    await expectAccessible(page);
    const [file] = await Promise.all([page.waitForEvent('download'), tap(page, 'Save a file')]);
    expect(await readFile(await file.path(), 'utf8')).toContain('1 of 2 answers right');
    page.once('dialog', (dialog) => void dialog.accept());
    await page.reload();
    await expect(warning).toContainText('does not save your homework');
    await tap(page, 'Overview');
    await expect(main(page)).toContainText('cannot keep your answers');

    await second.evaluate(() => {
      for (const key of Object.keys(localStorage))
        if (key.startsWith('filler')) localStorage.removeItem(key);
    });
    await tap(second, 'Skip');
    for (const tab of [page, second])
      await expect(main(tab)).toContainText('2 of 2 items done. 1 of 2 answers right.');
    await expect(warning).toHaveCount(0);

    for (const tab of [page, second]) await tab.goto('/#/code');
    await setEditorText(second, '// From the second tab');
    await expect(codeEditorOf(page)).toHaveText('// From the second tab');
  },
);

test('an answer after Skip is not right, also after a reload', async ({ page }) => {
  await page.goto(linkOf({ type: 'lesson', id: twoAreLeftLesson.id }));
  await tap(page, 'Play it alone');
  await tap(page, 'Skip');
  await jumpToResult(page);
  await page.reload();
  await tap(page, answerTextOf(twoAreLeftLesson, 0, 'right'));
  await press(page.getByRole('button', { name: /: Crash$/ }));
  await press(page.getByRole('button', { name: /: Write lunch/ }));
  await jumpToResult(page);
  await tap(page, 'Next step');
  await press(page.getByRole('button', { name: /: Restart$/ }));
  await tap(page, 'See the verdict');
  await tap(page, 'Finish');
  await expect(main(page)).toContainText(/0 of 0 answers right.*given after Skip/s);
});

test('a look at a lesson leaves the place in a begun one', async ({ page }) => {
  const begun = `/#/lessons/${twoAreLeftLesson.id}`;
  await page.goto(begun);
  await tap(page, 'Skip');
  await jumpToResult(page);
  await tap(page, 'Next step');
  const restart = page.getByRole('button', { name: /: Restart$/ });
  await expect(restart).toBeVisible();
  await page.goto(`/#/lessons/${oneListLesson.id}`);
  await expect(page).toHaveTitle(new RegExp(oneListLesson.title));
  await expect(buttonNamed(page, 'Skip')).toBeVisible();
  await page.goto('/#/');
  await press(page.getByRole('link', { name: `Continue: ${twoAreLeftLesson.title}` }));
  await expect(restart).toBeVisible();
});

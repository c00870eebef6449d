/**
 * A lesson through the screen: alone by keyboard, and in a room. Only real tabs show a wall beside the phones that it
 * leads, and the files with what their workers have recorded. The stories in lessons.test.ts have the behaviour.
 */
import { readFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import type { Download, Locator, Page } from '@playwright/test';
import { trustNobodyLesson } from '#features/workshop/lessons/content/byzantine/trust-nobody.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { whoTakesOverLesson } from '#features/workshop/lessons/content/crashes/who-takes-over.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { detailsPanel, openDetails } from '../helpers/details.ts';
import { doubleTap } from '../helpers/double-tap.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { pressByKeyboard } from '../helpers/keyboard.ts';
import { expectClusterHidden, expectLivePicture, jumpToResult } from '../helpers/lessons.ts';
import {
  actButtonLabel,
  answerTextOf,
  lessonQuestionOf,
} from '../../features/workshop/lessons/lesson-text.ts';
import { beScreen, tabAt, buttonNamed, openLobby, press, type NamedTab } from '../helpers/room.ts';
import { expectNodeStatus } from '../helpers/screen.ts';
import { expectReadableWall } from '../helpers/wall.ts';
import { pressInSlideMenu, pressNext } from '../helpers/slide-foot.ts';

const phone = { width: 390, height: 720 };
const now = (page: Page): Locator => page.getByRole('region', { name: 'Now' });
const says = (page: Page, text: string | RegExp) => expect(now(page)).toContainText(text);
const tap = (page: Page, name: string) => press(buttonNamed(page, name));
/** The line of an answer below a result, with its votes and its tags. */
const prediction = (page: Page, answer: string): Locator =>
  page.getByRole('list', { name: 'Predictions' }).getByRole('listitem').filter({ hasText: answer });

const held = (page: Page): Locator => page.getByRole('region', { name: 'Picture of the result' });
const expectHeld = (page: Page, words: string | RegExp) =>
  expect(held(page).getByRole('img')).toHaveAccessibleName(words);

test('alone, from the first page to the verdict, by keyboard', { tag: '@ci' }, async ({ page }) => {
  const guess = answerTextOf(whoTakesOverLesson, 0, 'wrong');
  const restart = `Ana: ${actButtonLabel(whoTakesOverLesson, 5)}`;
  await page.setViewportSize(phone);
  await page.goto('/');
  await page.getByRole('link', { name: 'Take the first lesson' }).press('Enter');
  await expect(page.getByRole('img', { name: /will write pizza/ })).toBeVisible();
  await pressByKeyboard(buttonNamed(page, 'Menu'));
  await page.getByRole('link', { name: 'All lessons' }).press('Enter');
  await page.getByRole('link', { name: whoTakesOverLesson.title }).first().press('Enter');
  await pressByKeyboard(buttonNamed(page, guess));
  await expectLivePicture(page, /Ana: leads/);
  await expectAccessible(page);
  await pressByKeyboard(buttonNamed(page, `Ana: ${actButtonLabel(whoTakesOverLesson, 0)}`));
  await jumpToResult(page);
  await says(page, 'Ana sent a heartbeat');
  await says(page, lessonQuestionOf(whoTakesOverLesson, 0).why);
  await expect(prediction(page, guess)).toContainText('your answer');
  await expect(
    page.getByRole('heading', { name: /^You chose ., but . is right/ }),
  ).toBeInViewport();
  await pressByKeyboard(buttonNamed(page, 'Next step'));
  await expectHeld(page, /RequestVote: from \w+ to Ana \(lost\)/);
  await pressByKeyboard(buttonNamed(page, 'Next step'));
  await pressByKeyboard(buttonNamed(page, answerTextOf(whoTakesOverLesson, 3, 'right')));
  await says(page, /counted [34] votes/);
  await expectAccessible(page);
  await pressByKeyboard(buttonNamed(page, 'Next step'));
  await says(page, 'sent AppendEntries');
  await pressByKeyboard(buttonNamed(page, 'Next step'));
  await pressByKeyboard(buttonNamed(page, answerTextOf(whoTakesOverLesson, 5, 'right')));
  await pressByKeyboard(buttonNamed(page, restart));
  await says(page, /✓ right\s+your answer/);
  await pressByKeyboard(buttonNamed(page, 'Back'));
  await says(page, 'Looking back');
  await expect(page).toHaveURL(/\/6$/);
  await pressByKeyboard(buttonNamed(page, 'Menu'));
  await pressByKeyboard(buttonNamed(page, 'Play this step again'));
  await pressByKeyboard(buttonNamed(page, answerTextOf(whoTakesOverLesson, 5, 'wrong')));
  await expectLivePicture(page, /Ana: crashed/);
  await pressByKeyboard(buttonNamed(page, restart));
  await pressByKeyboard(buttonNamed(page, 'See the verdict'));
  await says(page, whoTakesOverLesson.verdict);
  await expectAccessible(page);
  await pressByKeyboard(buttonNamed(page, 'Menu'));
  await page.getByRole('link', { name: 'Explore this run' }).press('Enter');
  await expectNodeStatus(page, 'Ana', /follower/);

  await test.step('a double tap neither crashes replicas nor skips a question', async () => {
    await page.goto(`/#/lessons/${whoTakesOverLesson.id}/3`);
    await doubleTap(buttonNamed(page, 'Next step'));
    await expect(buttonNamed(page, answerTextOf(whoTakesOverLesson, 3, 'right'))).toBeEnabled();
    await page.goto(`/#/lessons/${twoAreLeftLesson.id}`);
    await doubleTap(buttonNamed(page, right));
    await expect(page.getByRole('button', { name: /: Crash$/ })).toBeVisible();
  });
});

const right = answerTextOf(twoAreLeftLesson, 0, 'right');
const wrong = answerTextOf(twoAreLeftLesson, 0, 'wrong');

async function vote(page: Page, answer: string): Promise<void> {
  await tap(page, answer);
  await says(page, 'Your answer is counted');
}

/** The lesson before it makes this one the second epoch of the recording. */
async function beginByName(wall: Page, ben: Page): Promise<void> {
  const notice = ben.getByText('The lecturer can save your answer with your name.');
  await pressInSlideMenu(wall, 'Lessons');
  await wall.getByLabel('Keep a score').check();
  await press(wall.getByRole('button', { name: whoTakesOverLesson.title }));
  await vote(ben, answerTextOf(whoTakesOverLesson, 0, 'right'));
  await pressInSlideMenu(wall, 'Results');
  await wall.getByLabel('save answers by name').check();
  await expect(buttonNamed(wall, 'Save by person (CSV)')).toBeDisabled();
  await expectAccessible(wall);
  await wall.keyboard.press('Escape');
  await expect(notice).toHaveCount(0);
  await pressInSlideMenu(wall, 'Lessons');
  await press(wall.getByRole('button', { name: twoAreLeftLesson.title }));
  await expect(notice).toBeVisible();
}

async function voteTwice(wall: Page, ben: Page, cleo: Page): Promise<void> {
  await vote(ben, wrong);
  await expect(wall.getByText('1 of 2 answered')).toBeVisible();
  await expectReadableWall(wall, /answered.*Cleo/);
  await expectClusterHidden(ben);
  await expectAccessible(ben);
  await vote(cleo, wrong);
  await pressInSlideMenu(wall, 'Ask again');
  await says(ben, 'The same question again');
  await vote(ben, right);
  await pressInSlideMenu(wall, 'Close the vote');
  await expect(prediction(wall, wrong)).toContainText(/2 →\s*0 ×/);
  await pressNext(wall, 'Go on');
}

async function crash(wall: Page, ben: Page): Promise<void> {
  await says(wall, /(Ben and Cleo|Cleo and Ben): crash\./);
  await tap(ben, actButtonLabel(twoAreLeftLesson, 0));
  for (const page of [ben, wall]) await expectLivePicture(page, /Ben: crashed/);
  await expectReadableWall(wall, /term|no-op/);
  await tap(ben, 'Undo');
  await expectLivePicture(wall, /Ben: (runs|leads)/);
  await tap(ben, actButtonLabel(twoAreLeftLesson, 0));
  await pressNext(wall, 'Let a bot do it');
  const { why } = lessonQuestionOf(twoAreLeftLesson, 0);
  await says(wall, /2 of 4/);
  await says(ben, why);
  await says(ben, /Reported by .*A bot did it for one person\./s);
  await says(wall, why);
  await expect(wall.getByRole('contentinfo').getByRole('button')).toHaveText([
    'Menu',
    /^Invite to/,
    'Back',
    'Next',
  ]);
  await expect(prediction(wall, right)).toContainText(/1 ×.*✓ right/s);
  for (const page of [ben, wall]) await expectHeld(page, /Cleo: crashed/);
  await expectReadableWall(wall);
  await expectAccessible(wall);
}

/** The roles are drawn, so either phone may get the button. Resolves to that one, and then the other. */
async function restartOne(
  phones: readonly [NamedTab, NamedTab],
): Promise<readonly [NamedTab, NamedTab]> {
  const label = actButtonLabel(twoAreLeftLesson, 1);
  const counts = () => Promise.all(phones.map(({ page }) => buttonNamed(page, label).count()));
  await expect.poll(counts).toContain(1);
  const [first, second] = phones;
  const ordered = (await counts())[0] === 1 ? phones : ([second, first] as const);
  await tap(ordered[0].page, label);
  return ordered;
}

/** The buttons at a result, on the phone of a replica that has just restarted. `crashed` is still down. */
async function lookCloser(wall: Page, page: Page, crashed: string): Promise<void> {
  await expectHeld(page, /pizza \((yes, )?committed\)/);
  await expectAccessible(page);
  await tap(page, 'My replica’s view');
  await expectHeld(page, new RegExp(`${crashed}: not known`));
  await tap(page, 'My replica’s view');
  for (const button of ['Controls', 'Crash', 'Back to the lesson']) await tap(page, button);
  // A replay passes by itself, so the page notes that it has begun.
  await held(page).evaluate((region: HTMLElement) => {
    const noteReplay = () => {
      if (region.textContent?.includes('Again, 1 of')) region.dataset['replayed'] = 'yes';
    };
    new MutationObserver(noteReplay).observe(region, { subtree: true, childList: true });
  });
  await pressInSlideMenu(wall, 'Show again slowly');
  await expect(held(page)).toHaveAttribute('data-replayed', 'yes');
  await tap(page, 'Undo changes from outside the lesson');
}

async function saved(button: Locator): Promise<Download> {
  const download = button.page().waitForEvent('download');
  await press(button);
  return download;
}

/** Saves both tables, and the workshop's file as `path`. */
async function saveResults(wall: Page, path: string): Promise<void> {
  const table = async (by: string) =>
    readFile(await (await saved(buttonNamed(wall, `Save by ${by} (CSV)`))).path(), 'utf8');
  await pressInSlideMenu(wall, 'Results');
  expect(await table('question')).toContain(`"${right}","yes",0,1\r\n`);
  expect(await table('person')).toContain(`"Ben",1,"${wrong}","${right}"\r\n`);
  const fromSheet = await saved(buttonNamed(wall, 'Save the workshop'));
  const [withoutNames = ''] = (await readFile(await fromSheet.path(), 'utf8')).split('<script');
  expect(withoutNames).toContain(twoAreLeftLesson.title);
  expect(withoutNames).toMatch(/R\d: crashed/);
  expect(withoutNames).not.toContain('Ben');
  await wall.keyboard.press('Escape');
  await pressNext(wall, 'Finish');
  await expect(wall.getByText('What surprised you?')).toBeVisible();
  await expectReadableWall(wall);
  await pressInSlideMenu(wall, 'Results');
  await wall.getByLabel('Include names and typed values').check();
  await (await saved(buttonNamed(wall, 'Save the workshop'))).saveAs(path);
  await wall.keyboard.press('Escape');
}

/** The names of those whose log has committed `command`. A command that was sent again can be in a log twice. */
async function committersOf(page: Page, command: string): Promise<string[]> {
  const cells = detailsPanel(page).getByTitle(new RegExp(`\\d, committed: ${command}`));
  const titles = await cells.evaluateAll((all: HTMLElement[]) => all.map(({ title }) => title));
  return [...new Set(titles.map((title) => title.replace(/,.*/s, '')))];
}

async function readAtHome(file: Page, address: string): Promise<void> {
  const requests: string[] = [];
  file.on('request', (request) => requests.push(request.url()));
  await file.goto(address);
  await expect(file.getByRole('row', { name: `${right} (right) 0 (0 %) 1 (100 %)` })).toBeVisible();
  await expect(file.getByRole('img', { name: /Ben: crashed/ }).first()).toBeVisible();
  expect(requests).toEqual([address]);
  await expectAccessible(file);
  const opened = file.waitForEvent('popup');
  const result = file.getByRole('listitem').filter({ hasText: '3 of 4 replicas run' });
  await press(result.getByRole('link'));
  const moment = await opened;
  await openDetails(moment, 'Log');
  await expect.poll(() => committersOf(moment, 'put lunch = pizza')).toHaveLength(3);
}

test(
  'a wall and two phones play a lesson, and take its files home',
  { tag: '@tabs' },
  async ({ context }, { outputDir }) => {
    const { tabs } = await openLobby(context, 3);
    const wall = tabAt(tabs, 0).page;
    const ben = tabAt(tabs, 1).page;
    const cleo = tabAt(tabs, 2).page;
    const path = `${outputDir}/workshop.html`;
    for (const page of [ben, cleo]) await page.setViewportSize(phone);
    await beScreen(wall);
    await beginByName(wall, ben);
    await voteTwice(wall, ben, cleo);
    await crash(wall, ben);
    await pressNext(wall, 'Next step');
    const [back, down] = await restartOne([tabAt(tabs, 1), tabAt(tabs, 2)]);
    await lookCloser(wall, back.page, down.name);
    await pressNext(wall, 'See the verdict');
    await says(cleo, twoAreLeftLesson.verdict);
    await expect(wall.getByText('Scores: Ben 1')).toBeVisible();
    for (const page of [wall, cleo])
      await expect(
        page.getByRole('group', { name: 'Pictures of the verdict' }).getByRole('img').first(),
      ).toBeVisible();
    await expect(ben.getByText('Your right answers: 1')).toBeVisible();
    await expectReadableWall(wall);

    await saveResults(wall, path);
    await pressInSlideMenu(wall, 'Play freely');
    await expect(buttonNamed(cleo, 'Crash')).toBeVisible();
    await expectAccessible(wall);
    await pressInSlideMenu(wall, 'Lessons');
    await expectAccessible(wall);
    for (const { page } of tabs) await page.close();
    await readAtHome(await context.newPage(), pathToFileURL(path).href);
  },
);

test('a walk-through draws what real workers have sent, first for the player’s own replica', async ({
  context,
}) => {
  const { page } = tabAt((await openLobby(context, 1)).tabs, 0);
  await tap(page, 'Lessons');
  await press(page.getByRole('button', { name: trustNobodyLesson.title }));
  await page.setViewportSize(phone);
  await tap(page, actButtonLabel(trustNobodyLesson, 0));
  await expectHeld(page, /You received REQUEST/);
  await pressNext(page, 'Next step');
  await expectHeld(page, /You sent PRE-PREPARE to Bot \d, Bot \d and Bot \d\./);
  await pressNext(page, 'Next step');
  await vote(page, answerTextOf(trustNobodyLesson, 3, 'right'));
  await pressNext(page, 'Go on');
  await expectHeld(page, /^You received PREPARE from Bot \d, Bot \d and Bot \d\./);
  await expectAccessible(page);
  await tap(page, 'My replica’s view');
  await expectHeld(page, /^(?!You).* PREPARE:( from Bot \d to Ana, Bot \d and Bot \d[;.]){3}/);
});

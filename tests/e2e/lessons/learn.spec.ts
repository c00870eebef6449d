/** The page Learn, and the pages of the protocols. */
import { oneListLesson } from '#features/workshop/lessons/content/basics/one-list.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { whoTakesOverLesson } from '#features/workshop/lessons/content/crashes/who-takes-over.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { expectLessonStep, jumpToResult } from '../helpers/lessons.ts';
import { actButtonLabel, answerTextOf } from '../../features/workshop/lessons/lesson-text.ts';
import { buttonNamed, press } from '../helpers/room.ts';

test('a visitor comes back to where they stopped, and a lesson ends with the next', async ({
  page,
}) => {
  const path = page.getByRole('region', { name: 'The short path' });
  const stop = (title: string) => path.getByRole('link', { name: title });
  await page.goto('/#/learn');
  await expect(stop(oneListLesson.title)).toContainText('Start here');
  await expect(stop(whoTakesOverLesson.title)).toContainText('Leader election');
  await stop(whoTakesOverLesson.title).click();
  await expect(page).toHaveTitle('Who takes over? · Leader election · Synod');
  await expect(page.getByText('Leader election · step 1')).toBeVisible();
  await press(buttonNamed(page, answerTextOf(whoTakesOverLesson, 0, 'wrong')));
  await press(buttonNamed(page, `Ana: ${actButtonLabel(whoTakesOverLesson, 0)}`));
  await jumpToResult(page);
  await press(buttonNamed(page, 'Next step'));
  await expectLessonStep(page, whoTakesOverLesson, 2);

  await press(buttonNamed(page, 'Menu'));
  await page.getByRole('link', { name: 'All lessons' }).click();
  await expect(stop(whoTakesOverLesson.title)).toContainText('Continue');
  await page.reload();
  await stop(whoTakesOverLesson.title).click();
  await expectLessonStep(page, whoTakesOverLesson, 2);
  await page.goto('/#/lessons/who-takes-over/6');
  await press(buttonNamed(page, answerTextOf(whoTakesOverLesson, 5, 'right')));
  await press(buttonNamed(page, `Ana: ${actButtonLabel(whoTakesOverLesson, 5)}`));
  await press(buttonNamed(page, 'See the verdict'));
  await expect(page.getByText('You have finished 1 of 5 lessons of the short path.')).toBeVisible();
  await press(buttonNamed(page, `Next: ${twoAreLeftLesson.title}`));
  await expect(page.getByRole('heading', { name: twoAreLeftLesson.title })).toBeVisible();

  await press(buttonNamed(page, 'Menu'));
  await page.getByRole('link', { name: 'All lessons' }).click();
  await expect(stop(whoTakesOverLesson.title)).toContainText('Done');
  await expect(page.getByText(/^1 of \d+ lessons done$/)).toBeVisible();
  await page.getByRole('button', { name: 'Forget me' }).click();
  await page.getByRole('button', { name: /^Delete all/ }).click();
  await expect(page.getByText(/^0 of \d+ lessons done$/)).toBeVisible();
});

test('an engineer finds the things to explore', async ({ page }) => {
  await page.goto('/#/learn');
  const ways = page.getByRole('navigation', { name: 'Ways to learn' }).getByRole('link');
  await expect(ways).toHaveText([/^Lessons\s+Guided/, /^Explore\s+Free/]);
  await ways.last().click();
  await page.getByRole('link', { name: /^Three generals/ }).click();
  await expect(page.getByRole('region', { name: 'If Ben lies' })).toBeVisible();
});

test('a chapter leads to its protocol, and that page to its scenarios and to a lie', async ({
  page,
}) => {
  await page.goto('/#/learn');
  await page.getByRole('link', { name: 'PBFT', exact: true }).click();
  await expect(page.getByRole('link', { name: /^A view change after only one/ })).toBeVisible();

  const steps = page.getByRole('list', { name: 'Steps' }).getByRole('listitem');
  await expect(steps).toContainText([
    'Request',
    'PRE-PREPARE ×3',
    'PREPARE ×9',
    'COMMIT ×12',
    'Reply',
  ]);
  await expect(steps.nth(3).locator('line[marker-end]')).toHaveCount(12);
  await page.getByRole('radio', { name: 'The primary is down' }).click();
  await expect(steps.filter({ hasText: 'NEW-VIEW' })).not.toHaveCount(0);
  await expect(page.getByText('isPrepared')).toBeVisible();
  await page.getByRole('button', { name: 'All 31 rules' }).click();
  await expect(page.getByText('P22', { exact: true })).toBeVisible();
  await expect(page.getByRole('link', { name: 'QBFT in Besu' })).toHaveAttribute('href', /^https:/);

  await page.getByRole('link', { name: /^When you lead, send two conflicting/ }).click();
  await expect(page.getByRole('region', { name: 'Captions' })).toContainText('Ana has the lie');
  await page.goBack();
  await page.getByRole('navigation', { name: 'All protocols' }).getByText('Ben-Or').click();
  await expect(steps).toContainText(['REPORT', 'PROPOSAL', 'DECIDED']);
  await expect(page.getByText('We know no system in production')).toBeVisible();
});

test('a preset of the comparison brings its own fault', async ({ page }) => {
  await page.goto('/#/protocols');
  await page.getByRole('link', { name: /^With and without consensus/ }).click();
  await expect(page).toHaveURL(/#\/compare\/last-car\//);
});

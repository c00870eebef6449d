/** An own agenda: made in the page, passed on, played as homework, and shown on a wall. */
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { oneListLesson } from '#features/workshop/lessons/content/basics/one-list.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { agendaLink } from '#features/workshop/ui/lessons/agendas/agenda-link.ts';
import { agendaItems, makeAgenda, startRoomWithAgenda } from '../helpers/agenda.ts';
import { readSharedLink } from '../helpers/navigation.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { asPowerShellSaves } from '../../setup/saved-forms.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { jumpToResult } from '../helpers/lessons.ts';
import { answerTextOf, lessonQuestionOf } from '../../features/workshop/lessons/lesson-text.ts';
import { buttonNamed, press } from '../helpers/room.ts';
import { expectReadableWall } from '../helpers/wall.ts';
import { pressInSlideMenu, pressNext } from '../helpers/slide-foot.ts';

const tap = (page: Page, name: string) => press(buttonNamed(page, name));
const main = (page: Page) => page.getByRole('main');
const now = (page: Page) => page.getByRole('region', { name: 'Now' });
const phone = { width: 360, height: 720 };

const sentence = `مرحبا 👋 {L} {${'a'.repeat(32)}} <b>quorum</b>`;
const question = {
  question: 'Wie viele von fünf sind eine Mehrheit?',
  answers: ['Zwei', 'Drei {A}', 'Vier', 'Fünf'],
  right: 1,
  why: 'Mehr als die Hälfte.',
  note: 'Erst schweigen.',
};
const scenario = 'Two stand for election at the same moment';
const byHand = 'Set up Figure 8 yourself';

async function saved(page: Page, button: string): Promise<Buffer> {
  const [download] = await Promise.all([page.waitForEvent('download'), tap(page, button)]);
  return readFile(await download.path());
}

test('an agenda is made in the page, and becomes a file, a handout, a link and homework', async ({
  page,
}) => {
  await makeAgenda(page, 'Woche 3', [
    { lesson: twoAreLeftLesson.title },
    question,
    { sentence },
    { scenario },
  ]);
  const items = agendaItems(page);
  await expect(items.first()).toContainText(`It assumes “${oneListLesson.title}”`);
  await buttonNamed(page, 'Move item 3 up').press('Enter');
  await page.keyboard.press('Alt+ArrowUp');
  await tap(page, 'Remove item 3');
  await tap(page, 'Undo the removal');
  await expectAccessible(page);
  await page.reload();
  await expect(items.getByRole('heading')).toHaveText([
    sentence,
    twoAreLeftLesson.title,
    question.question,
    scenario,
  ]);
  await expect(main(page)).toContainText(`4 items, ${twoAreLeftLesson.minutes + 7} minutes`);

  await tap(page, 'Add groups');
  const task = items.last().getByLabel('Task');
  await task.selectOption('Experiment: PBFT, several liars');
  await expect(items.last().getByLabel('Protocol')).toHaveCount(0);
  await expectAccessible(page);
  await page.reload();
  await expect(items.last().getByRole('heading')).toHaveText('PBFT, several liars');
  await press(items.last().getByRole('button', { name: /^Edit item/ }));
  await task.selectOption('Free play');
  await expect(items.last().getByLabel('Protocol')).toHaveValue('pbft');
  await tap(page, 'Remove item 5');

  await tap(page, 'Handout');
  await expect(main(page)).toContainText(lessonQuestionOf(twoAreLeftLesson, 0).text);
  await expect(main(page)).not.toContainText(/\(right\)|Hälfte|schweigen/);
  await press(page.getByRole('radio', { name: 'For the lecturer' }));
  await expect(main(page)).toContainText(/Drei \{A\}\s*\(right\).*Hälfte.*schweigen/s);
  await page.emulateMedia({ media: 'print', colorScheme: 'dark' });
  await expect(buttonNamed(page, 'Print')).toBeHidden();
  await page.emulateMedia({ media: 'screen', colorScheme: 'light' });
  await tap(page, 'Back');

  const file = await saved(page, 'Save as a file');
  await tap(page, 'Links and homework');
  const link = await readSharedLink(page, 'Link for students');
  await page.goto('/#/agendas');
  const open = (buffer: Buffer) =>
    page
      .getByLabel('The file of an agenda')
      .setInputFiles({ name: 'a.json', mimeType: 'application/json', buffer });
  await open(file.subarray(0, 100));
  await expect(page.getByRole('alert')).toContainText('it ends too early at line');
  await open(Buffer.from('{"title":"Café"}', 'latin1'));
  await expect(page.getByRole('alert')).toContainText('Save it as UTF-8');
  await open(asPowerShellSaves(file.toString()).swap16());
  await expect(main(page)).toContainText(/Somebody else wrote.*with a note/s);

  await page.setViewportSize(phone);
  await page.goto(link.slice(0, -9));
  await expect(page.getByRole('alert')).toContainText('incomplete or damaged');
  await page.goto(link);
  await expect(main(page)).toContainText('Somebody else wrote');
  await tap(page, 'Play it alone');
  await expect(page.getByRole('heading', { name: sentence })).toHaveAttribute('dir', 'auto');
  await tap(page, 'Next item');
  const guess = answerTextOf(twoAreLeftLesson, 0, 'wrong');
  await tap(page, guess);
  await page.reload();
  await press(page.getByRole('button', { name: /: Crash$/ }));
  await press(page.getByRole('button', { name: /: Write lunch/ }));
  await jumpToResult(page);
  await tap(page, 'Next step');
  await press(page.getByRole('button', { name: /: Restart$/ }));
  await tap(page, 'See the verdict');
  await tap(page, 'Next item');
  await tap(page, 'Drei {A}');
  await page.reload();
  await expect(now(page)).toContainText(/your answer.*You were right.*Hälfte/s);
  await expectAccessible(page);
  await tap(page, 'Next item');
  await tap(page, 'Next step');
  await tap(page, 'Next step');
  await tap(page, 'Finish');
  await expect(main(page)).toContainText('4 of 4 items done. 1 of 2 answers right.');
  const summary = String(await saved(page, 'Save'));
  expect(summary).toContain(guess);
  expect(summary).toContain('&lt;b&gt;quorum');

  const elsewhere = [
    { type: 'scenario', protocol: 'raft', name: 'figure-8-by-hand', title: byHand },
    { type: 'groups', protocol: 'raft', instruction: 'Crash your leader' },
  ] as const;
  await page.goto(`/${agendaLink({ version: 1, title: 'Woche 4', items: elsewhere })}`);
  await tap(page, 'Play it alone');
  await expect(now(page)).toContainText('do its tasks');
  await tap(page, 'Skip');
  await expect(main(page)).toContainText('Crash your leader');
  await tap(page, 'Skip');
  await expect(main(page)).toContainText('0 of 2 items done.');
});

test('a wall shows each kind of own item', async ({ page: wall }) => {
  await makeAgenda(wall, 'Woche 3', [question, { sentence }, { scenario }, { scenario: byHand }]);
  await startRoomWithAgenda(wall);
  await pressInSlideMenu(wall, 'Lessons');
  await wall.getByLabel('Keep a score').check();
  await wall.getByLabel('Save answers by name').check();
  await tap(wall, 'Close');
  await pressInSlideMenu(wall, 'Split into groups');
  await wall.getByRole('dialog').getByRole('textbox').fill('Crash two');
  await wall.reload();
  await pressInSlideMenu(wall, 'Split into groups');
  await expect(wall.getByRole('dialog').getByRole('textbox')).toHaveValue('Crash two');
  await tap(wall, 'Close');
  await pressNext(wall, 'Start the agenda');
  await expect(main(wall)).toContainText(question.question);
  await pressInSlideMenu(wall, 'Results');
  await expect(wall.getByLabel('save answers by name')).toBeChecked();
  await tap(wall, 'Close');
  await pressInSlideMenu(wall, 'Close the vote');
  await pressNext(wall, 'Go on');
  await expect(now(wall)).toContainText('The right answer is B: Drei {A}');
  await expect(now(wall)).toContainText('Mehr als die Hälfte.');
  await expect(main(wall)).toContainText('Scores:');
  await expectReadableWall(wall);

  await pressNext(wall, 'Next: Your sentence');
  await expect(wall.getByRole('heading', { name: sentence })).toBeVisible();
  await expectReadableWall(wall);
  await pressNext(wall, `Next: ${scenario}`);
  await expect(main(wall)).toContainText('Simulated in this page');
  await pressNext(wall, 'Next step');
  await expect(wall.getByTitle('step 2 of 3')).toBeVisible();
  await expectReadableWall(wall);
  await pressNext(wall, 'Next step');
  await pressNext(wall, `Next: ${byHand}`);
  await expect(main(wall)).toContainText('#/scenarios/raft/figure-8-by-hand');
  await pressNext(wall, 'Finish');
  await expect(wall.getByRole('heading', { name: 'What we found out' })).toBeVisible();
  await expect(main(wall)).toContainText(question.question);
});

/** A lecturer's own agenda, made in the page, and led from a phone or by the keys of a clicker. */
import type { BrowserContext, Locator, Page } from '@playwright/test';
import { twoAreLeft } from '#lib/lessons/content/crashes/two-are-left.ts';
import { makeAgenda, startRoomWithAgenda } from '../helpers/agenda.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { enterHall, startHall } from '../helpers/hall.ts';
import { answerOf, questionOf } from '../helpers/lessons.ts';
import { pairRemote } from '../helpers/remote.ts';
import { expectEpoch, giveName, lever, press } from '../helpers/room.ts';
import { epochOf } from '../helpers/screen.ts';

const phone = { width: 360, height: 720 };
const question = 'Wie viele von fünf bilden ein Quorum?';
const note = 'Let them talk in pairs.';
const ownQuestion = { question, answers: ['Zwei', 'Drei'], right: 1, note };
const sentence = 'Danke fürs Mitmachen.';

const tap = (page: Page, name: string) => press(lever(page, name));
const shows = (page: Page, text: string | RegExp) =>
  expect(page.locator('main')).toContainText(text);
const votesSoFar = (remote: Page): Locator => remote.getByRole('list', { name: 'Votes so far' });

async function joinAs(context: BrowserContext, code: string, name: string): Promise<Page> {
  const page = await context.newPage();
  await page.setViewportSize(phone);
  await page.goto(`/#/r/${code}`);
  await giveName(page, name);
  return page;
}

test('a phone pairs from the hall, and leads an own agenda with an own question', async ({
  context,
  page: wall,
}) => {
  test.slow();
  await makeAgenda(wall, 'Quoren', [ownQuestion, { lesson: twoAreLeft.title }, { sentence }]);
  const code = await startRoomWithAgenda(wall);
  await wall.getByLabel('Open a hall for hundreds').check();
  await press(wall.getByRole('radio', { name: /Be a screen/ }));
  const ben = await joinAs(context, code, 'Ben');
  const remote = await pairRemote(wall, code);

  await tap(remote, 'Start the agenda');
  await shows(wall, question);
  await expect(remote.getByRole('region', { name: 'Notes' })).toContainText(note);
  await expect(lever(wall, 'Notes')).toHaveCount(0);
  await expect(wall.locator('body')).not.toContainText(note);
  await shows(wall, '0 of 1 have answered');
  await tap(ben, 'Zwei');
  await expect(votesSoFar(remote)).toContainText(/Zwei\s+1\s+Drei\s+✓ right\s+0/);
  await tap(remote, 'Ask again');
  await shows(ben, 'The same question again');
  await remote.reload();
  await tap(ben, 'Drei');
  await expect(votesSoFar(remote)).toContainText(/Zwei\s+1 →\s+0\s+Drei\s+✓ right\s+0 →\s+1/);
  await expect(remote.getByRole('timer')).toContainText(/\d of \d+ min/);
  await expectAccessible(remote);
  await tap(remote, 'Go on');
  await shows(wall, 'Drei');

  await tap(remote, `Next: ${twoAreLeft.title}`);
  await shows(wall, questionOf(twoAreLeft, 0).text);
  // The lesson's cluster starts a moment after its question, and a new epoch ends a freeze.
  await expect.poll(() => epochOf(remote)).toBe(1);
  await tap(remote, 'Freeze');
  await expect(lever(wall, 'Unfreeze')).toBeVisible();
  await tap(remote, 'Unfreeze');
  await tap(remote, 'Blank the wall');
  await shows(wall, 'We will be back in a moment');
  await tap(remote, 'Show the wall');
  const bots = (page: Page) => page.evaluate(() => globalThis.synod.screens.all.length - 1);
  expect(await bots(wall)).toBeGreaterThan(0);
  expect(await bots(remote)).toBe(0);

  await press(
    remote.getByRole('region', { name: 'Agenda' }).getByRole('button', { name: 'Go' }).last(),
  );
  await tap(remote, 'Go there?');
  await shows(ben, sentence);
  await wall.close();
  await shows(remote, 'Not connected to the wall');
  await tap(remote, 'Lead from this device');
  await tap(remote, 'Finish');
  await shows(remote, 'The summary of the lessons');
});

test('a remote shows the hands of the hall, names the guest who wrote a value, and removes both', async ({
  context,
  page: wall,
}) => {
  const link = `/${await startHall(wall)}`;
  await shows(wall, 'Nobody has come yet');
  const remote = await pairRemote(wall, wall.url().slice(-6));
  await wall.evaluate(() => globalThis.synod.screen?.orders.addBots(3));
  await wall.evaluate(() => globalThis.synod.screen?.orders.start());
  const ben = await context.newPage();
  const eve = await context.newPage();
  await enterHall(ben, link, 'Ben');
  await enterHall(eve, link, 'Eve');
  await tap(ben, 'Raise my hand');
  await shows(remote, '1 raised hand: Ben');
  await eve.getByLabel('Key').fill('lunch');
  await eve.getByLabel('Value').fill('rude');
  await tap(eve, 'Write');
  await shows(ben, 'lunch = rude');

  await press(remote.getByRole('button', { name: /^People/ }));
  await expect(remote.getByText('2 here, 1 hand raised')).toBeVisible();
  const written = remote.getByRole('region', { name: 'Latest keys and values' });
  await expect(async () => {
    await tap(remote, 'Refresh');
    expect(await written.innerText()).toMatch(/rude\s+value by Eve \(says Ana\)\s+Hide/);
  }).toPass();
  await tap(remote, 'Remove Eve');
  await expect(eve.getByText('The facilitator removed you from this room')).toBeVisible();
  for (const page of [ben, wall]) await expect(page.locator('body')).not.toContainText('rude');
  await tap(remote, 'Give a seat to the raised hand');
  await expectEpoch(ben, 2);
});

/** Waits until the next step is possible, and holds the key down. */
async function holdKey(wall: Page, label: string): Promise<void> {
  await wall.bringToFront();
  await expect(lever(wall, label)).toBeEnabled();
  await wall.keyboard.down('PageDown');
  await wall.keyboard.down('PageDown');
  await wall.keyboard.up('PageDown');
}

/** Use it only where a second press must do nothing even after a stall. */
async function clickTwice(wall: Page, label: string): Promise<void> {
  await holdKey(wall, label);
  await wall.keyboard.press('PageDown');
}

test('a clicker leads an own agenda; double presses skip nothing, and PageUp loses nothing', async ({
  context,
  page: wall,
}) => {
  test.slow();
  await makeAgenda(wall, 'Quoren', [ownQuestion, { lesson: twoAreLeft.title }]);
  const code = await startRoomWithAgenda(wall);
  await press(wall.getByRole('radio', { name: /Be a screen/ }));
  const ben = await joinAs(context, code, 'Ben');
  await shows(wall, 'Ben');
  await wall.bringToFront();
  await wall.keyboard.press('PageDown');
  await shows(wall, question);

  await clickTwice(wall, 'Start the countdown');
  await shows(wall, /\d+ s left/);
  await expect
    .poll(
      async () => (
        await wall.keyboard.press('ArrowRight'),
        wall.getByRole('alert').allInnerTexts()
      ),
      { intervals: [500] },
    )
    .toContainEqual(expect.stringContaining('Nobody has answered yet'));
  await tap(ben, 'Drei');
  await holdKey(wall, 'Go on');
  await clickTwice(wall, `Next: ${twoAreLeft.title}`);
  await tap(ben, answerOf(twoAreLeft, 0, 'right'));
  await expect(lever(wall, 'Go on')).toBeVisible();

  await wall.bringToFront();
  await wall.keyboard.press('PageUp');
  for (const page of [wall, ben]) await shows(page, question);
  await wall.keyboard.press('F5');
  await wall.keyboard.press('PageDown');
  await shows(wall, '1 of 1 have answered');
  await holdKey(wall, 'Go on');
  await clickTwice(wall, 'Let a bot do it');
  await holdKey(wall, 'Next step');
  await expect(lever(wall, 'Let a bot do it')).toBeVisible();
  await wall.keyboard.press('PageUp');
  await expect(wall.getByRole('region', { name: 'Picture of the result' })).toBeVisible();
  await expect(wall.getByRole('list', { name: 'Predictions' })).toContainText('right');
  expect(await epochOf(wall)).toBe(1);

  await press(wall.getByRole('button', { name: /^Play again \(\d+ s\)$/ }));
  await press(wall.getByRole('button', { name: /^Restart the step\? About \d+ s$/ }));
  await expect.poll(() => epochOf(wall)).toBe(2);
  await expect(lever(wall, 'Let a bot do it')).toBeVisible();
});

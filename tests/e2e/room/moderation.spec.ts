/**
 * A facilitator takes rude names and values off all screens, in two presses (T6). Only real tabs show that nothing of them
 * stays in the document of another guest. The rules are in room-simulation/stories/basics/moderation.test.ts.
 */
import type { Locator, Page } from '@playwright/test';
import { signalingSocketPath } from '#signaling/rules/messages.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { testIdentity } from '../../signaling/test-identity.ts';
import { TestTab as Socket } from '../../signaling/live-server.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { lessonQuestionOf } from '../../features/workshop/lessons/lesson-text.ts';
import {
  beScreen,
  expectCommandDone,
  expectLinked,
  namesWithJoiners,
  joinRoom,
  buttonNamed,
  press,
  sendCommand,
  startEpoch,
  startRoom,
  waitCommitted,
  writeKey,
} from '../helpers/room.ts';
import { expectNodeStatus, readRoomView } from '../helpers/screen.ts';
import { builtVersion } from '../helpers/upgrade.ts';
import { pressInSlideMenu } from '../helpers/slide-foot.ts';
import { closeTimeline, openTimeline, operationOn } from '../helpers/timeline.ts';
import { nonEmpty } from '../../setup/present.ts';

const sheetOf = (page: Page): Locator => page.getByRole('dialog', { name: 'People' });
const buttonIn = (page: Page, name: string): Locator =>
  sheetOf(page).getByRole('button', { name, exact: true });

/** Waits until no text, title or label of the page contains `word`. */
async function expectNoTrace(page: Page, word: string): Promise<void> {
  await page.bringToFront();
  const find = (source: string) => {
    const html = document.documentElement.outerHTML;
    const index = html.search(new RegExp(source));
    return index < 0 ? null : html.slice(Math.max(0, index - 60), index + 60);
  };
  await expect.poll(() => page.evaluate(find, `${word}|\ufdd0`)).toBeNull();
}

/** The same with each tab of the inspector open, at the last commit, in all pictures of the past, and on the timeline. */
async function expectNoTraceAnywhere(page: Page, word: string): Promise<void> {
  await expectNoTrace(page, word);
  for (const tab of ['Events', 'Steps', 'Replica', 'Lies', 'Measured', 'Log'] as const) {
    await openDetails(page, tab);
    await expectNoTrace(page, word);
  }
  const events = (await readRoomView(page, 'events')) ?? [];
  const moment = events.findLast(({ tone }) => tone === 'commit')?.moment ?? 0;
  await page.evaluate((to) => synod.screen?.timeTravel.show(to), moment);
  await expectNoTrace(page, word);
  const past = await page.evaluate(() => {
    const { moments, events } = synod.screen.timeTravel.run;
    return JSON.stringify([moments, events]);
  });
  expect(past).not.toMatch(new RegExp(word));
  await page.evaluate(() => synod.screen?.timeTravel.live());
  // The timeline keeps tags, and filters them when it draws.
  await openTimeline(page);
  for (const row of nonEmpty(await page.getByRole('slider', { name: /^Operations of/ }).all())) {
    await row.press('End');
    await expect(operationOn(page)).toBeVisible();
    await expectNoTrace(page, word);
  }
  await closeTimeline(page);
}

test(
  '[T6] no screen keeps the name or the values of a removed guest',
  { tag: '@tabs' },
  async ({ page, context }) => {
    const ana = { name: 'Ana', page };
    const zoe = { name: namesWithJoiners[0], page: await context.newPage() };
    const eve = { name: 'RUDE NAME', page: await context.newPage() };
    const code = await startRoom(ana.page, ana.name);
    for (const guest of [zoe, eve]) await joinRoom(guest.page, { code, url: '' }, guest.name);
    await expectLinked(ana.page, 3);
    await startEpoch({ tabs: [ana, zoe, eve] });
    for (const { name } of [zoe, eve]) await expectNodeStatus(zoe.page, name, /./);
    await writeKey(zoe.page, 'chat', 'hi');
    await sendCommand(eve.page, 'append chat = RUDE');
    await expectCommandDone(eve.page, 'append chat = RUDE');
    await press(zoe.page.getByLabel(/^Command,/));
    await press(buttonNamed(zoe.page, 'Use fields'));
    await zoe.page.getByLabel('Operation').selectOption('append');
    await zoe.page.getByLabel('Key', { exact: true }).fill('chat');
    await zoe.page.getByLabel('Text to add').fill(' hello');
    await press(buttonNamed(zoe.page, 'Send append'));
    await waitCommitted([ana, zoe], 'chat', 'hiRUDE hello');
    await writeKey(eve.page, 'RUDEKEY', 'RUDE VALUE');
    await writeKey(zoe.page, 'note', 'OOPS');
    await waitCommitted([ana, zoe], 'note', 'OOPS');

    await press(buttonNamed(ana.page, 'People'));
    await expect(sheetOf(ana.page)).toContainText('value by RUDE NAME');
    await press(buttonIn(ana.page, 'Hide OOPS'));
    await waitCommitted([zoe], 'note', '(hidden)');
    await press(buttonIn(ana.page, 'Remove RUDE NAME'));
    await expectNoTrace(ana.page, 'RUDE|OOPS');
    await expectNoTraceAnywhere(zoe.page, 'RUDE|OOPS');
    await waitCommitted([zoe], 'chat', '(hidden)');
  },
);

test('[T6] in the middle of a lesson, People renames, blanks the wall and draws names', async ({
  page: wall,
  baseURL,
  atEnd,
}) => {
  const code = await startRoom(wall, 'Ana');
  await beScreen(wall);
  await pressInSlideMenu(wall, 'Lessons');
  await press(wall.getByRole('button', { name: twoAreLeftLesson.title }));
  const question = wall.getByText(lessonQuestionOf(twoAreLeftLesson, 0).text).first();
  await expect(question).toBeVisible();
  for (const name of ['Ben', 'RUDE NAME']) {
    const url = `${(baseURL ?? '').replace('http', 'ws')}${signalingSocketPath}`;
    const guest = await Socket.connect(url, { version: builtVersion() });
    atEnd(() => guest.socket.terminate());
    await guest.join(code, testIdentity(name));
  }

  await pressInSlideMenu(wall, 'People');
  await expect(sheetOf(wall)).toContainText('RUDE NAME');
  await press(buttonIn(wall, 'Blank the wall'));
  await expect(question).toBeHidden();
  await expectNoTrace(wall, 'RUDE');
  await expectAccessible(wall);
  await press(buttonIn(wall, 'Rename RU…'));
  await press(buttonIn(wall, 'Show the wall'));
  await expect(buttonIn(wall, 'Rename Ben')).toBeVisible();
  await expectNoTrace(wall, 'RUDE');
  await wall.keyboard.press('Escape');
  await expect(question).toBeVisible();

  await wall.keyboard.press('p');
  await press(buttonIn(wall, 'Draw all names'));
  await expectNoTrace(wall, String.raw`\b(Ana|Ben)\b`);
});

/** The time bar: a room's past while the room goes on, on one screen and on all. */
import type { Locator, Page } from '@playwright/test';
import { control, myReplica } from '../helpers/controls.ts';
import { expect, test } from '../helpers/fixtures.ts';
import {
  at,
  commandLine,
  expectDone,
  openRoom,
  press,
  steadyPace,
  stored,
  waitForLeader,
  without,
  write,
} from '../helpers/room.ts';
import { events, expectSameLogs, expectStanding, view } from '../helpers/screen.ts';

const bar = (page: Page): Locator => page.getByRole('region', { name: 'Time bar' });
const backToLive = (page: Page): Locator => page.getByRole('button', { name: /^Back to live/ });

const notCrashed = /^(?!crashed)./;

/** Shows the moment of the first event that says `text`. */
const goTo = (page: Page, text: RegExp): Promise<void> =>
  press(events(page).locator('p', { hasText: text }).locator('time').first());

const nextPicture = (page: Page): Promise<void> =>
  page.evaluate(() => {
    const lookBack = globalThis.synod.screen?.lookBack;
    lookBack?.stepMilestone(
      1,
      lookBack.run.moments.map(({ at }) => at),
    );
  });

test('an old leader and its dropped entry are seen again while writes go on, on one screen and on all', async ({
  context,
}) => {
  const { tabs } = await openRoom(context, 3, { profile: steadyPace });
  const facilitator = at(tabs, 0);
  const old = await waitForLeader(tabs);
  // Both at once: a leader without links steps down after one election timeout, and then appends nothing.
  await control(old.page, 'Cut').evaluate((button: HTMLElement) => {
    button.click();
    globalThis.synod.screen?.session.controls.perform({
      type: 'send',
      command: { op: 'put', key: 'fate', value: 'dropped' },
    });
  });
  const others = without(tabs, old);
  const next = await waitForLeader(others);
  const third = at(without(others, next), 0);
  const elected = new RegExp(`${next.name} leads term ${next.term}`);
  await write(next.page, 'fate', 'kept');
  await expectStanding(next.page, old.name, /^stale/);
  await press(control(old.page, 'Heal'));
  // Its client sends the write again, and the new leader takes it.
  await expectDone(old.page, 'put fate = dropped');
  await expectSameLogs([old.page, next.page]);
  await press(control(third.page, 'Crash'));
  for (const { page } of tabs) await expectStanding(page, third.name, /^crashed/);

  const droppedOn = (page: Page) => page.getByTitle(new RegExp(`^${old.name}, .*dropped`));
  // The old leader's screen knew all the time; the others heard only when its links were healed.
  await press(commandLine(old.page, 'put fate = dropped').getByRole('button'));
  // The screen may have drawn the command before the trace of its entry came.
  await expect(backToLive(old.page)).toBeVisible();
  while (!(await droppedOn(old.page).isVisible())) await nextPicture(old.page);
  await goTo(next.page, elected);
  for (const { page } of [old, next]) {
    await expectStanding(page, old.name, /^leader/);
    await expectStanding(page, third.name, notCrashed);
    await expect(droppedOn(page)).toContainText(/removed .* later/);
    await expect(bar(page)).toContainText('the room goes on');
    // If it crashed, the room would lose its quorum, and the write below would get no answer.
    await press(control(page, 'Crash'));
    await expect(myReplica(page)).toContainText('You are looking back.');
  }
  await press(old.page.getByRole('button', { name: 'Play', exact: true }));

  // The room goes on, and a screen in the past knows it.
  await write(third.page, 'more', 'writes');
  await expect.poll(async () => (await view(next.page, 'store')).total).toBe(2);
  await expect(stored(next.page, 'more').first()).toHaveText('–');
  for (const { page } of [old, next]) {
    await page.keyboard.press('Escape');
    await expect(stored(page, 'more')).toHaveText('writes');
    await expectStanding(page, third.name, /^crashed/);
  }

  // The facilitator takes everybody along, and whoever wants to may leave.
  await goTo(facilitator.page, /leads term/);
  await press(facilitator.page.getByRole('button', { name: 'Show this to everybody' }));
  for (const { page } of without(tabs, facilitator)) {
    await expect(bar(page)).toContainText(`${facilitator.name} shows you this`);
    await expectStanding(page, third.name, notCrashed);
  }
  const guest = at(without(tabs, facilitator), 0);
  await press(backToLive(guest.page));
  await expect(backToLive(guest.page)).toHaveCount(0);
  await press(facilitator.page.getByRole('button', { name: 'Play', exact: true }));
  await press(backToLive(facilitator.page));
  for (const { page } of tabs) await expect(backToLive(page)).toHaveCount(0);
});

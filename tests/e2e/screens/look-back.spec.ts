/** The time bar of a running room, in one tab with bots. The stories say what each screen knows of the past. */
import type { Locator, Page } from '@playwright/test';
import { present } from '../../setup/present.ts';
import { showScreenOf, startWithBots, writeElsewhere } from '../helpers/bots.ts';
import { control, myReplica } from '../helpers/controls.ts';
import { expect, test } from '../helpers/fixtures.ts';
import {
  commandLine,
  expectDone,
  lever,
  press,
  steadyPace,
  stored,
  write,
} from '../helpers/room.ts';
import { events, expectStanding, leader } from '../helpers/screen.ts';

const bar = (page: Page): Locator => page.getByRole('region', { name: 'Time bar' });
const backToLive = (page: Page): Locator => page.getByRole('button', { name: /^Back to live/ });

const nextPicture = (page: Page): Promise<void> =>
  page.evaluate(() => {
    const lookBack = globalThis.synod.screens.shown?.lookBack;
    lookBack?.stepMilestone(
      1,
      lookBack.run.moments.map(({ at }) => at),
    );
  });

test('a leader that was cut off sees its dropped entry again, and cannot be crashed in the past', async ({
  page,
}) => {
  await startWithBots(page, 3, { profile: steadyPace });
  await expect.poll(() => leader(page)).not.toBeNull();
  const { name } = present(await leader(page));
  await showScreenOf(page, name);
  // Both at once: a leader without links steps down after one election timeout, and then appends nothing.
  await control(page, 'Cut').evaluate((button: HTMLElement) => {
    button.click();
    globalThis.synod.screens.shown?.session.controls.perform({
      type: 'send',
      command: { op: 'put', key: 'fate', value: 'dropped' },
    });
  });
  await writeElsewhere(page, 'other', 'kept');
  await press(control(page, 'Heal'));
  await expectDone(page, 'put fate = dropped');

  const dropped = page.getByTitle(new RegExp(`^${name}, .*dropped`));
  await press(commandLine(page, 'put fate = dropped').getByRole('button'));
  await expect(bar(page)).toContainText('the room goes on');
  // The screen may have drawn the command before the trace of its entry came.
  while (!(await dropped.isVisible())) await nextPicture(page);
  await expect(dropped).toContainText(/removed .* later/);
  await expectStanding(page, name, /^leader/);
  await press(control(page, 'Crash'));
  await expect(myReplica(page)).toContainText('You are looking back.');
  await page.keyboard.press('Escape');
  await expect(stored(page, 'fate')).toHaveText('dropped');
  await expect(control(page, 'Crash')).toBeVisible();
});

test('the facilitator shows a moment to everybody, plays it, and goes back to live', async ({
  page,
}) => {
  await startWithBots(page, 3);
  await write(page, 'lunch', 'soup');
  await press(
    events(page)
      .locator('p', { hasText: /leads term/ })
      .locator('time')
      .first(),
  );
  await press(lever(page, 'Show this to everybody'));
  await showScreenOf(page, 'Bot 1');
  await expect(bar(page)).toContainText('Ana shows you this');
  await press(backToLive(page));
  await expect(bar(page)).toContainText('Live');
  await showScreenOf(page, 'Ana');
  await expect(lever(page, 'Everybody sees this')).toBeVisible();
  // The past is played until it has reached the present.
  await page.getByLabel(/^Speed/).press('End');
  await press(lever(page, 'Play'));
  await expect(backToLive(page)).toHaveCount(0);
});

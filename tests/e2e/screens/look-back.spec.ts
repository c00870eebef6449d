/** The time bar of a running room, in one tab with bots. The stories say what each screen knows of the past. */
import type { Locator, Page } from '@playwright/test';
import { present } from '../../setup/present.ts';
import { showScreenOf, startWithBots, writeAsBackgroundMember } from '../helpers/bots.ts';
import { controlButton, myReplicaPanel } from '../helpers/controls.ts';
import { closeDetails, openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import {
  expectCommandDone,
  buttonNamed,
  press,
  steadyPace,
  storedValueCell,
  writeKey,
} from '../helpers/room.ts';
import { eventList, expectNodeStatus, leaderNode } from '../helpers/screen.ts';
import { openTimeline } from '../helpers/timeline.ts';

const bar = (page: Page): Locator => page.getByRole('region', { name: 'Time bar' });
const backToLive = (page: Page): Locator => page.getByRole('button', { name: /^Back to live/ });

const nextPicture = (page: Page): Promise<void> =>
  page.evaluate(() => {
    const timeTravel = globalThis.synod.screens.current?.timeTravel;
    const next = timeTravel?.run.moments.find(({ at }) => at > timeTravel.position);
    if (next) timeTravel?.show(next.at);
  });

test('a leader that was cut off sees its dropped entry again, and cannot be crashed in the past', async ({
  page,
}) => {
  await startWithBots(page, 3, { profile: steadyPace });
  await expect.poll(() => leaderNode(page)).not.toBeNull();
  const { name } = present(await leaderNode(page));
  await showScreenOf(page, name);
  // Both at once: a leader without links steps down after one election timeout, and then appends nothing.
  await controlButton(page, 'Cut off').evaluate((button: HTMLElement) => {
    button.click();
    globalThis.synod.screens.current?.session.controls.perform({
      type: 'send',
      command: { op: 'put', key: 'fate', value: 'dropped' },
    });
  });
  await writeAsBackgroundMember(page, 'other', 'kept');
  await press(controlButton(page, 'Reconnect'));
  await expectCommandDone(page, 'put fate = dropped');

  await openDetails(page, 'Log');
  const dropped = page
    .getByLabel('Logs as known later')
    .getByTitle(new RegExp(`^${name}, .*dropped`));
  await openTimeline(page);
  await press(page.getByRole('button', { name: /put fate = dropped/ }));
  await press(buttonNamed(page, 'Show on the stage'));
  await expect(bar(page)).toContainText('the room goes on');
  // The screen may have drawn the command before the trace of its entry came.
  while (!(await dropped.isVisible())) await nextPicture(page);
  await expect(dropped).toContainText(/removed .* later/);
  await expectNodeStatus(page, name, /^leader/);
  await expect(controlButton(page, 'Crash')).toBeDisabled();
  await expect(myReplicaPanel(page)).toContainText('You are looking back.');
  await page.keyboard.press('Escape');
  await expect(storedValueCell(page, 'fate')).toHaveText('dropped');
  await expect(controlButton(page, 'Crash')).toBeEnabled();
});

test('the facilitator shows a moment to everybody, plays it, and goes back to live', async ({
  page,
}) => {
  await startWithBots(page, 3);
  await writeKey(page, 'lunch', 'soup');
  await openDetails(page, 'Events');
  await press(
    eventList(page)
      .locator('p', { hasText: /leads term/ })
      .locator('time')
      .first(),
  );
  await press(buttonNamed(page, 'Show this to everybody'));
  await showScreenOf(page, 'Bot 1');
  await expect(bar(page)).toContainText('Ana shows you this');
  await press(backToLive(page));
  await expect(buttonNamed(page, 'Look back')).toBeVisible();
  await showScreenOf(page, 'Ana');
  await expect(buttonNamed(page, 'Everybody sees this')).toBeVisible();
  // The past is played until it has reached the present.
  await page.getByLabel(/^Speed/).press('End');
  await press(buttonNamed(page, 'Play'));
  await expect(backToLive(page)).toHaveCount(0);
});

test('in a large room, a guest’s phone gets all steps only for its inspector, and its time bar says so', async ({
  page,
}) => {
  await startWithBots(page, 9, { profile: steadyPace });
  await page.setViewportSize({ width: 360, height: 640 });
  // A brief batch does not say whom its replica has heard.
  const isNextBatchFull = () =>
    page.evaluate(() => {
      const session = globalThis.synod.screens.current?.session;
      return new Promise((resolve) => {
        session?.listen((event) => {
          if (event.type !== 'steps' || event.from === session.id) return;
          resolve(Object.keys(event.batch.heard).length > 0);
        });
      });
    });
  await showScreenOf(page, 'Bot 1');
  await openDetails(page, 'Steps');
  await expect.poll(isNextBatchFull).toBe(true);
  await closeDetails(page);
  await expect.poll(isNextBatchFull).toBe(false);
  await press(buttonNamed(page, 'Look back'));
  await expect(bar(page).getByText('you see only some messages')).toBeVisible();
});

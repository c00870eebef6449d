/** The controls of one's own replica and links, in one tab with bots. */
import type { Page } from '@playwright/test';
import { control, healMyLinks, myReplica } from '../helpers/controls.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { cutOff, electionMs, myLinks, press, write } from '../helpers/room.ts';
import { startWithBots } from '../helpers/bots.ts';
import { events, expectStanding, memberId, vitals } from '../helpers/screen.ts';

/** The longest timer in the replica's worker, in true ms. A worker tells its timers only while it is frozen. */
async function longestTimerMs(page: Page): Promise<number> {
  const freeze = (isFrozen: boolean) =>
    page.evaluate((on) => globalThis.synod.screen?.session.run?.setFrozen(on), isFrozen);
  await freeze(true);
  const longest = await page.waitForFunction(
    () => globalThis.synod.screen?.session.run?.waiting?.timers.at(-1)?.ticks,
    null,
    { polling: 50 },
  );
  await freeze(false);
  return Number(await longest.jsonValue());
}

test('a person pauses the replica, cuts it off, and gives a link faults', async ({ page }) => {
  await startWithBots(page, 3);
  await press(control(page, 'Pause'));
  await expectStanding(page, 'Ana', /^paused/);
  await press(control(page, 'Wake'));
  await press(control(page, 'Cut'));
  await expect(vitals(page)).toContainText('cannot commit');
  await expectStanding(page, 'Bot 1', /^stale/);
  await press(control(page, 'Heal'));
  await expect(vitals(page)).toContainText('3 seats, 3 heard, 2 needed');

  await cutOff(page, [{ name: 'Bot 1', page }]);
  const links = await myLinks(page);
  await expect(links.getByRole('button', { name: 'Heal the cut to Bot 1' })).toBeVisible();
  await press(links.getByRole('button', { name: 'Bot 2 no fault' }));
  // All dials move before the screen is drawn again, and none may undo another.
  await links.getByRole('slider').evaluateAll((dials: HTMLInputElement[]) => {
    for (const dial of dials) {
      dial.value = dial.max === '1' ? '0.25' : '50';
      dial.dispatchEvent(new Event('input', { bubbles: true }));
    }
  });
  await expect(links.locator('output')).toHaveText(['50 ms', '50 ms', '25 %', '25 %', '25 %']);
  await expect(links).toContainText('loses 25 %');
  await healMyLinks(page);
  await expect(links.getByText('no fault')).toHaveCount(2);
});

test('[CK3] a reload keeps the seat, its log and the slow clock of its worker', async ({
  page,
}) => {
  await startWithBots(page, 3);
  await write(page, 'lunch', 'tea');
  await expect(page.getByRole('region', { name: 'Logs' })).toContainText('tea');
  await press(control(page, 'Clock…'));
  await press(myReplica(page).getByRole('radio', { name: '1/100×' }));
  await expect(myReplica(page)).toContainText('a read by lease may be stale');
  await press(control(page, 'Run my clock at 1/100×'));
  await expectStanding(page, 'Ana', /slow clock 1\/100×/);

  const id = await memberId(page);
  await page.reload();
  await expect(events(page)).toContainText(/Ana is back with term [1-9]\d* and [1-9]\d* entr/);
  expect(await memberId(page)).toBe(id);
  expect(await longestTimerMs(page)).toBeGreaterThanOrEqual(25 * electionMs('wifi'));
  await press(control(page, 'Reset clock'));
  await expectStanding(page, 'Ana', /^(?!.*clock)./);
});

/** The controls of one's own replica and links, in one tab with bots. */
import type { Page } from '@playwright/test';
import { controlButton, healMyLinks, myReplicaPanel } from '../helpers/controls.ts';
import { openDetails } from '../helpers/details.ts';
import { openDesk } from '../helpers/desk.ts';
import { expect, test } from '../helpers/fixtures.ts';
import {
  pressInMoreFaults,
  cutOff,
  electionTimeoutMs,
  openMyLinks,
  press,
  writeKey,
} from '../helpers/room.ts';
import { startWithBots } from '../helpers/bots.ts';
import { eventList, expectNodeStatus, readMemberId, quorumLine } from '../helpers/screen.ts';

/** What is left of the longest timer in the replica's worker, in true ms. Its desk tells that while it is frozen. */
async function longestTimerMs(page: Page): Promise<number> {
  const freeze = (isFrozen: boolean) =>
    page.evaluate(
      (on) => globalThis.synod.screen?.session.run?.setTime(on ? 'frozen' : 'running'),
      isFrozen,
    );
  await openDesk(page);
  await freeze(true);
  const longest = await page.waitForFunction(
    () => globalThis.synod.screen?.view?.desk?.desk?.timers.at(-1)?.leftTicks,
    null,
    { polling: 50 },
  );
  await freeze(false);
  return Number(await longest.jsonValue());
}

test('a person pauses the replica, cuts it off, and gives a link faults', async ({ page }) => {
  await startWithBots(page, 3);
  await pressInMoreFaults(page, 'Pause');
  await expectNodeStatus(page, 'Ana', /^paused/);
  await press(controlButton(page, 'Wake'));
  await press(controlButton(page, 'Cut off'));
  await expect(myReplicaPanel(page)).toContainText('Cut off.');
  await expectNodeStatus(page, 'Bot 1', /no news/);
  await press(controlButton(page, 'Reconnect'));
  await expect(quorumLine(page)).toContainText('3 replicas, 3 reachable, 2 needed');

  await cutOff(page, [{ name: 'Bot 1', page }]);
  const links = await openMyLinks(page);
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
  await writeKey(page, 'lunch', 'tea');
  await expect(page.getByRole('region', { name: 'Log strip' })).toContainText('tea');
  await pressInMoreFaults(page, 'Clock…');
  await press(myReplicaPanel(page).getByRole('radio', { name: '1/100×' }));
  await expect(myReplicaPanel(page)).toContainText('a read by lease may be stale');
  await press(controlButton(page, 'Run my clock at 1/100×'));
  await expectNodeStatus(page, 'Ana', /slow clock 1\/100×/);

  const id = await readMemberId(page);
  await page.reload();
  await openDetails(page, 'Events');
  await expect(eventList(page)).toContainText(/Ana is back with term [1-9]\d* and [1-9]\d* entr/);
  expect(await readMemberId(page)).toBe(id);
  expect(await longestTimerMs(page)).toBeGreaterThanOrEqual(25 * electionTimeoutMs('wifi'));
  await press(controlButton(page, 'Reset clock'));
  await expectNodeStatus(page, 'Ana', /^(?!.*clock)./);
});

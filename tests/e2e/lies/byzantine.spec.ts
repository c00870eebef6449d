/**
 * The controls for lies in a room of PBFT. Only real tabs show that a tab which the browser has cloned finds the tab that
 * holds its seat, and can become its twin.
 */
import { startWithBots } from '../helpers/bots.ts';
import { controlButton, pressInRoomMenu } from '../helpers/controls.ts';
import { openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { declaredFaults, expectLying, startLying } from '../helpers/forensics.ts';
import { blockRequests } from '../helpers/block-requests.ts';
import { commandOutcomeLine, buttonNamed, press, sendCommand, writeKey } from '../helpers/room.ts';
import { expectNodeStatus } from '../helpers/screen.ts';

test('[G13] a replica loads its lie and tells it, until the facilitator forbids lies', async ({
  page,
}) => {
  await startWithBots(page, 4, { protocol: 'pbft' });
  await writeKey(page, 'colour', 'teal');
  await openDetails(page, 'Lies');
  const release = await blockRequests(page, '**/workers/**');
  const loading = expect(page.getByText('Your replica loads its lie')).toBeVisible();
  await Promise.all([startLying(page, 'G13'), loading.then(release)]);
  await sendCommand(page, 'get colour');
  await expect(commandOutcomeLine(page, 'get colour')).toContainText('acknowledged: teal');
  await expect(page.getByRole('list', { name: 'Lies told' })).toContainText('sent answer');
  await expectNodeStatus(page, 'Ana', /\blying\b(?! disk)/);

  const refusal = page.getByText('The facilitator does not allow lies.');
  await pressInRoomMenu(page, 'Forbid lies');
  await expect(page.getByText('Your replica is honest again')).toBeVisible();
  await expect(page.getByText('No lies', { exact: true })).toBeVisible();
  await press(controlButton(page, 'Lie…'));
  await expect(refusal).toBeVisible();
  await pressInRoomMenu(page, 'Allow lies');
  await expect(page.getByText('No lies', { exact: true })).toBeHidden();
  await expect(refusal).toBeHidden();
  await press(controlButton(page, 'Lie…'));
  await expect(buttonNamed(page, 'Start lying')).toBeVisible();
});

test(
  '[G9] a cloned tab is a twin, and is declared as Byzantine',
  { tag: '@tabs' },
  async ({ context, page }) => {
    await startWithBots(page, 4, { protocol: 'pbft' });
    const opened = context.waitForEvent('page');
    await page.evaluate(() => void window.open(location.href));
    const copy = await opened;
    await press(copy.getByRole('button', { name: 'Be its twin' }));
    await expect(copy.getByRole('heading', { level: 1 })).toHaveText('You are twins now');
    await expectLying(page, 'G9');
    expect(await declaredFaults(page)).toEqual([
      expect.stringContaining('Ana runs twice with one key'),
    ]);
  },
);

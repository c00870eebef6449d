/** The common coin: real threshold keys in real workers, and the attack on it. */
import { changeCluster } from '../helpers/alone.ts';
import { myPartPanel, openMyPart, playFastest } from '../helpers/controls.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { waitTimeoutMs } from '../helpers/timeout.ts';
import {
  chooseProtocol,
  fillUpWithBots,
  buttonNamed,
  press,
  startEpoch,
  startRoom,
  turnOnOption,
} from '../helpers/room.ts';

test('bots are dealt their parts too, and give their shares by themselves', async ({ page }) => {
  await startRoom(page, 'Leo');
  await chooseProtocol(page, 'commoncoin');
  await turnOnOption(page, 'People give their shares by hand');
  await expect(page.getByText('could know all coins')).toBeVisible();
  await fillUpWithBots(page, 4);
  await startEpoch({ tabs: [{ name: 'Leo', page }] });
  const myCoin = page.getByRole('region', { name: 'My coin' });
  const soup = page.getByRole('group', { name: 'My input' }).getByRole('button', { name: 'soup' });
  await expect(soup).toHaveAttribute('aria-disabled', 'false');
  await press(soup);
  await expect(myPartPanel(page)).toContainText('Your replica decided', {
    timeout: 2 * waitTimeoutMs,
  });
  await openMyPart(page);
  await expect(myCoin).toContainText('you: no share yet');
});

test('a person gives a share by hand', async ({ page }) => {
  const myCoin = page.getByRole('region', { name: 'My coin' });
  await page.goto('/#/alone/commoncoin');
  await changeCluster(page, () => turnOnOption(page, 'People give their shares by hand'));
  await playFastest(page);
  await press(buttonNamed(page, 'My coin'));
  await expect(buttonNamed(page, 'Give my share')).toHaveAttribute('aria-disabled', 'false');
  await press(buttonNamed(page, 'Give my share'));
  await expect(myCoin).toContainText('Round 1: One more share opens the coin.');
  await expect(myCoin).toContainText('you: share given');
  await expectAccessible(page);
});

test('[CCS1] the gallery leads to the attack, which loops without CONF and ends with it', async ({
  page,
}) => {
  const choose = (name: string) => press(page.getByRole('radio', { name, exact: true }));
  const coin = page.getByRole('region', { name: 'The coin', exact: true });
  await page.goto('/#/scenarios');
  await press(page.getByRole('link', { name: /^The attack on the coin/ }));
  await choose('For ever');
  await expect(coin).toContainText('Instance 1, round 4');
  await expect(coin).toContainText('The votes are not final');
  await expect(coin).not.toContainText('decides');
  await expectAccessible(page);
  await choose('With CONF');
  await expect(coin.getByText('decides soup')).toHaveCount(3);
});

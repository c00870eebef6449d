/** The screen of the store without consensus, in a tab with bots: lost writes, the check of the answers, and the wall. */
import { expectAccessible } from '../helpers/axe.ts';
import { performActionAtSeat, startWithBots } from '../helpers/bots.ts';
import { healMyLinks, pressInRoomMenu } from '../helpers/controls.ts';
import { openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import {
  commandOutcomeLine,
  buttonNamed,
  openMyLinks,
  press,
  sendCommand,
  storedValueCell,
  writeKey,
} from '../helpers/room.ts';
import { expectReadableWall } from '../helpers/wall.ts';
import { closeTimeline, openTimeline, verdictsOn } from '../helpers/timeline.ts';

test('[NCS1] [NCS2] both sides sell the car: the screen shows the lost write and the violation', async ({
  page,
}) => {
  await startWithBots(page, 2, { protocol: 'noconsensus' });
  const copies = await openDetails(page, 'Log');
  await writeKey(page, 'car', 'free');
  await expect(copies.locator('.cell', { hasText: 'free' })).toHaveCount(2);
  await openMyLinks(page);
  await press(buttonNamed(page, 'Cut off Bot 1'));
  await sendCommand(page, 'cas car = free -> mine');
  await expect(commandOutcomeLine(page, 'cas car')).toContainText('swapped');
  const command = { op: 'cas', key: 'car', expected: 'free', value: 'sold' } as const;
  await performActionAtSeat(page, 1, { type: 'send', command });
  // Ana is cut off, so only the screen of a bot shows the other side.
  await page.evaluate(() => synod.screens.choose(1));
  await expect(storedValueCell(page, 'car')).toHaveText('sold');
  await page.evaluate(() => synod.screens.choose(0));
  await expect(storedValueCell(page, 'car')).toHaveText('mine');

  await healMyLinks(page);
  await expect(storedValueCell(page, 'car')).toHaveText('sold');
  await expect(copies).toContainText('copies are equal.');
  await expect(copies).toContainText(/car: Your “mine” lost to Bot \d’s “sold”\./);
  await page.getByLabel(/^Command,/).focus();
  await expect(page.getByRole('status', { name: 'My lost writes' })).toContainText(
    /Your “mine” lost to Bot \d’s “sold”\./,
  );
  await expectAccessible(page);

  await openTimeline(page);
  await expect(verdictsOn(page)).toContainText('No order explains the answers.');
  await expect(page.getByRole('list', { name: /no order explains/ })).toContainText('cas car');
  await closeTimeline(page);

  await pressInRoomMenu(page, 'Wall screen');
  await expect(page.getByRole('region', { name: 'What decides' })).toContainText('sold');
  const cell = page.locator('.cell', { hasText: 'sold' }).first();
  await expect(cell).not.toHaveCSS('background-color', 'rgba(0, 0, 0, 0)');
  await expectReadableWall(page);
});

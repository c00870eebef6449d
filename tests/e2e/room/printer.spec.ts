/** The printer's screens in a room of one tab with bots. The stories in printer.test.ts have the behaviour. */
import type { Page } from '@playwright/test';
import { expectAccessible } from '../helpers/axe.ts';
import { pressInRoomMenu } from '../helpers/controls.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { pressByKeyboard } from '../helpers/keyboard.ts';
import { yourPageRegion, lastPrintedPage, statusRegion } from '../helpers/printer.ts';
import { beScreen, expectEpoch, buttonNamed, press, startRoom } from '../helpers/room.ts';
import { expectReadableWall } from '../helpers/wall.ts';
import { pressInSlideMenu, slideMenuButton } from '../helpers/slide-foot.ts';

const addBots = (page: Page) =>
  page.evaluate(() => globalThis.synod.screen?.facilitatorActions.addBots(3));

/** A bot sends the first line of a page with `token`. */
const sendLine = (page: Page, token: number): Promise<void> =>
  page.evaluate((ticket) => {
    const printer = globalThis.synod.screens.members[1]?.activities.printer;
    if (!printer?.config) throw new Error('this tab has no bot with a printer');
    const request = { epoch: 1, believes: true, lines: [{ serial: 1, number: 1, token: ticket }] };
    const message = { type: 'printRequest', printer: printer.config.id, request };
    printer.room.channel(printer.ui.activity).send(printer.config.tab, message);
  }, token);

test('by keyboard, the facilitator turns fencing on, prints, and puts the printer away', async ({
  page,
}) => {
  const tabsMax = 40;
  await startRoom(page, 'Ana');
  await addBots(page);
  await press(page.getByRole('button', { name: /^Start / }));
  await expectEpoch(page, 1);
  await pressInRoomMenu(page, 'Printer');
  await expect(page.getByRole('region', { name: 'Who is here' })).toContainText('4 of 4');
  await pressByKeyboard(slideMenuButton(page), tabsMax);
  await pressByKeyboard(buttonNamed(page, 'Printer'), tabsMax);
  await pressByKeyboard(page.getByRole('radio', { name: 'Lock', exact: true }));
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Escape');
  await expect(statusRegion(page)).toContainText('The printer refuses');

  await pressByKeyboard(buttonNamed(page, 'Print my page'), tabsMax);
  await expect(yourPageRegion(page)).toContainText('Your page is sent');
  await expect(lastPrintedPage(page)).toContainText(/Ana.*line 5\s*ticket 1\s*$/s);
  await press(yourPageRegion(page).getByRole('button', { name: /^More/ }));
  await expect(yourPageRegion(page)).toContainText('Ana takes the lock, ticket 1');
  await sendLine(page, 10 ** 12);
  await expect(page.getByRole('alert')).toContainText(/Bot 1.* sent ticket 1000000000000/);
  await expectAccessible(page);
  await pressByKeyboard(slideMenuButton(page), tabsMax);
  await pressByKeyboard(buttonNamed(page, 'Printer'), tabsMax);
  await pressByKeyboard(buttonNamed(page, 'Put the printer away'));
  await expect(yourPageRegion(page)).toHaveCount(0);
});

test('a wall shows the printer', async ({ page: wall }) => {
  await startRoom(wall, 'Ana');
  await beScreen(wall);
  await addBots(wall);
  await pressInSlideMenu(wall, /^Start /);
  // The lobby has a menu of its own, which closes when the cluster appears.
  await expect(statusRegion(wall)).toContainText('leads');
  await pressInSlideMenu(wall, 'Printer');
  await expect(wall.getByRole('region', { name: 'Who is here' })).toContainText('3 of 3');
  await wall.evaluate(() =>
    globalThis.synod.screens.members[1]?.activities.printer.instance?.printClient?.perform({
      type: 'print',
    }),
  );
  await expect(statusRegion(wall)).toContainText('1 page, 0 mixed.');
  await expectReadableWall(wall);
});

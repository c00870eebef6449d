/**
 * A phone is really stopped while it prints: it has a browser of its own, whose processes stand still. Only real tabs
 * show that its worker and its data channels go on afterwards. A guest in the hall sees the paper.
 */
import { lightLaunchOptions } from '../../setup/chromium.ts';
import { setClockRate } from '../helpers/controls.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { enterHall, startHall } from '../helpers/hall.ts';
import { yourPageRegion, lastPrintedPage, tapButton } from '../helpers/printer.ts';
import { stopBrowser } from '../helpers/stalls.ts';

test(
  '[LKS3] a locked phone loses lock and session, and its late line is refused',
  { tag: '@tabs' },
  async ({ context, page: wall, playwright, baseURL, atEnd }) => {
    const link = `${baseURL}/${await startHall(wall)}`;
    const browser = await playwright.chromium.launch(lightLaunchOptions);
    atEnd(() => browser.close());
    const eva = { name: 'Eva', page: await browser.newPage() };
    // The start gives Eva a seat.
    await enterHall(eva.page, link, eva.name);
    await wall.evaluate(async () => {
      const { screen } = globalThis.synod;
      if (!screen) throw new Error('this tab is in no room');
      await screen.facilitatorActions.addBots(2);
      await screen.facilitatorActions.start();
      const tab = screen.session.id;
      await screen.activities.printer.set(() => ({
        tab,
        id: 1,
        guard: 'fencing',
        waitsAtRandom: true,
      }));
    });
    const here = wall.getByRole('region', { name: 'Who is here' });
    await expect(here).toContainText('3 of 3');

    // At half speed, a page takes long enough to be stopped in the middle.
    await setClockRate([eva], 0.5);
    await tapButton(eva.page, 'Print my page');
    await expect(lastPrintedPage(wall)).toContainText(/Page 1.*Eva/s);
    const wake = await stopBrowser(browser);
    try {
      await wall.evaluate(() =>
        globalThis.synod.screens.members[1]?.activities.printer.instance?.printClient?.perform({
          type: 'print',
        }),
      );
      const guest = await context.newPage();
      await enterHall(guest, link, 'Cleo');
      await expect(guest.getByText('so it cannot print')).toBeVisible();
      await expect(guest.getByRole('img', { name: /2 pages, 0 mixed/ })).toBeVisible();
      await expect(here).toContainText(/2 of 3.*Eva.*away/s);
    } finally {
      wake();
    }
    await expect(wall.getByRole('group', { name: 'The paper' })).toContainText(
      /Page 2.*Bot.*ticket 2.*Refused.*Eva.*ticket 1/s,
    );
    await expect(lastPrintedPage(wall)).not.toContainText('Eva');
    await expect(yourPageRegion(eva.page)).toContainText(/Your lease has ended|Your page is sent/);
    await expect(here).toContainText('3 of 3');
  },
);

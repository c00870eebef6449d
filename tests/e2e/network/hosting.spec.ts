/** Synod as signaling/hosting describes it: behind nginx with https, beside coturn. Real tabs meet through both. */
import { missingHostingPackages, startHosting } from '../../setup/hosting.ts';
import { startTurnServer } from '../../setup/turn.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { tabAt, openRoom, waitCommitted, writeKey } from '../helpers/room.ts';

test.use({ ignoreHTTPSErrors: true });

test(
  'through a proxy with https, the preflight finds the TURN server, and a room commits',
  { tag: '@tabs' },
  async ({ context, page, atEnd }) => {
    test.skip(missingHostingPackages !== '', `needs ${missingHostingPackages}`);
    const turn = await startTurnServer('127.0.0.1');
    atEnd(() => turn.stop());
    const hosting = await startHosting(turn.settings);
    atEnd(() => hosting.stop());
    await page.goto(`${hosting.url}/#/preflight`);
    await expect(page.getByText('Only people in a room may use it')).toBeVisible();
    await page.close();
    const { tabs } = await openRoom(context, 2, { url: hosting.url });
    await writeKey(tabAt(tabs, 1).page, 'over', 'https');
    await waitCommitted(tabs, 'over', 'https');
  },
);

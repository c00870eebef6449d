/** A second browser joins a demo. Who gets which seat, and when, is in room-simulation/stories/demo-guests.test.ts. */
import { replicaOnRing, runDemo, waitForFirstCommit } from '../helpers/demo.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { openMenuItem } from '../helpers/controls.ts';
import { buttonNamed, enterName, press, waitCommitted, writeKey } from '../helpers/room.ts';

test(
  'a phone opens the invitation of a demo and has a replica; a second one needs one press',
  { tag: '@tabs' },
  async ({ page, browser, baseURL, consoleErrors, atEnd }) => {
    await page.goto('/');
    // As a browser that blocks every tab.
    await page.evaluate(() => (window.open = () => null));
    await runDemo(page, 'raft', 1);
    await waitForFirstCommit(page);
    await writeKey(page, 'before', 'phone');
    await press(buttonNamed(page, 'Add your phone'));
    const sheet = page.getByRole('dialog', { name: 'Add your phone' });
    const { hash } = new URL(await sheet.getByLabel('Invite link').inputValue());

    async function scan(name: string) {
      const viewport = { width: 360, height: 640 };
      const context = await browser.newContext({ viewport, reducedMotion: 'reduce' });
      atEnd(() => context.close());
      consoleErrors.watch(context);
      const phone = await context.newPage();
      await phone.goto(`${baseURL}/${hash}`);
      await enterName(phone, name);
      return phone;
    }

    const zoe = await scan('Zoe');
    await expect(buttonNamed(zoe, 'Lie…')).toBeVisible();
    await expect(sheet).toBeHidden();
    await waitCommitted([{ name: 'Zoe', page: zoe }], 'before', 'phone');

    const yan = await scan('Yan');
    await expect(yan.getByText(/can give you a new one/)).toBeVisible();
    await press(page.getByRole('button', { name: /^Give .?Yan.? a seat/ }));
    await expect(buttonNamed(yan, 'Lie…')).toBeVisible();

    await press(await openMenuItem(zoe, 'Room', 'Leave the room'));
    await expect(replicaOnRing(page, 'Zoe')).toBeHidden();
    await writeKey(yan, 'after', 'Zoe');
  },
);

/** The message desk of a simulated cluster. */
import type { Page } from '@playwright/test';
import { expectAccessible } from '../helpers/axe.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { readSharedLink } from '../helpers/navigation.ts';
import { buttonNamed, press } from '../helpers/room.ts';

const reactions = (page: Page) => page.getByRole('region', { name: 'What they did with it' });

test('a primary sends two words by hand and is convicted, and the link shows the same reactions', async ({
  page,
  browser,
}) => {
  await page.goto('/#/alone/pbft');
  await press(buttonNamed(page, 'Messages'));
  await press(buttonNamed(page, 'Stop at…'));
  await page.getByRole('checkbox', { name: 'outgoing PRE-PREPARE' }).check();
  await press(buttonNamed(page, 'Done'));
  await expect(page.getByRole('region', { name: 'Captions' })).toContainText('stopped the clocks');
  await page.getByRole('textbox', { name: 'Your word' }).fill('ramen');
  for (const name of ['Ben', 'Eva', 'Ida']) {
    const isFooled = name === 'Ida';
    await page.getByRole('checkbox', { name: `The edit to ${name}` }).setChecked(isFooled);
    await page.getByRole('checkbox', { name: `The original to ${name}` }).setChecked(!isFooled);
  }
  await press(buttonNamed(page, 'Sign and send'));
  await expect(reactions(page)).toContainText(/Ida.*Accepted.*PREPARE/s);
  await expect(page.getByRole('button', { name: /^Ana\b.*, convicted/ })).toBeVisible();
  // Playback pauses by itself, so that the open message stays in the list.
  await expect(page.getByText('Time stands still while a message is open')).toBeVisible();
  await expect(page.getByRole('textbox', { name: 'Your word' })).toHaveValue('ramen');
  await expectAccessible(page);
  const said = await reactions(page).innerText();

  await press(buttonNamed(page, 'Share'));
  const link = await readSharedLink(page, 'This link plays');
  await page.close();
  const stranger = await browser.newContext();
  const other = await stranger.newPage();
  await other.goto(link);
  await expect(other.getByRole('button', { name: /^Ana\b.*, convicted/ })).toBeVisible();
  await press(other.getByRole('button', { name: /^PRE-PREPARE to all/ }).first());
  await expect.poll(() => reactions(other).innerText()).toBe(said);
  await expect(other.getByText('plays the script differently')).toBeHidden();
  await stranger.close();
});

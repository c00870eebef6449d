/** The dock, the log strip and *Look back*, in one page with bots. */
import type { Page } from '@playwright/test';
import { expectAccessible } from '../helpers/axe.ts';
import { startWithBots } from '../helpers/bots.ts';
import { controlButton, myReplicaPanel, smallViewports } from '../helpers/controls.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { buttonNamed, press, pressInMoreFaults, sendCommand } from '../helpers/room.ts';

const field = (page: Page) => page.getByRole('textbox', { name: 'Command' });
const strip = (page: Page) => page.getByRole('region', { name: 'Log strip' });
const timeBar = (page: Page) => page.getByRole('region', { name: 'Time bar' });
const writeLine = (page: Page) =>
  page.getByRole('region', { name: 'Write' }).getByRole('status').first();

const placesOfControls = (page: Page) =>
  page
    .locator('[data-control=Crash], [data-control=Cut], [data-control=Lie], [data-command]')
    .evaluateAll((all) => all.map((one) => JSON.stringify(one.getBoundingClientRect())));

test('a command goes from an example to the log, and an error loses nothing', async ({ page }) => {
  await startWithBots(page, 3);
  await sendCommand(page, 'put colour');
  await expect(writeLine(page)).toHaveText('Write it as: put key = value');
  await expect(field(page)).toHaveValue('put colour');
  const paste = `put essay = ${'語'.repeat(600)}`;
  await sendCommand(page, paste);
  await expect(writeLine(page)).toHaveText('Too long: 1805 bytes. A room allows 1600.');
  await expect(field(page)).toHaveValue(paste);
  await expectAccessible(page);

  await press(buttonNamed(page, 'put colour = teal'));
  await page.keyboard.press('Enter');
  await expect(writeLine(page)).toHaveText('Your colour = teal is acknowledged.');
  await expect(page.getByRole('group', { name: 'Commands' })).toBeHidden();
  await expect(strip(page).getByRole('listitem').filter({ hasText: 'teal' })).toContainText(
    'committed',
  );

  await press(controlButton(page, 'Cut off'));
  await sendCommand(page, 'put drink = tea');
  await expect(writeLine(page)).toHaveText('Your drink = tea waits: you are cut off.');
  await expect(strip(page).getByRole('heading')).toHaveCount(2);
});

test('a word is one press, a typed word is lunch too, and the present word says so', async ({
  page,
}) => {
  await startWithBots(page, 3);
  const soup = buttonNamed(page, 'soup');
  await press(soup);
  await expect(writeLine(page)).toHaveText('Your lunch = soup is acknowledged.');
  await expect(soup).toHaveAttribute('aria-current', 'true');
  await expectAccessible(page);
  await press(soup);
  await expect(writeLine(page)).toHaveText('The copies have this word already. Press another.');
  await sendCommand(page, 'noodles');
  await expect(writeLine(page)).toHaveText('Your lunch = noodles is acknowledged.');
  await expect(soup).toHaveAttribute('aria-current', 'false');
  const faces = page.getByRole('region', { name: 'Cluster' }).locator('.body b');
  await expect(faces).toHaveText(['noodles', 'noodles', 'noodles']);
});

test('the controls keep their places, whatever opens', async ({ page }) => {
  await startWithBots(page, 3);
  for (const size of [...smallViewports, { width: 683, height: 300 }]) {
    await page.setViewportSize(size);
    await expect(field(page)).toBeInViewport({ ratio: 1 });
    const places = await placesOfControls(page);
    expect(places).toHaveLength(4);
    for (const step of [
      () => press(field(page)),
      () => press(controlButton(page, 'Lie…')),
      // On a phone, that sheet covers the dock.
      () => page.keyboard.press('Escape'),
      () => pressInMoreFaults(page, 'Pause'),
      () => press(controlButton(page, 'Wake')),
      () => press(buttonNamed(page, 'Look back')),
      () => press(buttonNamed(page, 'Back to live')),
    ]) {
      await step();
      expect(await placesOfControls(page)).toEqual(places);
    }
  }
});

test('a key opens the time bar in the place of the strip, and closes the controls', async ({
  page,
}) => {
  await startWithBots(page, 3);
  await expect(strip(page)).toBeVisible();
  await page.keyboard.press('Home');
  await expect(timeBar(page)).toBeVisible();
  await expect(strip(page)).toBeHidden();
  await expect(controlButton(page, 'Crash')).toBeDisabled();
  await expect(myReplicaPanel(page)).toContainText('You are looking back.');
  await page.keyboard.press('Escape');
  await expect(strip(page)).toBeVisible();
});

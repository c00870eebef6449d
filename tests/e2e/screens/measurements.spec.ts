/** The sheet *Measured in this room*, in one tab with bots. The stories have the exact counts of each screen. */
import type { Locator, Page } from '@playwright/test';
import { startWithBots, writeAsBackgroundMember } from '../helpers/bots.ts';
import { controlButton } from '../helpers/controls.ts';
import { expect, test } from '../helpers/fixtures.ts';
import {
  commandOutcomeLine,
  press,
  sendCommand,
  storedValueCell,
  writeKey,
} from '../helpers/room.ts';

async function openMeasured(page: Page): Promise<Locator> {
  await page.keyboard.press('m');
  const sheet = page.getByRole('dialog', { name: 'Measured in this room' });
  await expect(sheet).toBeVisible();
  return sheet;
}

/** A figure beside the table. */
const apart = (sheet: Locator, title: string): Locator =>
  sheet.locator('dl div', { hasText: title }).locator('dd');

test('the sheet has the measured messages by kind, beside theory and other protocols', async ({
  page,
}) => {
  await startWithBots(page, 3);
  await writeKey(page, 'lunch', 'soup');
  const sheet = await openMeasured(page);
  await expect(sheet).toContainText(/Measured: [\d.]+ messages for /);
  await expect(sheet).toContainText(/heory predicts for an entry /);
  // A timeout may add messages, so only theory is exact here.
  await expect(sheet.locator('tbody tr')).toHaveText([
    /\d\.\d+\s*2\s*2\s*$/,
    /\d\.\d+\s*2\s*2\s*$/,
    /\d\.\d+\s*2\s*–\s*$/,
    /\d\.\d+\s*2\s*–\s*$/,
  ]);
  await expect(sheet).toContainText(/One decision in other protocols, also with n = 3.* = \d+/s);
  await expect(apart(sheet, 'elections')).toHaveText(/^[1-9]\d*$/);
});

test('a stale local read is shown as a violation, with a way to its moment', async ({ page }) => {
  await startWithBots(page, 3);
  await writeKey(page, 'colour', 'teal');
  await expect(storedValueCell(page, 'colour')).toHaveText('teal');
  await press(controlButton(page, 'Cut off'));
  await writeAsBackgroundMember(page, 'colour', 'plum');
  await sendCommand(page, 'get colour by local');
  await expect(commandOutcomeLine(page, 'get colour by local')).toContainText('= teal');

  const sheet = await openMeasured(page);
  const ask = () => press(sheet.getByRole('button', { name: 'Check what clients saw' }));
  await ask();
  await expect(sheet).toContainText('OK. One order explains every answer');
  await sheet.getByRole('checkbox', { name: /Check “local” reads/ }).check();
  // Each check compares the clocks anew. If the machine stalls just then, their uncertainty hides the violation.
  const verdict = async (): Promise<string> => {
    await ask();
    await expect(sheet).toContainText('Reads by “local” were judged');
    return sheet.getByRole('status').innerText();
  };
  await expect.poll(verdict).toContain('Violation. No order of these operations explains');
  const witness = sheet.getByRole('list', { name: 'Operations that no order explains' });
  const stale = witness.getByRole('listitem').filter({ hasText: 'cannot be explained' });
  await expect(stale).toContainText(/Ana.*get → "teal"/);
  await press(witness.getByRole('listitem').filter({ hasText: 'put "plum"' }).getByRole('button'));
  await expect(sheet).toBeHidden();
  await expect(page.getByRole('button', { name: /^Back to live/ })).toBeVisible();
});

/** The inspector's tab *Measured*, in one tab with bots. The stories have the exact counts of each screen. */
import type { Locator, Page } from '@playwright/test';
import { startWithBots, writeAsBackgroundMember } from '../helpers/bots.ts';
import { controlButton } from '../helpers/controls.ts';
import { openDetails } from '../helpers/details.ts';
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
  const panel = page.getByRole('tabpanel', { name: 'Measured' });
  await expect(panel).toBeVisible();
  return panel;
}

/** A figure beside the table. */
const apart = (panel: Locator, title: string): Locator =>
  panel.locator('dl div', { hasText: title }).locator('dd');

test('the inspector has the measured messages by kind, beside theory and other protocols', async ({
  page,
}) => {
  await startWithBots(page, 3);
  await writeKey(page, 'lunch', 'soup');
  const panel = await openMeasured(page);
  await expect(panel).toContainText(/Measured: [\d.]+ messages for /);
  await expect(panel).toContainText(/heory predicts for an entry /);
  // A timeout may add messages, so only theory is exact here.
  await expect(panel.getByRole('region', { name: /^Messages per/ }).locator('tbody tr')).toHaveText(
    [/\d\.\d+\s*2\s*2\s*$/, /\d\.\d+\s*2\s*2\s*$/, /\d\.\d+\s*2\s*–\s*$/, /\d\.\d+\s*2\s*–\s*$/],
  );
  await expect(panel).toContainText(/One decision in other protocols, also with n = 3.* = \d+/s);
  await expect(apart(panel, 'elections')).toHaveText(/^[1-9]\d*$/);
  const change = panel.getByRole('region', { name: 'Messages of a leader’s change' });
  await expect(change).toContainText(/Raft, n = 3.*last change\s*\d+.*\d+ RequestVote/s);
});

test('a stale local read is shown as a violation, with a way to its moment', async ({ page }) => {
  await startWithBots(page, 3);
  await writeKey(page, 'colour', 'teal');
  await openDetails(page, 'Log');
  await expect(storedValueCell(page, 'colour')).toHaveText('teal');
  await press(controlButton(page, 'Cut off'));
  await writeAsBackgroundMember(page, 'colour', 'plum');
  await sendCommand(page, 'get colour by local');
  await expect(commandOutcomeLine(page, 'get colour by local')).toContainText('= teal');

  const panel = await openMeasured(page);
  const ask = () => press(panel.getByRole('button', { name: 'Check what clients saw' }));
  await ask();
  await expect(panel).toContainText('OK. One order explains every answer');
  await panel.getByRole('checkbox', { name: /Check “local” reads/ }).check();
  // Each check compares the clocks anew. If the machine stalls just then, their uncertainty hides the violation.
  const verdict = async (): Promise<string> => {
    await ask();
    await expect(panel).toContainText('Reads by “local” were judged');
    return panel.getByRole('region', { name: 'What clients saw' }).getByRole('status').innerText();
  };
  await expect.poll(verdict).toContain('Violation. No order of these operations explains');
  const witness = panel.getByRole('list', { name: 'Operations that no order explains' });
  const stale = witness.getByRole('listitem').filter({ hasText: 'cannot be explained' });
  await expect(stale).toContainText(/Ana.*get → "teal"/);
  // On a phone, the inspector would cover that moment.
  await page.setViewportSize({ width: 360, height: 640 });
  await press(witness.getByRole('listitem').filter({ hasText: 'put "plum"' }).getByRole('button'));
  await expect(panel).toBeHidden();
  await expect(page.getByRole('button', { name: /^Back to live/ })).toBeVisible();
});

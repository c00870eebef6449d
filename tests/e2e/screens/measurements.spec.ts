/** The inspector's tab *Measured*, in one tab with bots. The stories have the exact counts of each screen. */
import type { Locator, Page } from '@playwright/test';
import { startWithBots } from '../helpers/bots.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { writeKey } from '../helpers/room.ts';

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

/** The sheet *What happened*, in one tab with bots. Stories and simulations check its causes. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expectAccessible } from '../helpers/axe.ts';
import { startWithBots, writeAsBackgroundMember } from '../helpers/bots.ts';
import { controlButton } from '../helpers/controls.ts';
import { openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import {
  buttonNamed,
  commandOutcomeLine,
  expectCommandDone,
  press,
  sendCommand,
  storedValueCell,
  writeKey,
} from '../helpers/room.ts';
import { replayInPage } from '../helpers/saved-run.ts';
import {
  chaptersOn,
  openTimeline,
  operationOn,
  timelineSheet,
  verdictsOn,
} from '../helpers/timeline.ts';

async function download(page: Page, label: string): Promise<string> {
  const saved = page.waitForEvent('download');
  await press(buttonNamed(page, label));
  return readFileSync(await (await saved).path(), 'utf8');
}

test('*Why?* leads to the waiting write, the keyboard to the others, and both go home in a file', async ({
  page,
}) => {
  await startWithBots(page, 3);
  await writeKey(page, 'lunch', '<b>TYPED');
  await press(controlButton(page, 'Cut off'));
  await sendCommand(page, 'put tea = green');
  await expect(commandOutcomeLine(page, 'put tea')).toContainText('you are cut off');
  // A client reports its call a moment later.
  await page.waitForFunction(() => synod.screen.cluster.timeline.isAnybodyWaitingAt(Infinity));
  await press(page.locator('.headline .why'));
  await press(buttonNamed(page, 'See the waiting write'));
  await expect(operationOn(page)).toContainText(/put tea = green.*has waited/);
  await expectAccessible(page);
  await page.keyboard.press('Escape');
  await press(controlButton(page, 'Reconnect'));
  await expectCommandDone(page, 'put tea');

  await openTimeline(page);
  await page.getByRole('slider', { name: /^Operations of .?Ana/ }).press('Home');
  await expect(operationOn(page)).toContainText(/<b>TYPED.* took /);
  await page.keyboard.press('ArrowRight');
  await expect(operationOn(page)).toContainText(/put tea = green.* took /);

  await press(buttonNamed(page, 'Save'));
  expect(await download(page, 'Save the history for Jepsen')).toContain(
    ':type :ok, :f :write, :value ["tea" "green"]',
  );
  await press(buttonNamed(page, 'Save'));
  await press(buttonNamed(page, 'Save the report'));
  const anonymous = await download(page, 'Save as HTML');
  expect(anonymous).toMatch(/Replica \d.*One order explains/s);
  expect(anonymous).not.toMatch(/TYPED|\bAna\b|<script/);
  await page.getByRole('checkbox', { name: /^Include names/ }).check();
  await page.setContent(await download(page, 'Save as HTML'));
  await expect(page.getByRole('img', { name: /Ana.*<b>TYPED/ })).toHaveJSProperty('complete', true);
  await expect(page.getByRole('table')).toContainText(/Partition.*Ana/s);
});

test('a stale local read is marked as a violation, with a way to its moment', async ({ page }) => {
  await startWithBots(page, 3);
  await writeKey(page, 'colour', 'teal');
  await openDetails(page, 'Log');
  await expect(storedValueCell(page, 'colour')).toHaveText('teal');
  await press(controlButton(page, 'Cut off'));
  await writeAsBackgroundMember(page, 'colour', 'plum');
  await sendCommand(page, 'get colour by local');
  await expect(commandOutcomeLine(page, 'get colour by local')).toContainText('acknowledged: teal');

  await page.setViewportSize({ width: 360, height: 640 });
  await openTimeline(page);
  await expect(verdictsOn(page)).toContainText('One order explains all answers');
  await page.getByRole('checkbox', { name: /Check “local” reads/ }).check();
  // Each check compares the clocks anew. If the machine stalls just then, their uncertainty hides the violation.
  const verdict = async (): Promise<string> => {
    await press(buttonNamed(page, 'Check again'));
    await expect(buttonNamed(page, 'Check again')).toBeVisible();
    return verdictsOn(page).innerText();
  };
  await expect.poll(verdict).toMatch(/No order explains.*get colour.*began after.*plum.*teal/s);
  await expect(timelineSheet(page).locator('path.witness').first()).toBeAttached();
  await expectAccessible(page);
  const witness = page.getByRole('list', { name: 'Operations that no order explains' });
  await press(witness.getByRole('button', { name: /plum/ }));
  await press(buttonNamed(page, 'Show on the stage'));
  await expect(page.getByRole('button', { name: /^Back to live/ })).toBeVisible();
});

test('a saved run opens on its timeline, also after a reload, and a chapter leads to the stage', async ({
  page,
}) => {
  await replayInPage(page, 'tests/formats/operations/pbft.run.gz');
  await press(buttonNamed(page, 'Watch this room'));
  await expect(chaptersOn(page)).toContainText(/Outage.*2\.8 s.*Ana.? has crashed/s);
  await page.reload();
  await expect(verdictsOn(page)).toContainText('One order explains all answers: 4 operations');
  await press(page.getByRole('button', { name: /put tea = green/ }));
  await expect(operationOn(page)).toContainText(/waited for a timeout.*view change.*commit/s);
  await press(chaptersOn(page).getByRole('button', { name: /^0:01 Outage/ }));
  await expect(timelineSheet(page)).toBeHidden();
  await expect(page.getByRole('region', { name: 'Cluster' })).toContainText('crashed');
});

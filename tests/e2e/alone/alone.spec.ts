/** "Try alone": a simulated cluster with the controls of a room. */
import type { Page } from '@playwright/test';
import { playFastest, stopWriting, controlButton } from '../helpers/controls.ts';
import { expect, test } from '../helpers/fixtures.ts';
import {
  expectCommandDone,
  buttonNamed,
  press,
  sendCommand,
  storedValueCell,
} from '../helpers/room.ts';
import { expectNodeStatus, leaderNode, ringNodes } from '../helpers/screen.ts';

async function openAlone(page: Page): Promise<void> {
  await page.goto('/');
  await press(page.getByRole('link', { name: 'Try alone' }));
  await playFastest(page);
  // The client writes this key fourth, after the page has opened.
  await expect(storedValueCell(page, 'fruit')).toBeVisible();
}

const choose = (page: Page, name: string) => press(page.getByRole('radio', { name, exact: true }));

async function nextLeader(page: Page, old: string): Promise<string> {
  let name = '';
  const look = async () => (name = (await leaderNode(page))?.name ?? '');
  await expect.poll(look).not.toMatch(new RegExp(`^$|^${old}$`));
  return name;
}

test('a lone visitor can crash, restart and cut off any of the five', async ({ page }) => {
  await openAlone(page);
  expect(await ringNodes(page)).toHaveLength(5);
  await expect(page.getByText('Simulated: clocks, network and disks')).toBeVisible();
  const first = await nextLeader(page, '');
  await choose(page, first);
  await press(buttonNamed(page, 'Crash'));
  await expectNodeStatus(page, first, /^crashed/);
  const second = await nextLeader(page, first);
  await choose(page, second);
  await expectNodeStatus(page, first, /^crashed/);
  await sendCommand(page, 'put four = enough');
  await expectCommandDone(page, 'put four = enough');
  await choose(page, first);
  await press(buttonNamed(page, 'Restart'));
  await expect(storedValueCell(page, 'four')).toHaveText('enough');

  await choose(page, second);
  await press(controlButton(page, 'Cut off'));
  await choose(page, first);
  const third = await nextLeader(page, second);
  await choose(page, third);
  await sendCommand(page, 'put cut = off');
  await expectCommandDone(page, 'put cut = off');
  await choose(page, second);
  await expect(storedValueCell(page, 'cut')).toHaveCount(0);
  await expectNodeStatus(page, third, /^leader/);
  await choose(page, `As ${second} sees it`);
  await expectNodeStatus(page, third, /^no news/);
  await choose(page, 'As it is');
  await press(controlButton(page, 'Reconnect'));
  await expect(storedValueCell(page, 'cut')).toHaveText('off');
  await expectNodeStatus(page, second, /^follower/);
  await press(buttonNamed(page, 'Partition'));
  await nextLeader(page, third);
  await press(buttonNamed(page, 'Measured'));
  await press(buttonNamed(page, 'Check what clients saw'));
  await expect(page.getByRole('dialog')).toContainText(/One order explains.*\d+ operations/s);
  await page.keyboard.press('Escape');
  await press(buttonNamed(page, 'Leave the room'));
  await expect(page.getByRole('link', { name: 'Start a room' })).toBeVisible();
  await expect.poll(() => page.evaluate(() => indexedDB.databases())).toEqual([]);
});

test('[PB1, E1] a new epoch of PBFT keeps the data, and its lying primary is caught', async ({
  page,
}) => {
  await openAlone(page);
  // The liar must be caught with the command of this test.
  await stopWriting(page);
  const client = page.getByRole('group', { name: 'The client that keeps writing' });
  await expect(client).toContainText(/Client 6 has stopped.*done/s);
  await sendCommand(page, 'put hello = world');
  await expect(storedValueCell(page, 'hello')).toHaveText('world');
  await press(buttonNamed(page, 'New epoch'));
  await press(page.getByRole('radio', { name: /^PBFT/ }));
  await page.getByLabel(/^Replicas/).fill('4');
  await press(buttonNamed(page, 'Start epoch 2'));
  await expect.poll(() => ringNodes(page)).toHaveLength(4);
  await playFastest(page);
  await expect(storedValueCell(page, 'hello')).toHaveText('world');
  await press(controlButton(page, 'Lie…'));
  await press(page.getByRole('radio', { name: /^When you lead, tell two halves/ }));
  await press(buttonNamed(page, 'Start lying'));
  await choose(page, 'Ben');
  await sendCommand(page, 'put despite = the lie');
  await expectCommandDone(page, 'put despite = the lie');
  const caught = page.getByRole('list', { name: 'Convictions' });
  await expect(caught).toContainText('“despite = the lie”');
  await expect(caught.getByText(/^PRE-PREPARE: /)).toHaveCount(2);
  await press(page.getByRole('button', { name: /Epoch 1: Raft/ }));
  await expect.poll(() => ringNodes(page)).toHaveLength(5);
});

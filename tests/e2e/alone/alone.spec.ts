/** "Try alone": a simulated cluster with the controls of a room. */
import type { Page } from '@playwright/test';
import { changeCluster, controlReplica } from '../helpers/alone.ts';
import {
  playFastest,
  stopWriting,
  controlButton,
  menuButton,
  openMenuItem,
} from '../helpers/controls.ts';
import { openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import {
  expectCommandDone,
  buttonNamed,
  press,
  sendCommand,
  storedValueCell,
} from '../helpers/room.ts';
import { expectNodeStatus, leaderNode, ringNodes } from '../helpers/screen.ts';
import { chaptersOn, closeTimeline, openTimeline, verdictsOn } from '../helpers/timeline.ts';

async function openAlone(page: Page): Promise<void> {
  await page.goto('/');
  await press(page.getByRole('link', { name: 'Try alone' }));
  await playFastest(page);
  await openDetails(page, 'Log');
  // The client writes this word fourth, after the page has opened.
  await expect(storedValueCell(page, 'lunch')).toHaveText(/curry|sushi/);
}

async function choosePointOfView(page: Page, name: string): Promise<void> {
  await press(menuButton(page, 'Menu'));
  await press(page.getByRole('radio', { name, exact: true }));
}

async function nextLeader(page: Page, old: string): Promise<string> {
  let name = '';
  const look = async () => (name = (await leaderNode(page))?.name ?? '');
  await expect.poll(look).not.toMatch(new RegExp(`^$|^${old}$`));
  return name;
}

test('a lone visitor can crash, restart and cut off any of the five', async ({ page }) => {
  await openAlone(page);
  expect(await ringNodes(page)).toHaveLength(5);
  await expect(page.getByText('real code, simulated network')).toBeVisible();
  const first = await nextLeader(page, '');
  await controlReplica(page, first);
  await press(buttonNamed(page, 'Crash'));
  await expectNodeStatus(page, first, /^crashed/);
  const second = await nextLeader(page, first);
  await controlReplica(page, second);
  await expectNodeStatus(page, first, /^crashed/);
  await sendCommand(page, 'put four = enough');
  await expectCommandDone(page, 'put four = enough');
  await controlReplica(page, first);
  await press(buttonNamed(page, 'Restart'));
  await expect(storedValueCell(page, 'four')).toHaveText('enough');

  await controlReplica(page, second);
  await press(controlButton(page, 'Cut off'));
  await controlReplica(page, first);
  const third = await nextLeader(page, second);
  await controlReplica(page, third);
  await sendCommand(page, 'put cut = off');
  await expectCommandDone(page, 'put cut = off');
  await controlReplica(page, second);
  await expect(storedValueCell(page, 'cut')).toHaveCount(0);
  await expectNodeStatus(page, third, /^leader/);
  await choosePointOfView(page, `As ${second} sees it`);
  await expectNodeStatus(page, third, /^no news/);
  await choosePointOfView(page, 'As it is');
  await press(controlButton(page, 'Reconnect'));
  await expect(storedValueCell(page, 'cut')).toHaveText('off');
  await expectNodeStatus(page, second, /^follower/);
  await press(buttonNamed(page, 'Partition'));
  await nextLeader(page, third);
  await openTimeline(page);
  await expect(verdictsOn(page)).toContainText(/One order explains.*\d+ operations/s);
  await expect(chaptersOn(page)).toContainText(/Outage.*has crashed.*Partition/s);
  await closeTimeline(page);
  await press(await openMenuItem(page, 'Menu', 'Leave'));
  await expect(page.getByRole('link', { name: 'Start a room' })).toBeVisible();
  await expect.poll(() => page.evaluate(() => indexedDB.databases())).toEqual([]);
});

test('[PB1, E1] a change to PBFT keeps the data, and its lying primary is convicted', async ({
  page,
}) => {
  await openAlone(page);
  // The liar must be convicted with the command of this test.
  await stopWriting(page);
  await expect(page.getByRole('switch', { name: 'Keep writing' })).not.toBeChecked();
  await sendCommand(page, 'put hello = world');
  await expect(storedValueCell(page, 'hello')).toHaveText('world');
  await changeCluster(page, async () => {
    await press(page.getByRole('radio', { name: /^PBFT/ }));
    await page.getByLabel(/^Replicas/).fill('4');
  });
  await expect.poll(() => ringNodes(page)).toHaveLength(4);
  await playFastest(page);
  await expect(storedValueCell(page, 'hello')).toHaveText('world');
  await press(controlButton(page, 'Lie…'));
  await press(buttonNamed(page, 'Own words'));
  await page.getByLabel('Second word').fill('falafel');
  await press(buttonNamed(page, 'Start lying'));
  await controlReplica(page, 'Ben');
  await sendCommand(page, 'put despite = the lie');
  await expectCommandDone(page, 'put despite = the lie');
  const caught = (await openDetails(page, 'Lies')).getByRole('list', { name: 'Convictions' });
  await expect(caught).toContainText('lunch = falafel');
  const proposals = caught.getByRole('listitem').filter({ hasText: 'A proposal for' });
  await press(proposals.getByRole('button', { name: 'Digests and signatures' }));
  await expect(caught.getByText(/^PRE-PREPARE: /)).toHaveCount(2);
  await openTimeline(page);
  await expect(chaptersOn(page)).toContainText(/Cluster 2: PBFT.*Ana is convicted/s);
  await closeTimeline(page);
  await press(buttonNamed(page, 'Branches'));
  await press(page.getByRole('button', { name: /Cluster 1: Raft/ }));
  await expect.poll(() => ringNodes(page)).toHaveLength(5);
});

/** The facilitator's buttons for epochs and time, in one tab with bots. */
import type { Page } from '@playwright/test';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { replayReportOf } from '#runtime/replay/report.ts';
import { expectAccessible } from '../helpers/axe.ts';
import {
  controlButton,
  expectControlsVisible,
  myReplicaPanel,
  pressInRoomMenu,
} from '../helpers/controls.ts';
import { openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { freezeRoom, pendingMessageButton } from '../helpers/frozen-room.ts';
import {
  pressInMoreFaults,
  chooseProtocol,
  expectCommandDone,
  expectEpoch,
  buttonNamed,
  press,
  sendCommand,
  startRoom,
  storedValueCell,
  unfoldRow,
  writeKey,
} from '../helpers/room.ts';
import { showScreenOf, startWithBots } from '../helpers/bots.ts';
import { replayFile, saveRun } from '../helpers/saved-run.ts';
import { expectNodeStatus, leaderNode, quorumLine } from '../helpers/screen.ts';

async function planEpoch(page: Page) {
  await pressInRoomMenu(page, 'Change the cluster…');
  return page.getByRole('dialog', { name: 'Change the cluster' });
}

async function startEmpty(page: Page): Promise<void> {
  await unfoldRow(page, 'Keys and values');
  await press(page.getByRole('radio', { name: /Started empty/ }));
  await press(page.getByRole('button', { name: /^Start Raft/ }));
}

test('the lobby offers every protocol', async ({ page }) => {
  await startRoom(page, 'Ana');
  for (const protocol of protocolNames) {
    await chooseProtocol(page, protocol);
    const name = `Start ${protocolNamed(protocol).title} with`;
    await expect(page.getByRole('button', { name })).toBeVisible();
  }
});

test('a new epoch waits for a quorum and keeps the state; the next is an empty lab with another roster and pace', async ({
  page,
}) => {
  await startWithBots(page, 3);
  await writeKey(page, 'kept', 'state');
  for (const name of ['Bot 1', 'Ana']) {
    await showScreenOf(page, name);
    await press(controlButton(page, 'Crash'));
  }
  await expect(quorumLine(page)).toContainText('cannot commit');
  await expect(await planEpoch(page)).toContainText('cannot commit its end now');
  await press(buttonNamed(page, 'Start Raft'));
  const note = page.locator('[data-headline="cluster change"]');
  await expect(note).toContainText('starts empty begins at once');
  await press(controlButton(page, 'Restart'));
  await expectEpoch(page, 2);
  await expect(note).toHaveCount(0);
  await openDetails(page, 'Log');
  await expect(storedValueCell(page, 'kept')).toHaveText('state');

  const sheet = await planEpoch(page);
  await unfoldRow(page, 'Seats');
  await sheet.getByRole('checkbox', { name: /^Ana/ }).uncheck();
  await unfoldRow(page, 'Timeouts');
  await press(sheet.getByRole('radio', { name: /Fast/ }));
  await unfoldRow(page, 'Options');
  await press(buttonNamed(page, 'Plant a bug in every replica…'));
  await sheet
    .getByLabel('The mistake that every replica makes')
    .selectOption('no-entry-of-its-own');
  await startEmpty(page);
  await expectEpoch(page, 3);
  for (const words of ['Lab: no-entry-of-its-own', 'You watch.'])
    await expect(page.getByText(words)).toBeVisible();
  await expect(storedValueCell(page, 'kept')).toHaveCount(0);
  await expect(await openDetails(page, 'Measured')).toContainText(/Timeouts\s*Fast/);

  await planEpoch(page);
  await startEmpty(page);
  await expectEpoch(page, 4);
  await expect(page.getByText(/^Lab:/)).toHaveCount(0);
});

test('a frozen room says so, and keeps the controls in sight', async ({ page }) => {
  await startWithBots(page, 3);
  await freezeRoom(page);
  await expect(page.getByText('Frozen', { exact: true }).first()).toBeVisible();
  await expect(page.getByText(/Clocks and messages wait until/)).toBeVisible();
  await expectControlsVisible(page);
  await pressInMoreFaults(page, 'Pause');
  await expect(myReplicaPanel(page)).toContainText('all clocks stand still already');
});

test('a person takes steps by hand, and the saved run plays the same', async ({ page }) => {
  await startWithBots(page, 3);
  await writeKey(page, 'before', 'freeze');
  await freezeRoom(page);
  await pressInRoomMenu(page, 'Hand time over');
  await sendCommand(page, 'put by = hand');
  await expect(buttonNamed(page, 'Let it expire: Send commands again')).toBeVisible();
  // Of two replicas, at least one does not lead.
  const candidate = (await leaderNode(page))?.name === 'Ana' ? 'Bot 1' : 'Ana';
  await showScreenOf(page, candidate);
  await press(buttonNamed(page, 'Let it expire: Stand for election'));
  await expectNodeStatus(page, 'Bot 2', /\d+ waiting/);
  await showScreenOf(page, 'Bot 2');
  const request = pendingMessageButton(page, `${candidate} asks if you would vote`);
  await expect(request).toBeVisible();
  await expectAccessible(page);
  await press(request);
  await expect(request).toBeHidden();
  await showScreenOf(page, 'Ana');
  await press(buttonNamed(page, 'Unfreeze'));
  await expectCommandDone(page, 'put by = hand');

  const run = await replayFile(await saveRun(page));
  expect(replayReportOf(run, '')).toMatchObject({ state: 'equal', gaps: [] });
});

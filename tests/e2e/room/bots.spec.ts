/** Bots in the facilitator's tab hold free seats. */
import type { Page } from '@playwright/test';
import { pressInRoomMenu } from '../helpers/controls.ts';
import { openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { freezeRoom, pendingMessageButton } from '../helpers/frozen-room.ts';
import { startLying } from '../helpers/forensics.ts';
import {
  chooseProtocol,
  expectEpoch,
  fillUpWithBots,
  buttonNamed,
  press,
  sendCommand,
  startEpoch,
  startRoom,
  waitCommitted,
  writeKey,
} from '../helpers/room.ts';
import { showScreenOf } from '../helpers/bots.ts';
import { eventList, expectNodeStatus, quorumLine, readRoomView } from '../helpers/screen.ts';

async function seatIds(page: Page): Promise<readonly string[]> {
  return (await readRoomView(page, 'seats')).map(({ id }) => id);
}

test('a lone person runs PBFT with three bots, sees their screens, steps them by hand, and still has them and their partition after a reload', async ({
  page,
}) => {
  await startRoom(page, 'Leo');
  await chooseProtocol(page, 'pbft');
  await fillUpWithBots(page, 4);
  await expect(buttonNamed(page, 'Start PBFT with 3 bots')).toBeVisible();
  const tabs = [{ name: 'Leo', page }];
  await startEpoch({ tabs });
  await expect(quorumLine(page)).toContainText('4 replicas, 4 reachable, 3 needed');
  await openDetails(page, 'Replica');
  const screens = page.getByRole('radiogroup', { name: 'Whose screen' }).getByRole('radio');
  await expect(screens).toHaveCount(4);
  await freezeRoom(page);
  await pressInRoomMenu(page, 'Hand time over');
  await sendCommand(page, 'put one = person');
  await press(pendingMessageButton(page, 'A command of Leo'));
  await showScreenOf(page, 'Bot 1');
  await press(pendingMessageButton(page, 'Leo proposes a batch'));
  await showScreenOf(page, 'Leo');
  await expect(pendingMessageButton(page, 'Bot 1 accepts the proposal')).toBeVisible();
  await expect(pendingMessageButton(page, 'Bot 2 accepts the proposal')).toBeHidden();
  await press(buttonNamed(page, 'Unfreeze'));
  await waitCommitted(tabs, 'one', 'person');
  await showScreenOf(page, 'Bot 2');
  await press(buttonNamed(page, 'Crash'));
  await expectNodeStatus(page, 'Bot 2', /^crashed/);
  await press(buttonNamed(page, 'Restart'));
  await waitCommitted(tabs, 'one', 'person');
  await startLying(page, 'G1');
  await showScreenOf(page, 'Leo');
  await writeKey(page, 'despite', 'a silent bot');

  const before = await seatIds(page);
  await page.evaluate(() => {
    const ids = synod.screen?.view?.seats.map(({ id }) => id) ?? [];
    return synod.screen?.facilitatorActions.partition([ids.slice(0, 2), ids.slice(2)]);
  });
  await expect(page.getByRole('region', { name: 'Cluster' })).toContainText('2 of 4: must wait');
  await openDetails(page, 'Events');
  await expect(eventList(page)).toContainText('Leo cut the network in two: Leo and Bot 1 | Bot');
  await page.reload();
  await expectEpoch(page, 1);
  await showScreenOf(page, 'Bot 3');
  await expect(quorumLine(page)).toContainText('4 replicas, 2 reachable, 3 needed');
  await expect.poll(async () => await readRoomView(page, 'faults')).toHaveLength(2);
  await showScreenOf(page, 'Leo');
  await pressInRoomMenu(page, 'Heal all links');
  await expect(quorumLine(page)).toContainText('4 replicas, 4 reachable, 3 needed');
  expect(await seatIds(page)).toEqual(before);
  await writeKey(page, 'after', 'a reload');
});

/** Bots in the facilitator's tab hold free seats. */
import type { Page } from '@playwright/test';
import { pressInRoomMenu } from '../helpers/controls.ts';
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
  storedValueCell,
  writeKey,
} from '../helpers/room.ts';
import { showScreenOf } from '../helpers/bots.ts';
import { eventList, expectNodeStatus, readRoomView } from '../helpers/screen.ts';

async function seatIds(page: Page): Promise<readonly string[]> {
  return (await readRoomView(page, 'seats')).map(({ id }) => id);
}

test('a lone person runs PBFT with three bots, sees their screens, steps them by hand, and still has them and their partition after a reload', async ({
  page,
}) => {
  await startRoom(page, 'Leo');
  await chooseProtocol(page, 'pbft');
  await fillUpWithBots(page, 4);
  await expect(page.getByText('1 here and 3 bots, 4 seats')).toBeVisible();
  await startEpoch({ tabs: [{ name: 'Leo', page }] });
  await expect(page.getByText('4 replicas, 4 reachable, 3 needed')).toBeVisible();
  await expect(page.getByText('Choose one of 4 screens')).toBeVisible();
  await freezeRoom(page);
  await pressInRoomMenu(page, 'Hand time to the people');
  await sendCommand(page, 'put one = person');
  await press(pendingMessageButton(page, 'A command of Leo'));
  await showScreenOf(page, 'Bot 1');
  await press(pendingMessageButton(page, 'Leo proposes a batch'));
  await showScreenOf(page, 'Leo');
  await expect(pendingMessageButton(page, 'Bot 1 accepts the proposal')).toBeVisible();
  await expect(pendingMessageButton(page, 'Bot 2 accepts the proposal')).toBeHidden();
  await press(buttonNamed(page, 'Unfreeze'));
  await expect(storedValueCell(page, 'one')).toHaveText('person');
  await showScreenOf(page, 'Bot 2');
  await press(buttonNamed(page, 'Crash'));
  await expectNodeStatus(page, 'Bot 2', /^crashed/);
  await press(buttonNamed(page, 'Restart'));
  await expect(storedValueCell(page, 'one')).toHaveText('person');
  await startLying(page, 'G1');
  await showScreenOf(page, 'Leo');
  await writeKey(page, 'despite', 'a silent bot');

  const before = await seatIds(page);
  await page.evaluate(() => {
    const ids = synod.screen?.view?.seats.map(({ id }) => id) ?? [];
    return synod.screen?.facilitatorActions.partition([ids.slice(0, 2), ids.slice(2)]);
  });
  await expect(page.getByRole('region', { name: 'Cluster' })).toContainText('2 of 4: must wait');
  await expect(eventList(page)).toContainText('Leo cut the network in two: Leo and Bot 1 | Bot');
  await page.reload();
  await expectEpoch(page, 1);
  await showScreenOf(page, 'Bot 3');
  await expect(page.getByText('4 replicas, 2 reachable, 3 needed')).toBeVisible();
  await expect.poll(async () => await readRoomView(page, 'faults')).toHaveLength(2);
  await showScreenOf(page, 'Leo');
  await pressInRoomMenu(page, 'Heal all links');
  await expect(page.getByText('4 replicas, 4 reachable, 3 needed')).toBeVisible();
  expect(await seatIds(page)).toEqual(before);
  await writeKey(page, 'after', 'a reload');
});

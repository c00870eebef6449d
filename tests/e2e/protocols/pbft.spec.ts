/** PBFT in a tab with bots: its lobby, its options and its words. */
import { controlButton, pressInRoomMenu } from '../helpers/controls.ts';
import { expect, test } from '../helpers/fixtures.ts';
import {
  tabAt,
  expectEpoch,
  fillUpWithBots,
  buttonNamed,
  openLobby,
  press,
  sendCommand,
  startEpoch,
  steadyPace,
  turnOnOption,
  unfoldDetails,
  writeKey,
} from '../helpers/room.ts';
import { eventList } from '../helpers/screen.ts';

test('the lobby calculates n, f and quorum, and explains them', async ({ context }) => {
  const { page } = tabAt((await openLobby(context, 1, { protocol: 'pbft' })).tabs, 0);
  const changeBots = async (button: string, bots: number): Promise<void> => {
    await press(buttonNamed(page, button));
    await expect(page.getByText(`${bots} bots`, { exact: true })).toBeVisible();
  };
  const expectWords = (words: string) => expect(page.getByText(words)).toBeVisible();
  await fillUpWithBots(page, 4);
  for (const bots of [4, 5, 6]) await changeBots('One bot more', bots);
  await expectWords('n = 7 tolerates f = 2: any 2 replicas may crash, be cut off or lie.');
  for (const bots of [5, 4]) await changeBots('One bot fewer', bots);
  await expectWords('the fifth seat adds no fault tolerance. 4 must agree');
  await changeBots('One bot fewer', 3);
  await expectWords('n = 4 tolerates f = 1: any one replica may crash, be cut off or lie.');
  await changeBots('One bot fewer', 2);
  await expectWords('n = 3 tolerates no fault.');
  await expect(page.getByRole('button', { name: 'Start PBFT' })).toBeDisabled();
  await expectWords('PBFT needs at least 4 seats; there are 3.');
});

test('the screen never mentions terms, leaders or logs, and counts faults against f', async ({
  context,
}) => {
  // At this pace the view does not change.
  const room = await openLobby(context, 1, { protocol: 'pbft', profile: steadyPace });
  const { page } = tabAt(room.tabs, 0);
  await fillUpWithBots(page, 4);
  await startEpoch(room);
  await expect(page.getByText('4 replicas, 4 reachable')).toBeVisible();
  await sendCommand(page, 'put colour = plum');
  await expect(eventList(page)).toContainText('Ana proposes “put colour = plum” for slot 1');
  await expect(eventList(page)).toContainText('replicas agree on slot 1: it is prepared');
  await expect(eventList(page)).toContainText(
    'Committed and executed: put colour = plum (command 1)',
  );
  await expect(page.getByRole('button', { name: /^Ana.*, primary, view 0/ })).toBeVisible();
  await expect(page.getByText('Ana is the primary of view 0.')).toBeVisible();
  await press(buttonNamed(page, 'Legend'));
  await expect(page.getByRole('dialog', { name: 'Legend' })).toContainText(
    'pre-prepare: the primary proposes a batch for a slot',
  );
  const words = await page.evaluate(() => document.body.innerText);
  expect(words).not.toMatch(/\b(terms?|leaders?|followers?|candidate|logs?|elections?)\b/i);
  await page.keyboard.press('Escape');
  await press(controlButton(page, 'Crash'));
  await expect(page.getByTitle(/^Fault budget/)).toContainText('(f = 1). Ana is away.');
});

test('[PS34] options are chosen in the lobby, shown in the room, and kept or turned off in the next epoch', async ({
  context,
}) => {
  const room = await openLobby(context, 1, { protocol: 'pbft' });
  const { page } = tabAt(room.tabs, 0);
  const badge = (title: string) => page.getByText(title, { exact: true });
  await fillUpWithBots(page, 4);
  for (const title of ['Tentative execution', 'Read-only requests'])
    await turnOnOption(page, title);
  await expect(
    page.getByText('Details: Tentative execution and Read-only requests.'),
  ).toBeVisible();
  await startEpoch(room);
  await expect(badge('Tentative execution')).toBeVisible();
  await writeKey(page, 'colour', 'teal');

  await pressInRoomMenu(page, 'New epoch');
  await unfoldDetails(page);
  await expect(page.getByRole('checkbox', { name: /^Read-only requests/ })).toBeChecked();
  const tentative = page.getByRole('checkbox', { name: /^Tentative execution/ });
  await expect(tentative).toBeChecked();
  await press(tentative);
  await press(buttonNamed(page, 'Start epoch 2'));
  await expectEpoch(page, 2);
  await expect(badge('Read-only requests')).toBeVisible();
  await expect(badge('Tentative execution')).toHaveCount(0);
});

/** PBFT in a tab with bots: its lobby, its options and its words. */
import { controlButton, pressInRoomMenu } from '../helpers/controls.ts';
import { openDetails, wordsWithDetails } from '../helpers/details.ts';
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
  const expectWords = async (seats: number, line: string, why: string): Promise<void> => {
    await fillUpWithBots(page, seats);
    await expect(page.getByText(line)).toBeVisible();
    await press(buttonNamed(page, 'Why?'));
    await expect(page.getByRole('dialog', { name: 'What PBFT tolerates' })).toContainText(why);
    await page.keyboard.press('Escape');
  };
  await expectWords(
    7,
    '5 of 7 must agree: 2 may',
    'n = 7 tolerates f = 2: any 2 replicas may crash, be cut off or lie.',
  );
  await expectWords(
    5,
    '4 of 5 must agree: 1 may',
    'the fifth replica adds no fault tolerance. 4 must agree',
  );
  await expectWords(
    4,
    '3 of 4 must agree: 1 may',
    'n = 4 tolerates f = 1: any one replica may crash, be cut off or lie.',
  );
  await expect(buttonNamed(page, 'One seat fewer')).toBeDisabled();
  await expect(page.getByText('PBFT needs at least 4 replicas.')).toBeVisible();
  await expect(buttonNamed(page, 'Start PBFT with 3 bots')).toBeEnabled();
});

test('the screen never mentions terms or leaders, and counts faults against f', async ({
  context,
}) => {
  // At this pace the view does not change.
  const room = await openLobby(context, 1, { protocol: 'pbft', profile: steadyPace });
  const { page } = tabAt(room.tabs, 0);
  await fillUpWithBots(page, 4);
  await startEpoch(room);
  await expect(page.getByText('4 replicas, 4 reachable')).toBeVisible();
  await sendCommand(page, 'put colour = plum');
  await openDetails(page, 'Events');
  await expect(eventList(page)).toContainText('Ana proposes “put colour = plum” for slot 1');
  await expect(eventList(page)).toContainText('replicas agree on slot 1: it is prepared');
  await expect(eventList(page)).toContainText(
    'Committed and executed: put colour = plum (command 1)',
  );
  await expect(page.getByRole('button', { name: /^Ana.*, primary, view 0/ })).toBeVisible();
  await expect(page.locator('[data-headline]')).toContainText('You lead, and all four agree.');
  const wordsOfRaft = /\b(terms?|leaders?|followers?|candidate|elections?)\b/i;
  for (const tab of ['Events', 'Log'] as const) {
    expect(await wordsWithDetails(page, tab)).not.toMatch(wordsOfRaft);
  }
  await pressInRoomMenu(page, 'Legend');
  await expect(page.getByRole('dialog', { name: 'Legend' })).toContainText(
    'pre-prepare: the primary proposes a batch for a slot',
  );
  expect(await page.getByRole('dialog', { name: 'Legend' }).innerText()).not.toMatch(wordsOfRaft);
  await page.keyboard.press('Escape');
  await press(controlButton(page, 'Crash'));
  await openDetails(page, 'Lies');
  await expect(page.getByTitle(/^Fault budget/)).toContainText('(f = 1). Ana is away.');
});

test('[PS34] options are chosen in the lobby, shown in the room, and kept or turned off in the next epoch', async ({
  context,
}) => {
  const room = await openLobby(context, 1, { protocol: 'pbft' });
  const { page } = tabAt(room.tabs, 0);
  const badge = (title: string) =>
    page.getByRole('list', { name: 'Status' }).getByText(title, { exact: true });
  await fillUpWithBots(page, 4);
  for (const title of ['Tentative execution', 'Read-only requests'])
    await turnOnOption(page, title);
  await expect(
    page.getByRole('button', {
      name: 'Options Tentative execution, Read-only requests, Complaints',
    }),
  ).toBeVisible();
  await startEpoch(room);
  await expect(badge('Tentative execution')).toBeVisible();
  await writeKey(page, 'colour', 'teal');

  await pressInRoomMenu(page, 'Change the cluster…');
  await unfoldDetails(page);
  await expect(page.getByRole('checkbox', { name: /^Read-only requests/ })).toBeChecked();
  const tentative = page.getByRole('checkbox', { name: /^Tentative execution/ });
  await expect(tentative).toBeChecked();
  await press(tentative);
  await press(buttonNamed(page, 'Start PBFT'));
  await expectEpoch(page, 2);
  await expect(badge('Read-only requests')).toBeVisible();
  await expect(badge('Tentative execution')).toHaveCount(0);
});

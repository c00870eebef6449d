/** A protocol of the tests runs in a real tab. It needs only its folder and one line. */
import { openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import {
  tabAt,
  fillUpWithBots,
  openLobby,
  press,
  startEpoch,
  storedValueCell,
  writeKey,
} from '../helpers/room.ts';
import { performActionAtSeat } from '../helpers/bots.ts';
import { expectNodeStatus, leaderNode, readSeat } from '../helpers/screen.ts';
import { present } from '../../setup/present.ts';

test('a person and two bots run the small protocol of the tests, and survive a crash of their leader', async ({
  context,
}) => {
  // The dev server compiles each module when it is first asked for. That takes longer than a room waits for a tab.
  const first = await context.newPage();
  await first.goto('/#/rooms');
  await first.waitForFunction(() => 'synod' in globalThis);
  await first.close();
  const room = await openLobby(context, 1);
  const { page } = tabAt(room.tabs, 0);
  await press(page.getByRole('button', { name: /^\d+ more/ }));
  await press(page.getByRole('dialog').getByRole('button', { name: /^Small protocol/ }));
  await expect(page.getByRole('button', { name: /^Start Small protocol/ })).toBeVisible();
  await fillUpWithBots(page, 3);
  await startEpoch(room);
  await expect(await openDetails(page, 'Measured')).toContainText('Epoch 1, Small protocol');
  await openDetails(page, 'Log');
  await writeKey(page, 'chosen', 'once');
  await expect(storedValueCell(page, 'chosen')).toHaveText('once');
  await expect.poll(() => leaderNode(page)).not.toBeNull();
  const { name } = present(await leaderNode(page));
  await performActionAtSeat(page, (await readSeat(page, name)).index, { type: 'crash' });
  await expectNodeStatus(page, name, /^crashed/);
  await writeKey(page, 'without', 'the leader');
  await expect.poll(async () => (await leaderNode(page))?.name ?? name).not.toBe(name);
});

/**
 * The sheet and the pages of the door. A guest who waits and is let in needs a real tab beside the facilitator's. The
 * rules are in room-simulation/stories/basics/door.test.ts.
 */
import type { Page } from '@playwright/test';
import { signalingSocketPath } from '#signaling/rules/messages.ts';
import { testIdentity } from '../../signaling/test-identity.ts';
import { TestTab as Socket } from '../../signaling/live-server.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { pressInRoomMenu } from '../helpers/controls.ts';
import { expect, test } from '../helpers/fixtures.ts';
import {
  expectEpoch,
  expectGuestKnown,
  fillUpWithBots,
  enterCode,
  joinAsNewMember,
  buttonNamed,
  openLink,
  press,
  startEpoch,
  startRoom,
} from '../helpers/room.ts';
import { expectNodeStatus } from '../helpers/screen.ts';
import { builtVersion } from '../helpers/upgrade.ts';

const heading = (page: Page) => page.getByRole('heading', { level: 1 });
const openPeople = (page: Page) => press(page.getByRole('button', { name: /^People/ }));
const chooseEntry = (page: Page, name: string) => press(page.getByRole('radio', { name }));

/** A screen shows an order before it is stored, and only then is it sent to the server. An empty one waits its turn. */
const ordersSent = (page: Page) =>
  page.evaluate(() => globalThis.synod.screen?.session.config.store.update(() => ({})));

test(
  '[T7] a guest waits for approval, gets the seat of a bot, is removed, and comes back into the locked room',
  { tag: '@tabs' },
  async ({ page: ana, context }) => {
    const code = await startRoom(ana, 'Ana');
    const link = await ana.getByLabel('Invite link').inputValue();
    await fillUpWithBots(ana, 3);
    await startEpoch({ tabs: [{ name: 'Ana', page: ana }] });
    await openPeople(ana);
    await chooseEntry(ana, 'Approve each');
    await expect(ana.getByText('Newcomers wait until you let them in.')).toBeVisible();
    await ordersSent(ana);
    await ana.keyboard.press('Escape');
    const ben = await context.newPage();
    await ben.goto('/#/rooms');
    await enterCode(ben, `${new URL(ana.url()).origin}/${new URL(link).hash}`);
    await joinAsNewMember(ben, 'Ben');
    await expect(heading(ben)).toHaveText('Wait until the facilitator lets you in');
    const number = /number \d{4}/.exec(await ben.getByText('You are Ben').innerText())?.[0];
    await press(buttonNamed(ana, 'People, 1 waiting'));
    await expect(ana.getByText(number ?? 'no number')).toBeVisible();
    await expectAccessible(ana);
    await press(buttonNamed(ana, 'Let in: Ben'));
    await expect(ben.getByText('The cluster began without you')).toBeVisible();

    await chooseEntry(ana, 'Locked');
    await expect(ben.getByText('Locked', { exact: true })).toBeVisible();
    await ana.keyboard.press('Escape');
    await expectGuestKnown(ana, ben);
    await pressInRoomMenu(ana, '’s seat to Ben');
    await expectNodeStatus(ben, 'Ben', /^(follower|leader)/);
    const stranger = await context.newPage();
    await openLink(stranger, { code, url: '' });
    await joinAsNewMember(stranger, 'Eve');
    await expect(heading(stranger)).toHaveText('This room is locked');

    await openPeople(ana);
    const remove = ana.getByRole('dialog').getByRole('button', { name: 'Remove Ben' });
    await press(remove);
    await expect(heading(ben)).toHaveText('The facilitator removed you from this room');
    await expect(ana.getByText(/\d here, .*1 removed/)).toBeVisible();
    await press(ana.getByRole('button', { name: /^Undo the removal/ }));
    await expect(remove).toBeVisible();
    await ordersSent(ana);
    await press(buttonNamed(ben, 'Try again'));
    await expect(ben.getByText('Locked', { exact: true })).toBeVisible();
  },
);

test('[T7] silent sockets do not block Start, and two presses remove them', async ({
  page,
  baseURL,
}) => {
  const code = await startRoom(page, 'Ana');
  const eve = testIdentity('Eve');
  const sockets: Socket[] = [];
  for (const guest of [eve, testIdentity('Max'), testIdentity('Zed')]) {
    const url = `${(baseURL ?? '').replace('http', 'ws')}${signalingSocketPath}`;
    const socket = await Socket.connect(url, { version: builtVersion() });
    await socket.join(code, guest);
    sockets.push(socket);
  }
  await expect(page.getByText('There is no link to Eve, Max and Zed')).toBeVisible();
  await press(buttonNamed(page, 'Start Raft with 2 bots'));
  await expectEpoch(page, 1);

  await openPeople(page);
  await page.getByLabel('Remove all who came after').selectOption(eve.member.id);
  await press(buttonNamed(page, 'Remove 2'));
  await expect(page.getByRole('radio', { name: 'Approve each' })).toBeChecked();
  await Promise.all(sockets.slice(1).map((socket) => socket.ended()));
  for (const { socket } of sockets) socket.terminate();
});

/** What the facilitator controls: epochs, time, healing, the signaling server and the members. */
import { replayWords } from '#lib/replay/words.ts';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import type { Page } from '@playwright/test';
import { control, expectControlsInSight, myReplica, order } from '../helpers/controls.ts';
import { epochsOf } from '../helpers/epochs.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { freezeWithLeader, waiting } from '../helpers/hand.ts';
import {
  at,
  chooseProtocol,
  comeLate,
  commandLine,
  cutOff,
  electionMs,
  expectDone,
  expectEpoch,
  expectKnown,
  lever,
  press,
  send,
  startRoom,
  stored,
  waitCommitted,
  waitForLeader,
  without,
  write,
} from '../helpers/room.ts';
import { replayed, saveRun } from '../helpers/saved.ts';
import { expectSameLogs, expectStanding, seat, vitals, view } from '../helpers/screen.ts';

const heading = (page: Page) => page.getByRole('heading', { level: 1 });

/** Delivers the oldest such message, and waits until the screen no longer offers it: the next may have the same title. */
async function deliver(page: Page, title: string): Promise<void> {
  const button = await waiting(page, title).elementHandle();
  await press(waiting(page, title));
  await button?.waitForElementState('hidden');
}

const begin = epochsOf(3);

test('the lobby offers every protocol', async ({ page }) => {
  await startRoom(page, 'Ana');
  for (const protocol of protocolNames) {
    await chooseProtocol(page, protocol);
    await expect(lever(page, `Start ${protocolNamed(protocol).title}`)).toBeVisible();
  }
});

test('a latecomer watches and sends commands; a new epoch has another roster and pace, and keeps the state', async () => {
  const room = await begin();
  const ana = at(room.tabs, 0);
  const ben = at(room.tabs, 1);
  await write(ben.page, 'carried', 'over');
  const late = await comeLate(room, await room.context.newPage(), 'Zoe');
  await expect(late.page.getByText('This epoch began without you')).toBeVisible();
  await expect(late.page.getByRole('region', { name: 'Logs' })).toContainText('over');
  await expect(vitals(late.page)).toContainText('3 seats, 3 heard, 2 needed');
  await write(late.page, 'guest', 'was here');
  await expectKnown(ana.page, late.page);
  await order(ana.page, 'New epoch');
  const next = room.epoch + 1;
  const sheet = ana.page.getByRole('dialog', { name: `Epoch ${next}` });
  await sheet.getByRole('checkbox', { name: /^Ben/ }).uncheck();
  await expect(sheet.getByRole('checkbox', { name: /^Zoe/ })).toBeChecked();
  await press(sheet.getByRole('radio', { name: /Fast/ }));
  await press(sheet.getByRole('radio', { name: /Carried over/ }));
  await press(sheet.getByRole('button', { name: `Start epoch ${next}` }));
  const everybody = [...room.tabs, late];
  for (const { page } of everybody) await expectEpoch(page, next);
  const voters = without(everybody, ben);
  await waitForLeader(everybody);
  await expect(vitals(late.page)).toContainText('3 seats, 3 heard, 2 needed');
  await waitCommitted(voters, 'carried', 'over');
  await expect(ben.page.getByText('You watch.')).toBeVisible();
  await write(late.page, 'zoe', 'votes');
  await waitCommitted(voters, 'zoe', 'votes');
  await send(ben.page, 'get carried');
  await expectDone(ben.page, 'get carried');
  await expect(commandLine(ben.page, 'get carried')).toContainText('= over');
  await expect(commandLine(ben.page, 'put carried')).toContainText('written');
  await expect(ben.page.getByText('fast pace')).toBeVisible();
});

test('a new epoch may start empty, even when the old one has no majority, and may be a lab with one bug in every replica', async () => {
  const { tabs, epoch } = await begin();
  const ana = at(tabs, 0);
  const ben = at(tabs, 1);
  const cleo = at(tabs, 2);
  await write(ana.page, 'old', 'state');
  for (const { page } of [ben, cleo]) await press(lever(page, 'Crash'));
  await expect(vitals(ana.page)).toContainText('cannot commit');
  await order(ana.page, 'New epoch');
  const sheet = ana.page.getByRole('dialog', { name: `Epoch ${epoch + 1}` });
  await expect(sheet).toContainText('cannot commit its end now');
  await press(sheet.getByRole('radio', { name: /Started empty/ }));
  await press(lever(ana.page, 'Plant a bug in every replica…'));
  await sheet
    .getByLabel('The mistake that every replica makes')
    .selectOption('no-entry-of-its-own');
  await press(lever(ana.page, `Start epoch ${epoch + 1}`));
  for (const { page } of tabs) {
    await expectEpoch(page, epoch + 1);
    await expect(page.getByText('Lab: no-entry-of-its-own')).toBeVisible();
  }
  await waitForLeader(tabs);
  await write(cleo.page, 'first', 'entry');
  await waitCommitted(tabs, 'first', 'entry');
  for (const { page } of tabs) await expect(stored(page, 'old')).toHaveCount(0);
  // The bug: a new leader appends no entry of its own term (R11), so the first one is a command.
  const [first] = await expectSameLogs(tabs.map(({ page }) => page));
  expect(first).toMatch(/^1\/\d+ .*first/);

  await order(ana.page, 'New epoch');
  await press(lever(ana.page, `Start epoch ${epoch + 2}`));
  for (const { page } of tabs) {
    await expectEpoch(page, epoch + 2);
    await expect(page.getByText(/^Lab:/)).toHaveCount(0);
  }
  await waitCommitted(tabs, 'first', 'entry');
});

test('a new epoch without a quorum waits on all screens, outlasts a reload, and begins when the quorum is back', async () => {
  const { tabs, epoch } = await begin();
  const ana = at(tabs, 0);
  await write(ana.page, 'kept', 'state');
  await waitCommitted(tabs, 'kept', 'state');
  for (const { page } of without(tabs, ana)) await press(lever(page, 'Crash'));
  await order(ana.page, 'New epoch');
  await press(lever(ana.page, `Start epoch ${epoch + 1}`));
  const note = (page: Page) => page.getByText(`Epoch ${epoch + 1} waits until a quorum`);
  for (const { page } of tabs) await expect(note(page)).toBeVisible();
  await ana.page.reload();
  await expect(note(ana.page)).toContainText('starts empty begins at once');
  await press(lever(at(tabs, 1).page, 'Restart from its disk'));
  for (const { page } of tabs) {
    await expectEpoch(page, epoch + 1);
    await expect(note(page)).toHaveCount(0);
  }
  await waitCommitted(tabs, 'kept', 'state');
});

test('freezing stops every clock, and a replica that is cut off meanwhile thaws with the room on all screens', async () => {
  const { tabs, profile } = await begin();
  const ana = at(tabs, 0);
  const boss = await freezeWithLeader(tabs);
  const timeouts = ana.page.waitForTimeout(1.5 * electionMs(profile));
  const guest = at(without(tabs, ana, boss), 0);
  const away = at(without(tabs, guest, boss), 0);
  const states = async () =>
    (await view(ana.page, 'seats')).map(({ summary }) => [summary?.leader, summary?.term]);
  const before = await states();
  for (const { page } of tabs) {
    await expect(page.getByText('Frozen', { exact: true }).first()).toBeVisible();
  }
  // A note about the freeze stands above the ring.
  for (const { page } of [ana, guest]) await expectControlsInSight(page);
  await press(control(guest.page, 'Pause'));
  await expect(myReplica(guest.page)).toContainText('all clocks stand still already');
  await send(guest.page, 'put while = frozen');
  await timeouts;
  await expect(commandLine(guest.page, 'put while = frozen')).toContainText('waiting');
  expect(await states()).toEqual(before);

  const condition = async () => (await seat(guest.page, away.name)).condition;
  await expect.poll(condition).toBe('frozen');
  await press(control(away.page, 'Cut'));
  await press(lever(ana.page, 'Unfreeze'));
  await expect.poll(condition).toBe('running');
  await expectDone(guest.page, 'put while = frozen');
  await press(control(away.page, 'Heal'));
  await waitCommitted(tabs, 'while', 'frozen');
});

test('a frozen room of three tabs in which each person delivers by hand until something is committed', async () => {
  const { tabs } = await begin();
  const { page } = at(tabs, 0);
  const old = await freezeWithLeader(tabs);
  const next = at(without(tabs, old), 0);
  const voter = at(without(tabs, old), 1);
  await order(page, 'Hand time to the people');
  await press(lever(next.page, 'Let it expire: Stand for election'));
  await press(lever(voter.page, 'Let it expire: Allow an election'));
  await expectAccessible(voter.page);
  await press(waiting(voter.page, `${next.name} asks if you would vote`));
  await press(waiting(next.page, `${voter.name} would vote for you`));
  await press(waiting(voter.page, `${next.name} asks for your vote`));
  await press(waiting(next.page, `${voter.name} votes for you`));
  // The old leader has let nothing in, and everybody sees that.
  await expectStanding(voter.page, old.name, /^leader, \d+ waiting/);
  await expectStanding(next.page, next.name, /^leader/);
  await send(next.page, 'put by = hand');
  await press(waiting(next.page, `A command of ${next.name}`));
  await expect(commandLine(next.page, 'put by = hand')).toContainText('waiting');
  // The client's timer stands still, too.
  await expect(waiting(next.page, 'A command')).toBeHidden();
  await press(lever(next.page, 'Let it expire: Send commands again'));
  const again = () => Promise.all(tabs.map((tab) => waiting(tab.page, 'A command').count()));
  await expect.poll(again).toContain(1);
  // First the no-op of the new term, then the command.
  for (let round = 0; round < 2; round++) {
    await deliver(old.page, `${next.name} sends entries`);
    await deliver(next.page, `${old.name} confirms your log`);
  }
  await expectDone(next.page, 'put by = hand');
  await expect(stored(voter.page, 'by')).toHaveCount(0);
  await press(lever(page, 'Unfreeze'));
  await waitCommitted(tabs, 'by', 'hand');

  const run = await replayed(await saveRun(page));
  expect(replayWords(run, '')).toMatchObject({ state: 'equal', gaps: [] });
});

test('healing all links ends every fault that anybody set', async () => {
  const { tabs } = await begin();
  const ana = at(tabs, 0);
  const ben = at(tabs, 1);
  const cleo = at(tabs, 2);
  await cutOff(ben.page, [ana, cleo]);
  await cutOff(cleo.page, [ana]);
  await expect(vitals(ana.page)).toContainText('cannot commit');
  await order(ana.page, 'Heal all links');
  await waitForLeader(tabs);
  await write(cleo.page, 'healed', 'all');
  await waitCommitted(tabs, 'healed', 'all');
  await expectSameLogs(tabs.map(({ page }) => page));
  for (const { page } of tabs) await expect.poll(() => view(page, 'faults')).toEqual([]);
});

test('a guest who is removed is told so, and stays out', async () => {
  const room = await begin();
  const ana = at(room.tabs, 0);
  const cleo = at(room.tabs, 2);
  await press(ana.page.getByRole('button', { name: 'People' }));
  await press(ana.page.getByRole('dialog').getByRole('button', { name: 'Remove Cleo' }));
  await ana.page.keyboard.press('Escape');
  await expect(heading(cleo.page)).toHaveText('The facilitator removed you from this room');
  const rest = without(room.tabs, cleo);
  await waitForLeader(rest);
  await write(ana.page, 'without', 'Cleo');
  await waitCommitted(rest, 'without', 'Cleo');
  await cleo.page.reload();
  await expect(heading(cleo.page)).toHaveText('The facilitator removed you from this room');
});

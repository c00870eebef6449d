/** A guest's first minute, and axe on the screens that no other test checks on its way. */
import type { Locator, Page } from '@playwright/test';
import { newsMs } from '#ui/cluster/headline/situation.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { startWithBots } from '../helpers/bots.ts';
import { controlButton, openMenuItem, menuButton } from '../helpers/controls.ts';
import { replicaOnRing, tellFirstLie, waitForConviction } from '../helpers/demo.ts';
import { closeDetails, openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { loadFresh } from '../helpers/navigation.ts';
import {
  tabAt,
  commandOutcomeLine,
  expectCommandDone,
  expectLinked,
  enterName,
  buttonNamed,
  openLobby,
  press,
  startEpoch,
  openLobbyDetails,
  showWholeLobby,
  waitForLeader,
  tabsExcept,
  type NamedTab,
} from '../helpers/room.ts';
import { eventList, readRoomView } from '../helpers/screen.ts';
import { closeTimeline, openTimeline, operationOn, verdictsOn } from '../helpers/timeline.ts';

/** Opens a sheet by the keyboard, checks it, and closes it. */
async function checkSheet(opener: Locator, text = /./): Promise<void> {
  const page = opener.page();
  await opener.press('Enter');
  await expect(page.getByRole('dialog').last()).toContainText(text);
  await expectAccessible(page);
  await page.keyboard.press('Escape');
}

const briefly = { timeout: 5_000 };

/** Resolves to the page that says “You lead now”. A stall of the machine ends a handover, and the sentence passes. */
async function handOver(tabs: readonly NamedTab[]): Promise<Page> {
  let next = tabAt(tabs, 0).page;
  await expect(async () => {
    const first = await waitForLeader(tabs);
    next = tabAt(tabsExcept(tabs, first), 0).page;
    // The page must have shown the old leader for a while, or it knows of no change.
    await expect(next.getByText('leads, and both agree')).toBeVisible();
    const details = await openDetails(first.page, 'Replica');
    await details.getByRole('button', { name: /^Hand over to/ }).press('Enter', briefly);
    await expect(next.getByText('You lead now')).toBeVisible(briefly);
    // A replica that led a moment ago is no new leader.
  }).toPass({ intervals: [newsMs] });
  return next;
}

test(
  'a phone scans, joins while the room loads, waits, leads, writes and asks why',
  { tag: '@layout' },
  async ({ context, browser, consoleErrors }) => {
    const ana = tabAt((await openLobby(context, 1)).tabs, 0);
    const page = await (
      await browser.newContext({
        viewport: { width: 390, height: 700 },
        isMobile: true,
        hasTouch: true,
      })
    ).newPage();
    consoleErrors.watch(page.context());
    // On localhost, the room waits for this answer.
    const held = new Promise<() => Promise<void>>((resolve) => {
      void page.route('**/addresses', (route) => resolve(() => route.continue()), { times: 1 });
    });
    await page.goto(`/${new URL((await readRoomView(ana.page, 'header')).inviteUrl).hash}`);
    await expect(page.locator('main')).toHaveText('Ana’s room Your name Join');
    await expect(page.getByLabel('Your name')).toBeFocused();
    await expectAccessible(page);
    await enterName(page, 'Ben');
    await expect(buttonNamed(page, 'Joining…')).toBeVisible();
    await (
      await held
    )();
    await expectLinked(page, 2);
    await expectAccessible(page);
    await showWholeLobby(page);
    await expect(page.locator('main')).toContainText(/replicas that must agree/);
    await expect(page.getByRole('table')).toHaveCount(0);
    await openLobbyDetails(page);
    for (const one of [page, ana.page]) await expectAccessible(one);
    await page.keyboard.press('Escape');

    await checkSheet(buttonNamed(ana.page, 'Show the QR code on the whole screen'));

    const tabs = [ana, { name: 'Ben', page }];
    await startEpoch({ tabs });
    const next = await handOver(tabs);
    await expectAccessible(next);

    await openDetails(page, 'Log');
    await closeDetails(page);
    await openDetails(ana.page, 'Events');
    await press(page.getByLabel(/^Command,/));
    await press(buttonNamed(page, 'put colour = teal'));
    await expect(page.getByLabel(/^Command,/)).toHaveValue('put colour = teal');
    await press(controlButton(ana.page, 'Cut off'));
    await press(buttonNamed(page, 'Send'));
    await press(page.getByLabel(/^Command,/));
    const line = commandOutcomeLine(page, 'put colour');
    await expect(line).toBeInViewport({ ratio: 1 });
    await expectAccessible(page);
    await page.keyboard.press('Escape');
    await openTimeline(page);
    await press(page.getByRole('button', { name: /put colour.*has waited/ }));
    const why = operationOn(page).getByRole('button', { name: 'Why?' });
    await checkSheet(why, /A decision needs 2 replicas|reaches no leader/);
    await expect(why).toBeFocused();
    await closeTimeline(page);
    await expect(eventList(ana.page)).toContainText('no longer leads');
    await expectAccessible(ana.page);
    await press(controlButton(ana.page, 'Reconnect'));
    await expectCommandDone(page, 'put colour');
    await openTimeline(page);
    await expect(verdictsOn(page)).toContainText('One order explains');
    await expectAccessible(page);
    await closeTimeline(page);
    // A press on a reason does not go back to the moment of its line.
    await press(eventList(ana.page).getByRole('button', { name: 'Why?' }).last());
    await press(buttonNamed(ana.page, 'Close'));
    await expect(eventList(ana.page)).not.toContainText('You are here');
    for (const name of [/show code and QR/, /^Ben, /]) {
      await checkSheet(ana.page.getByRole('button', { name }));
    }
    const newEpoch = await openMenuItem(ana.page, 'Room', 'Change the cluster…');
    await expectAccessible(ana.page);
    await checkSheet(newEpoch);
    await expect(menuButton(ana.page, 'Room')).toBeFocused();
    await ana.page.keyboard.press('ArrowLeft');
    await expectAccessible(ana.page);
    await page.context().close();
  },
);

test('a room with a convicted liar is accessible with each popover, and with each tab of the inspector', async ({
  page,
}) => {
  test.slow();
  const check = (what: string) => test.step(what, () => expectAccessible(page));
  await startWithBots(page, 4, { protocol: 'pbft', keepWriting: true });
  for (const name of [
    'Lie…',
    'Own words',
    'Other lies',
    'More lies',
    'More faults',
    'Clock…',
    'Disk…',
    'My links',
    'Room',
  ]) {
    await press(buttonNamed(page, name));
    await check(name);
  }
  await page.keyboard.press('Escape');
  await tellFirstLie(page);
  await waitForConviction([page], 'Ana');
  await press(buttonNamed(page, 'Partition'));
  await press(replicaOnRing(page, 'Bot 1'));
  await expect(buttonNamed(page, 'Move across')).toBeVisible();
  await check('a replica in a partition');
  await page.keyboard.press('Escape');
  await press(buttonNamed(page, 'Heal'));
  for (const tab of ['Log', 'Events', 'Steps', 'Replica', 'Lies', 'Measured'] as const) {
    await openDetails(page, tab);
    await check(tab);
  }
  await closeDetails(page);
  await press(buttonNamed(page, 'Look back'));
  await check('the past');
});

test('words explain themselves once per screen; the pictures of all protocols are accessible', async ({
  page,
}) => {
  for (const path of ['hotstuff/lock', 'pbft/fork']) {
    await loadFresh(page, `/#/scenarios/${path}`);
    await press(page.getByRole('radiogroup', { name: 'Stops' }).getByRole('radio').nth(1));
    await expect(await openDetails(page, 'Events')).toContainText(/leaves out|Fork/);
    await openDetails(page, 'Log');
    await expectAccessible(page);
  }
  expect(await page.locator('[data-word=slot]').count()).toBeGreaterThan(1);
  await expect(page.locator('[data-word=slot][role]')).toHaveCount(1);
  await checkSheet(page.locator('[data-word=slot][role]'), /A slot is.*Lesson: Trust no leader/s);
  await checkSheet(buttonNamed(page, 'What decided it?'));
  for (const name of ['Legend', 'Change the cluster…']) {
    await checkSheet(await openMenuItem(page, 'Menu', name));
  }
});

/** The three forms of Paxos in real tabs: they commit under load and outlast a crash; proposers duel, and values collide. */
import type { Page } from '@playwright/test';
import { epochsOf } from './epochs.ts';
import { expect, test } from './fixtures.ts';
import { at, expectDone, lever, loadFromAll, patienceMs, press, send } from './room.ts';
import { waitCommitted, waitForLeader, without, write, type Tab } from './room.ts';

const begin = epochsOf(4);
const ballots = (page: Page) => page.getByRole('region', { name: /^Ballots of slot/ });

for (const protocol of ['paxos', 'multipaxos', 'fastpaxos'] as const) {
  test(`four tabs of ${protocol} commit under load, lose a leading replica, and go on`, async () => {
    const { tabs } = await begin({ protocol });
    await loadFromAll(tabs);
    const lost = protocol === 'paxos' ? at(tabs, 1) : await waitForLeader(tabs);
    await press(lever(lost.page, 'Crash'));
    const rest = without(tabs, lost);
    await write(at(rest, 1).page, 'without', lost.name);
    await waitCommitted(rest, 'without', lost.name);
    await press(lever(lost.page, 'Restart from its disk'));
    await waitCommitted([lost], 'without', lost.name);
  });
}

/** Two tabs write while the room is frozen, so neither is first, however slow the machine is. */
async function writeAtOnce(tabs: readonly Tab[], meanwhile: () => Promise<void>): Promise<void> {
  await press(lever(at(tabs, 0).page, 'Freeze the room'));
  for (const { page } of tabs)
    await expect(page.getByText('Frozen', { exact: true }).first()).toBeVisible();
  await send(at(tabs, 1).page, 'put lunch = pizza');
  await send(at(tabs, 2).page, 'put lunch = soup');
  await press(lever(at(tabs, 0).page, 'Let time run again'));
  await meanwhile();
  await expectDone(at(tabs, 1).page, 'put lunch = pizza');
  await expectDone(at(tabs, 2).page, 'put lunch = soup');
}

test('[SPS5] two proposers duel for one slot, and back-off ends it', async () => {
  const { tabs } = await begin({ protocol: 'paxos', profile: 'lecture' });
  const { page } = at(tabs, 0);
  await writeAtOnce(tabs, async () => {
    await expect(page.getByText(/gives up ballot \d+ in slot 1/).first()).toBeVisible({
      timeout: patienceMs,
    });
  });
  await page.bringToFront();
  await expect(ballots(page)).toHaveAccessibleName('Ballots of slot 1');
  await expect(ballots(page)).toContainText('wanted put lunch=pizza');
  await expect(ballots(page)).toContainText('wanted put lunch=soup');
  await expect(ballots(page)).toContainText('is chosen, and all know it', { timeout: patienceMs });
});

test('[FPS4] two values collide in a fast step, and both get a slot', async () => {
  const { tabs } = await begin({ protocol: 'fastpaxos', profile: 'lecture' });
  // Each taker votes for its own value. With one of four down, neither can get three votes.
  const leader = await waitForLeader(tabs, 2 * patienceMs);
  const lost = at(without(tabs, leader, at(tabs, 0)), 0);
  await press(lever(lost.page, 'Crash'));
  const rest = without(tabs, lost);
  await writeAtOnce(rest, async () => {
    await expect(ballots(at(rest, 0).page)).toContainText(
      'Different values got votes in one fast step',
      {
        timeout: patienceMs,
      },
    );
  });
});

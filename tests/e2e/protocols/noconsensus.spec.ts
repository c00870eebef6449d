/** The store without consensus in real tabs: both sides of a partition answer, and become equal after it. */
import type { Page } from '@playwright/test';
import { expectAccessible } from '../helpers/axe.ts';
import { control, healMyLinks, order } from '../helpers/controls.ts';
import { epochsOf } from '../helpers/epochs.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { enterHall, startHall } from '../helpers/hall.ts';
import {
  at,
  comeLate,
  commandLine,
  cutOff,
  expectEpoch,
  lever,
  press,
  send,
  stored,
  waitCommitted,
  write,
  type Tab,
} from '../helpers/room.ts';
import { expectReadableWall } from '../helpers/wall.ts';
import { present } from '../../setup/present.ts';

const begin = epochsOf(4);

const copies = (page: Page) => page.locator('[data-panel="log"]');

async function buy({ name, page }: Tab): Promise<void> {
  await send(page, `cas car = free -> ${name}`);
  await expect(commandLine(page, 'cas car').first()).toContainText('written');
}

/**
 * Writes `tea = green`. No stall of the test may let the true clocks catch up, so the lead is an hour. Then the lie ends,
 * because a guest without a seat may write through this replica, and would get the same lead.
 */
async function writeAhead(page: Page): Promise<void> {
  await press(control(page, 'Lie…'));
  await press(page.getByRole('radio', { name: /^Stamp your writes an hour ahead/ }));
  await press(lever(page, 'Start lying'));
  await expect(control(page, 'Stop lying')).toBeVisible();
  await write(page, 'tea', 'green');
  await press(control(page, 'Stop lying'));
  await expect(control(page, 'Lie…')).toBeVisible();
}

test('[NCS1] [NCS2] both sides answer and sell the car, become equal, and fail the check', async () => {
  const { tabs } = await begin({ protocol: 'noconsensus' });
  const ana = at(tabs, 0);
  const ben = at(tabs, 1);
  const cleo = at(tabs, 2);
  const dan = at(tabs, 3);
  await write(ana.page, 'car', 'free');
  await waitCommitted(tabs, 'car', 'free');
  for (const { page } of [cleo, dan]) await cutOff(page, [ana, ben]);
  await buy(ben);
  await buy(cleo);
  await write(ben.page, 'lunch', 'soup');
  await write(dan.page, 'lunch', 'pizza');
  await waitCommitted([ana, ben], 'lunch', 'soup');
  await waitCommitted([cleo, dan], 'lunch', 'pizza');
  await waitCommitted([ana, ben], 'car', 'Ben');

  for (const { page } of [cleo, dan]) await healMyLinks(page);
  await waitCommitted(tabs, 'lunch', 'pizza');
  await waitCommitted(tabs, 'car', 'Cleo');
  await expect(copies(ana.page)).toContainText('All 4 copies are equal.');
  await expect(copies(ana.page)).toContainText('lunch: Ben’s “soup” lost to Dan’s “pizza”.');
  await expect(ben.page.getByRole('status', { name: 'My lost writes' })).toContainText(
    'Your “soup” lost to Dan’s “pizza”.',
  );
  await expectAccessible(ben.page);

  await press(lever(ben.page, 'Find out'));
  await press(lever(ben.page, 'Check what clients saw'));
  await expect(ben.page.getByRole('dialog')).toContainText('Violation.');
  await expect(ben.page.getByRole('list', { name: /no order explains/ })).toContainText(
    'cas "free"',
  );
  await ben.page.keyboard.press('Escape');

  const laptop = present(ana.page.viewportSize());
  await order(ana.page, 'Wall screen');
  await expect(ana.page.getByRole('region', { name: 'What decides' })).toContainText('pizza');
  const cell = ana.page.locator('.cell', { hasText: 'pizza' }).first();
  await expect(cell).not.toHaveCSS('background-color', 'rgba(0, 0, 0, 0)');
  await expectReadableWall(ana.page);
  await ana.page.setViewportSize(laptop);
  await press(lever(ana.page, 'Controls'));
});

test('[NC2] a stamp that is ahead beats a later write, and a guest without a seat reads why', async () => {
  const room = await begin({ protocol: 'noconsensus' });
  const ana = at(room.tabs, 0);
  const ben = at(room.tabs, 1);
  const gus = await comeLate(room, await ana.page.context().newPage(), 'Gus');
  await expect(gus.page.getByText('its roster is fixed')).toBeVisible();
  await write(gus.page, 'cake', 'plum');
  await expect(copies(ana.page)).toContainText('by Gus');

  await writeAhead(ben.page);
  await waitCommitted([ana, ...room.tabs.slice(2)], 'tea', 'green');
  await write(gus.page, 'tea', 'black');
  await expect(gus.page.getByRole('status', { name: 'My lost writes' })).toContainText(
    /Your “black” lost to Ben’s “green”, an older write whose stamp is \d+ min ahead/,
  );
  await gus.page.close();
});

test('[NCS3] [NC10] with majorities a lone seat waits; a disk outlasts a crash; the next epoch is empty', async () => {
  const { tabs, epoch } = await begin({ protocol: 'noconsensus', switches: ['majorities'] });
  const ana = at(tabs, 0);
  const ben = at(tabs, 1);
  const cleo = at(tabs, 2);
  const dan = at(tabs, 3);
  await cutOff(dan.page, [ana, ben, cleo]);
  await send(dan.page, 'put side = small');
  await waitCommitted([dan], 'side', 'small');
  await write(ben.page, 'other', 'large');
  await expect(commandLine(dan.page, 'put side = small')).toContainText('waiting');
  await press(lever(dan.page, 'Crash'));
  await press(lever(dan.page, 'Restart from its disk'));
  await healMyLinks(dan.page);
  await expect(commandLine(dan.page, 'put side = small')).toContainText('done');
  await waitCommitted(tabs, 'side', 'small');
  await waitCommitted(tabs, 'other', 'large');

  await ana.page.evaluate(async () => {
    const { session, orders } = globalThis.synod.screen ?? {};
    const seats = session?.charter?.genesis?.genesis.roster.map(({ id }) => id) ?? [];
    const rules = { protocol: 'raft', profile: 'wifi', bug: null, switches: [] } as const;
    await orders?.newEpoch({ ...rules, seats, state: 'carried' });
  });
  await expectEpoch(ben.page, epoch + 1);
  await write(ben.page, 'under', 'Raft');
  await waitCommitted([ben], 'under', 'Raft');
  await expect(stored(ben.page, 'side')).toHaveCount(0);
});

test('[NC9] the hall is told that it sees one copy, and a guest that its write is lost', async ({
  context,
  page: wall,
}) => {
  const link = await startHall(wall);
  const ben = await context.newPage();
  await enterHall(ben, link, 'Ben');
  await wall.evaluate(() => globalThis.synod.screen?.orders.chooseProtocol('noconsensus'));
  await wall.evaluate(() => globalThis.synod.screen?.orders.addBots(3));
  await press(wall.getByRole('button', { name: /^Start (?!without)/ }));
  await expect(wall.getByRole('heading', { name: 'No consensus', level: 1 })).toBeVisible();
  const guest = await context.newPage();
  await guest.setViewportSize({ width: 360, height: 640 });
  await enterHall(guest, link, 'Cleo');
  const writes = guest.getByRole('list', { name: 'Your writes' });
  const copy = guest.getByRole('region', { name: 'What one replica holds' });
  const put = async (key: string, value: string): Promise<void> => {
    await expect(guest.getByText('You can write once in')).toBeVisible();
    await guest.getByLabel('Key').fill(key);
    await guest.getByLabel('Value').fill(value);
    await press(lever(guest, 'Write'));
  };
  await put('lunch', 'soup');
  await expect(writes).toContainText('may overwrite it');
  await expect(copy).toContainText(/may hold other values.*lunch = soup/s);

  // Ben has got a seat with the start.
  await writeAhead(ben);
  await expect(copy).toContainText('tea = green');
  await put('tea', 'black');
  await expect(writes).toContainText(
    /tea = black\s+Written, and then lost to .?Ben.?’s “green”, an older write.*lunch = soup\s+Written\./s,
  );
  await expect(copy).toContainText('tea = green');
  await expect(guest.locator('body')).not.toContainText(/agree|leads/);
  await expectAccessible(guest);
});

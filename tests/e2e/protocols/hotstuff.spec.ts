/** HotStuff in one page: its tree by keyboard and on a phone, its options, and BLS aggregates in real workers. */
import { changeCluster, controlReplica } from '../helpers/alone.ts';
import { stopWriting, playFastest } from '../helpers/controls.ts';
import { openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import {
  tabAt,
  expectCommandDone,
  fillUpWithBots,
  buttonNamed,
  openLobby,
  press,
  sendCommand,
  startEpoch,
  storedValueCell,
  turnOnOption,
  unfoldDetails,
  writeKey,
} from '../helpers/room.ts';
import { expectNodeStatus, ringNodes } from '../helpers/screen.ts';
import { convictedNames } from '../helpers/forensics.ts';

test('[C5] [C6] the blocks of the tree are reached by keyboard, and fit a phone', async ({
  page,
}) => {
  const tree = page.getByRole('region', { name: 'Block tree' });
  const blocks = tree.getByRole('list', { name: 'Blocks, oldest first' });
  await page.goto('/#/alone/hotstuff');
  await stopWriting(page);
  await changeCluster(page, () =>
    page.getByRole('checkbox', { name: /^Write the keys/ }).uncheck(),
  );
  await openDetails(page, 'Log');
  await expect(tree).toContainText('Ben will lead view 1');
  await playFastest(page);
  await sendCommand(page, 'put colour = teal');
  await expectCommandDone(page, 'put colour = teal');
  await expect(tree).toContainText('Nothing to order: the chain rests.');

  await blocks.getByRole('button').last().focus();
  await page.keyboard.press('Home');
  await expect(blocks.getByRole('button', { name: /^view 1 Ben b1 / })).toBeFocused();
  await expect(tree).toContainText(/by Ben, on genesis: put colour = teal\. QC 3 of 4: /);
  await page.keyboard.press('ArrowDown');
  await expect(tree).toContainText(/by Eva, on the block of view 1: empty block\./);
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(blocks).toBeVisible();
  const over = () => page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  await expect.poll(over).toBe(0);
  const heights = await blocks
    .getByRole('button')
    .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().height));
  expect(Math.min(...heights)).toBeGreaterThanOrEqual(44);
});

test('a person and three bots commit with certificates that are BLS aggregates, and the page shows both forms', async ({
  context,
}) => {
  const room = await openLobby(context, 1, { protocol: 'hotstuff' });
  const { page } = tabAt(room.tabs, 0);
  await turnOnOption(page, 'Certificates as BLS aggregates');
  await fillUpWithBots(page, 4);
  await startEpoch(room);
  await writeKey(page, 'first', 'signed together');
  await openDetails(page, 'Log');
  await press(page.getByText('Certificates: aggregates of 3 shares'));
  const form = (name: string) => page.getByRole('row', { name: new RegExp(`^${name}`) });
  await expect(form('List')).toHaveText(/3 by Ed25519\s*193$/);
  await expect(form('Aggregate, here')).toHaveText(/of 3 shares\s*49$/);
  await expect(page.getByText('could name nobody')).toBeVisible();
  expect(await convictedNames(page)).toEqual([]);
});

test('[C28] on a phone, a form and a rotation are chosen, and conflicting choices are never both on', async ({
  context,
}) => {
  const { page } = tabAt((await openLobby(context, 1, { protocol: 'jolteon' })).tabs, 0);
  await page.setViewportSize({ width: 390, height: 740 });
  await turnOnOption(page, 'Leaders by reputation');
  await turnOnOption(page, 'Steady leaders');
  await unfoldDetails(page);
  await expect(page.getByRole('checkbox', { name: /^Leaders by reputation/ })).not.toBeChecked();
  await expect(
    page.getByRole('button', { name: 'Options Jolteon, Skip failed leaders, Steady leaders' }),
  ).toBeVisible();
  const wide = () => page.evaluate(() => document.documentElement.scrollWidth);
  await expect.poll(wide).toBeLessThanOrEqual(390);
});

test('alone: four replicas of HotStuff in one tab; one crashes, the others commit, and it catches up', async ({
  page,
}) => {
  await page.goto('/#/alone/hotstuff');
  await playFastest(page);
  await openDetails(page, 'Log');
  await expect(storedValueCell(page, 'lunch')).toBeVisible();
  expect(await ringNodes(page)).toHaveLength(4);
  await controlReplica(page, 'Ben');
  await press(buttonNamed(page, 'Crash'));
  await expectNodeStatus(page, 'Ben', /^crashed/);
  await controlReplica(page, 'Ana');
  await sendCommand(page, 'put three = enough');
  await expectCommandDone(page, 'put three = enough');
  await controlReplica(page, 'Ben');
  await press(buttonNamed(page, 'Restart'));
  await expect(storedValueCell(page, 'three')).toHaveText('enough');
});

/** The pictures of a disk that lies, in one tab with bots. With Bot 2 down, every commit needs Ana and Bot 1. */
import { present } from '../../setup/present.ts';
import { controlButton, myReplicaPanel } from '../helpers/controls.ts';
import { closeDetails, openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import {
  commandOutcomeLine,
  press,
  pressInMoreFaults,
  sendCommand,
  storedValueCell,
  writeKey,
} from '../helpers/room.ts';
import { showScreenOf, startWithBots } from '../helpers/bots.ts';
import { replayFile, saveRun } from '../helpers/saved-run.ts';
import { expectSameLogs, expectNodeStatus } from '../helpers/screen.ts';

test('[DKS5] the screen shows what a lying disk keeps and loses, and the saved run plays the same', async ({
  page,
}) => {
  const pressAs = async (name: string, label: string): Promise<void> => {
    await showScreenOf(page, name);
    await press(controlButton(page, label));
  };
  await startWithBots(page, 3);
  await writeKey(page, 'lunch', 'tea');
  await expectSameLogs([page]);
  await pressAs('Bot 2', 'Crash');
  await showScreenOf(page, 'Ana');
  await pressInMoreFaults(page, 'Disk…');
  await expect(myReplicaPanel(page)).toContainText('a committed entry may be lost');
  await press(controlButton(page, 'Make my disk lie'));
  await writeKey(page, 'lunch', 'pizza');
  await openDetails(page, 'Log');
  await expect(storedValueCell(page, 'lunch')).toHaveText('pizza');
  const diskPanel = page.getByRole('group', { name: 'Lying disk' });
  await expect(diskPanel).toContainText(/\d+ writes? exists? only in memory/);
  const laptop = present(page.viewportSize());
  await closeDetails(page);
  await page.setViewportSize({ width: 360, height: 640 });
  await expect(diskPanel).toBeInViewport();
  await page.setViewportSize(laptop);
  await openDetails(page, 'Log');
  await expect(page.getByTitle(/^Ana, .*only in memory: .*pizza/).first()).toBeVisible();
  await expect(page.getByTitle(/^Bot 1, .*only in memory/)).toHaveCount(0);

  for (const name of ['Bot 1', 'Ana']) await pressAs(name, 'Crash');
  await expect(diskPanel).toContainText(/The crash lost \d+ write/);
  for (const name of ['Bot 2', 'Ana']) await pressAs(name, 'Restart');
  await sendCommand(page, 'get lunch');
  await expect(commandOutcomeLine(page, 'get lunch')).toContainText('acknowledged: tea');
  await openDetails(page, 'Log');
  await expect(page.getByRole('group', { name: 'Replicas disagree' })).toBeVisible();
  await expectNodeStatus(page, 'Ana', /lying disk.*lost writes/);

  const { incarnations } = await replayFile(await saveRun(page));
  expect(incarnations.map(({ problem, difference }) => problem ?? difference)).toEqual(
    Array(5).fill(null),
  );
  expect(
    incarnations.filter(({ head }) => head.hasLostWrites).map(({ head }) => head.name),
  ).toEqual(['Ana']);
  await press(controlButton(page, 'Repair disk'));
  await expect(diskPanel).toBeHidden();
});

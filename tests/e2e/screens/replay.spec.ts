/**
 * A run of real tabs is saved from the screen, and plays again in Node and on the page *Rooms*. Only real tabs show that
 * a browser's cores compute what Node's do, and that a worker that is terminated loses no step that another tab has heard.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { BrowserContext } from '@playwright/test';
import { controlReplica } from '../helpers/alone.ts';
import { playFastest } from '../helpers/controls.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { closeDetails, openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import {
  tabAt,
  fillUpWithBots,
  buttonNamed,
  openLobby,
  press,
  startEpoch,
  waitCommitted,
  writeKey,
} from '../helpers/room.ts';
import { replayInPage, replayFile, saveRun, watchRoom } from '../helpers/saved-run.ts';
import { eventList, expectNodeStatus, ringNodes } from '../helpers/screen.ts';

function replay(file: string) {
  const options = { encoding: 'utf8' } as const;
  return spawnSync('npm', ['run', '--silent', 'synod', '--', 'replay', file], options);
}

/** Ben crashes and restarts, in a room of PBFT with Ana and two bots. Resolves to the file that Ana saves. */
async function runWithCrash(context: BrowserContext): Promise<string> {
  const { tabs } = await openLobby(context, 2, { protocol: 'pbft' });
  const ana = tabAt(tabs, 0);
  const ben = tabAt(tabs, 1);
  await fillUpWithBots(ana.page, 4);
  await startEpoch({ tabs });
  await writeKey(ana.page, 'before', 'the crash');
  // Three are a quorum, so Ben's replica may not have taken a step yet.
  await waitCommitted(tabs, 'before', 'the crash');
  await press(buttonNamed(ben.page, 'Crash'));
  await expectNodeStatus(ana.page, 'Ben', /crashed/);
  await writeKey(ana.page, 'with three', 'during the crash');
  await press(buttonNamed(ben.page, 'Restart'));
  await writeKey(ana.page, 'at', 'the end');
  await waitCommitted(tabs, 'at', 'the end');
  const file = await saveRun(ana.page);
  for (const { page } of tabs) await page.close();
  return file;
}

async function expectEqualInNode(file: string): Promise<void> {
  const { stdout, status } = replay(file);
  expect(stdout).toMatch(/steps of 5 recordings: every effect and every write is equal/);
  expect(stdout).toMatch(/Ben, start 2: PBFT, epoch 1: .* steps/);
  expect(status).toBe(0);

  // The crash lost no step of which another replica has heard.
  const { incarnations } = await replayFile(file);
  const [crashed, restarted] = incarnations.filter(({ head }) => head.name === 'Ben');
  const before = incarnations
    .flatMap(({ marks }) => marks)
    .filter((mark) => mark.at < (restarted?.marks[0]?.at ?? 0));
  const known = before.flatMap(({ received }) =>
    received && received.from === crashed?.head.member ? received.steps : [],
  );
  expect(known).not.toEqual([]);
  expect(crashed?.steps).toBeGreaterThanOrEqual(Math.max(...known));

  // Everywhere, because a single copy of a request may have had no effect.
  const text = gunzipSync(readFileSync(file)).toString();
  const changed = `${file}.changed`;
  writeFileSync(changed, gzipSync(text.replaceAll('during the crash', 'after the crash')));
  const other = replay(changed);
  expect(other.stdout).toMatch(/first difference: .*, start \d: PBFT, epoch 1, step \d+/);
  expect(other.status).toBe(1);
}

test(
  'a run of two tabs with a crash is saved, is equal when it plays again, and can be watched and carried on',
  { tag: '@tabs' },
  async ({ context }) => {
    const file = await runWithCrash(context);
    await expectEqualInNode(file);

    const page = await context.newPage();
    await replayInPage(page, file);
    await expect(page.getByText(/^Ben, start 2/)).toBeVisible();

    await expectAccessible(page);
    await watchRoom(page);
    // On a busy machine, a change of view may have come before the crash.
    const later = async (): Promise<string> => {
      await press(page.getByRole('button', { name: 'Jump: Later important event' }));
      return (await ringNodes(page)).find(({ name }) => name === 'Ben')?.standing ?? '';
    };
    await expect.poll(later).toBe('crashed');
    await openDetails(page, 'Events');
    await expect(eventList(page)).toContainText("Ben's replica crashed");
    await expectAccessible(page);
    await closeDetails(page);
    await page.keyboard.press('End');
    await expectNodeStatus(page, 'Ben', /^(backup|primary)/);
    await openDetails(page, 'Log');
    await expect(page.getByRole('row', { name: /^at the end/ })).toBeVisible();
    await openDetails(page, 'Steps');
    await press(buttonNamed(page, 'Fill the screen'));
    const executed = { name: /has executed up to command \d+/ };
    await press(page.getByRole('button', executed).last());
    const chosen = await page.getByRole('button', { ...executed, pressed: true }).innerText();
    const slot = /up to command (\d+)/.exec(chosen)?.[1];
    await press(page.getByRole('button', { name: 'State before and after' }));
    const change = new RegExp(`^Committed to slot \\d+ to slot ${slot}$`);
    await expect(page.getByRole('row', { name: change })).toBeVisible();

    await expectAccessible(page);
    // The view change needs the real signatures of the past, and simulated new ones.
    await page.keyboard.press('Escape');
    await press(buttonNamed(page, 'Carry on from here'));
    const primary = async () =>
      (await ringNodes(page)).find(({ standing }) => standing === 'primary')?.name ?? '';
    await page.getByText('Each replica has its recorded state').waitFor();
    await expect.poll(primary).not.toBe('');
    const old = await primary();
    await controlReplica(page, old);
    await press(buttonNamed(page, 'Crash'));
    await controlReplica(page, old === 'Bot 2' ? 'Bot 1' : 'Bot 2');
    await playFastest(page);
    await press(buttonNamed(page, 'Play'));
    await writeKey(page, 'carried', 'on');
    expect(await primary()).not.toBe(old);
    await openDetails(page, 'Log');
    await expect(page.getByRole('row', { name: /^at the end/ })).toBeVisible();
  },
);

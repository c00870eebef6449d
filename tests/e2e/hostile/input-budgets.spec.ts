/** Links, files and answers of strangers in a real page: one sentence, a way to cancel, and no harm to others. */
import { readFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import type { Script } from '#protocols/shared/checking/schedule.ts';
import { storedFormats } from '#runtime/version/formats.ts';
import { toJsonLine } from '#runtime/room/recording/gzip-lines.ts';
import {
  linkPayloadOf,
  endlessLoopEvent,
  scriptWith,
  startEvent,
  longPbftScript,
  scriptWithPast,
} from '../../runtime/budget/hostile-scripts.ts';
import { present } from '../../setup/present.ts';
import { asPowerShellSaves } from '../../setup/saved-forms.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { startWithBots } from '../helpers/bots.ts';
import { pressInRoomMenu } from '../helpers/controls.ts';
import { openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { blockRequests } from '../helpers/block-requests.ts';
import { loadFresh } from '../helpers/navigation.ts';
import { buttonNamed, press, writeKey } from '../helpers/room.ts';
import { replayFile, saveRun, watchRoom } from '../helpers/saved-run.ts';

const runAddress = `/#/run/${storedFormats.scriptLink.version}.3`;
const open = (page: Page, hostile: Script) => page.goto(`${runAddress}/${linkPayloadOf(hostile)}`);

const textIn = (file: string): string => gunzipSync(readFileSync(file)).toString();

async function give(page: Page, text: string): Promise<void> {
  const file = { name: 'run.gz', mimeType: 'application/gzip', buffer: gzipSync(text) };
  await page.getByLabel('Play a saved run again').setInputFiles(file);
}

test('[T9] a link over its budget gets one sentence, and a long one can go on or be cancelled', async ({
  page,
}) => {
  await page.goto(`${runAddress}/%E0%`);
  await expect(page.getByText('The link is incomplete or damaged')).toBeVisible();
  await open(page, scriptWith({ until: 2 ** 52 }));
  await expect(page.getByText('it lasts longer than 48 simulated hours')).toBeVisible();
  await open(page, scriptWithPast(startEvent, endlessLoopEvent));
  await expect(page.getByText('a recorded step of that room does not end')).toBeVisible();

  await open(page, longPbftScript);
  await expect(page.getByText('This run is very long')).toBeVisible();
  await expectAccessible(page);
  await press(buttonNamed(page, 'Continue'));
  await expect(page.getByText(/^Simulating: /)).toBeVisible();
  await press(buttonNamed(page, 'Cancel'));
  await expect(page.getByRole('link', { name: 'Start a room' })).toBeVisible();
});

/** Makes Bot 2 answer with its true head, a step that hangs a core, and then the head of Bot 1. */
async function forgeAnswer(page: Page, trueRun: string): Promise<void> {
  const { incarnations } = await replayFile(trueRun);
  const headOf = (name: string) =>
    present(incarnations.find(({ head }) => head.name === name)).head;
  const { member } = headOf('Bot 2');
  const lines = textIn(trueRun).split('\n');
  const place = lines.findIndex((line) => line.startsWith(`{"type":"life","member":"${member}"`));
  const other = headOf('Bot 1');
  const event = {
    ...endlessLoopEvent,
    from: other.member,
    message: { ...endlessLoopEvent.message, ballot: 3_001 },
  };
  const hanging = toJsonLine({ type: 'step', at: Date.now(), event, effects: [] });
  const answer = gzipSync(`${lines[place]}\n${lines[place + 1]}\n${hanging}${toJsonLine(other)}`);
  await page.evaluate(
    ({ id, all }) => {
      const bot = globalThis.synod.screens.members.find(({ session }) => session.id === id);
      const part = { first: 0, total: all.length, bytes: Uint8Array.from(all) };
      if (bot) bot.session.recordings.incarnations.read = () => Promise.resolve(part);
    },
    { id: member, all: Array.from(answer) },
  );
}

test('[T4] a false answer to Save this run is named, and a step that hangs spoils only its recording', async ({
  page,
}) => {
  const code = await startWithBots(page, 3, { protocol: 'multipaxos' });
  await writeKey(page, 'lunch', 'soup');
  await forgeAnswer(page, await saveRun(page));
  await pressInRoomMenu(page, 'Recording…');
  const forged = page.waitForEvent('download');
  await press(buttonNamed(page, 'Save this run'));
  const text = textIn(await (await forged).path());
  await expect(page.getByText(/The recording of .?Bot 2.? is missing or incomplete/)).toBeVisible();

  await page.getByLabel('Leave out names').check();
  const download = page.waitForEvent('download');
  expect(textIn(await saveRun(page))).not.toContain(code);
  expect((await download).suggestedFilename()).toBe('synod-anonymous.run.gz');

  await loadFresh(page, '/#/rooms');
  await give(page, `[${'{},'.repeat(3e6)}0]\n`);
  await expect(page.getByText('The file is too much to play')).toBeVisible();
  // Otherwise the replay may be over before the press.
  const release = await blockRequests(page, '**/workers/**');
  await give(page, text);
  await press(buttonNamed(page, 'Cancel'));
  await expect(page.getByText('run.gz: Cancelled.')).toBeVisible();
  release();
  const unpacked = { name: 'a.run', mimeType: 'text/plain', buffer: asPowerShellSaves(text) };
  await page.getByLabel('Play a saved run again').setInputFiles(unpacked);
  const incarnations = page.getByRole('region', { name: 'Replay' }).getByRole('listitem');
  await expect(incarnations.filter({ hasText: /^Bot 2/ })).toContainText('does not end');
  await expect(incarnations.filter({ hasText: /^Bot 1/ })).toContainText('all equal');
  await watchRoom(page);
  await page.keyboard.press('End');
  await openDetails(page, 'Log');
  await expect(page.getByRole('row', { name: /^lunch/ })).toBeVisible();
});

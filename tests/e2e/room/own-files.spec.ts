/** Students' files in a room of one tab with bots: their panels, and bad files in a real worker. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import type { Locator, Page } from '@playwright/test';
import { sampleSource } from '#protocols/own/sample.ts';
import { stagePassId } from '#features/own-code/ui/code/course/given-stages.ts';
import { codeSkeletonOf } from '#features/own-code/ui/code/course/skeleton.ts';
import {
  draftStorageKey,
  sourceDigest,
  type DraftRecord,
} from '#features/own-code/ui/editor/draft-storage.ts';
import { correctRaftFiles, buggyRaftFiles } from '../../features/own-code/judge/files/index.ts';
import { hostileFiles, leakPath } from '../../runtime/sandbox/hostile-files.ts';
import { nonEmpty } from '../../setup/present.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { startWithBots } from '../helpers/bots.ts';
import { pressInRoomMenu } from '../helpers/controls.ts';
import { openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { loadFresh } from '../helpers/navigation.ts';
import {
  chooseProtocol,
  expectEpoch,
  fillUpWithBots,
  buttonNamed,
  openRoom,
  press,
  startEpoch,
  startRoom,
  storedValueCell,
  waitCommitted,
  writeKey,
} from '../helpers/room.ts';
import { saveRun, watchRoom } from '../helpers/saved-run.ts';
import { expectReadableWall } from '../helpers/wall.ts';

const myFile = (page: Page): Locator => page.getByRole('group', { name: 'My file' });
const myReplica = (page: Page): Locator => page.getByRole('region', { name: 'My replica' });
const prints = (page: Page): Locator => page.getByRole('region', { name: 'Prints' });

function sourceOf(name: string): string {
  const file = [...correctRaftFiles, ...buggyRaftFiles].find((one) => one.name === name);
  if (!file) throw new Error(`there is no file ${name}`);
  return file.source;
}

const greeting = (name: string): string => `${sourceOf(name)}\nconsole.log('hello from ${name}');`;

async function giveFile(page: Page, button: string, source: string): Promise<void> {
  const choosing = page.waitForEvent('filechooser');
  await press(buttonNamed(page, button));
  const file = { name: 'replica.ts', mimeType: 'text/plain', buffer: Buffer.from(source) };
  await (await choosing).setFiles(file);
}

/** Stores a draft as the page *Write code* does. */
async function storeDraft(page: Page, source: string, stages: readonly number[]): Promise<void> {
  const passed = Object.fromEntries(
    stages.map((stage) => [stagePassId(stage, 0), sourceDigest(source)]),
  );
  const note: DraftRecord = { source, isForeign: false, earlier: [], passed };
  const stored = { key: draftStorageKey('raft'), text: JSON.stringify(note) };
  await page.evaluate(({ key, text }) => {
    localStorage.setItem(key, text);
    dispatchEvent(new StorageEvent('storage'));
  }, stored);
}

test('a room with a student’s draft commits, and its saved run plays only after a press', async ({
  context,
  page,
}) => {
  await startRoom(page, 'Ana');
  await chooseProtocol(page, 'own');
  await storeDraft(page, greeting('textbook'), [1, 2, 3]);
  await expect(page.getByText('It may break a rule.')).toBeVisible();
  await press(buttonNamed(page, 'Files…'));
  await expect(myFile(page)).toContainText('has not passed stage 4');
  await expect(page.getByRole('row', { name: 'Ana up to 3 own draft' })).toBeVisible();
  await expectAccessible(page);
  await page.keyboard.press('Escape');
  await fillUpWithBots(page, 3);
  await startEpoch({ tabs: [{ name: 'Ana', page }] });
  await expect(prints(page)).toHaveText('hello from textbook');
  await writeKey(page, 'drink', 'tea');
  await expectAccessible(page);
  await openDetails(page, 'Log');
  await expect(page.getByText('No replica reports a broken rule.')).toBeVisible();

  const file = await saveRun(page);
  await page.goto('about:blank');
  const command = spawnSync('npm', ['run', '-s', 'synod', '--', 'replay', file], {
    encoding: 'utf8',
  });
  expect(command.stdout).toMatch(/3 recordings: every effect and every write is equal/);

  const engines: string[] = [];
  context.on(
    'request',
    (request) => request.url().endsWith('.wasm') && engines.push(request.url()),
  );
  await page.goto('/#/rooms');
  await page.getByLabel('Play a saved run again').setInputFiles(file);
  await expect(buttonNamed(page, 'Run the code and replay')).toBeVisible();
  expect(engines).toEqual([]);
  await press(buttonNamed(page, 'Run the code and replay'));
  await expect(page.getByText(/every effect and every write is equal/)).toBeVisible();
  await watchRoom(page);
  await page.keyboard.press('End');
  await openDetails(page, 'Log');
  await expect(page.getByRole('row', { name: /^drink/ })).toBeVisible();
  // Only the worker of the trial has loaded the engine.
  expect(engines).toHaveLength(1);
});

test('an offered file is accepted by a press, and the wall names the replica that breaks a rule', async ({
  page,
}) => {
  await startWithBots(page, 3, { protocol: 'own' });
  await giveFile(page, 'Open a file', sourceOf('textbook'));
  await press(buttonNamed(page, 'Everybody’s files'));
  await expect(page.getByRole('row', { name: /^Ana .* opened file/ })).toBeVisible();
  await giveFile(page, 'Offer a file to all', sourceOf('leads-at-once'));
  await expect(myFile(page)).toContainText('offers a file');
  await expect(myFile(page)).toContainText('Your replica runs the file that you opened');
  await press(buttonNamed(page, 'Cut off'));
  await press(buttonNamed(page, 'Use the offered file'));
  await expect(page.getByRole('row', { name: /^Ana .* offered file/ })).toBeVisible();
  const sentence = /Ana.?’s replica led term \d+ without the votes of a majority/;
  await openDetails(page, 'Log');
  await expect(page.getByRole('region', { name: 'Broken rules' })).toContainText(sentence);
  await press(buttonNamed(page, 'Reconnect'));

  await pressInRoomMenu(page, 'Wall screen');
  // The caption says it too, once the cut is no longer news.
  await expect(page.locator('.slide.wall').getByText(sentence).first()).toBeVisible();
  await expectReadableWall(page);
});

test('a file that loops or hangs stops only its replica, and is mended inside the room', async ({
  page,
}) => {
  await startWithBots(page, 3, { protocol: 'own' });

  // Each call ends, but one of the two timers is always due, so the worker never pauses.
  const busy = `setTimer('a', 1);
setTimer('b', 1);
function onTimer(name) { for (let i = 0; i < 50_000; i++); setTimer(name, 1); }
function onMessage() {}
function status() { return { role: 'follower', term: 0, leader: null }; }`;
  await giveFile(page, 'Open a file', busy);
  await writeKey(page, 'lunch', 'soup');
  await expect(myReplica(page)).toContainText('kept its worker busy for too long');

  await giveFile(page, 'Open a file', `console.log('before');\nfor (;;);\n${sampleSource}`);
  await expect(myReplica(page)).toContainText('Line 2: This code does not end');
  await expect(prints(page)).toHaveText('before');
  await writeKey(page, 'drink', 'tea');

  await press(buttonNamed(page, 'Edit line 2'));
  await press(page.locator('.cm-line', { hasText: 'for (;;);' }));
  await page.keyboard.press('Home');
  await page.keyboard.type('// ');
  await press(buttonNamed(page, 'Restart with this text'));
  await expect(myFile(page)).toContainText('Your replica runs your draft');
  await openDetails(page, 'Log');
  await expect(storedValueCell(page, 'lunch')).toHaveText('soup');
  await expect(storedValueCell(page, 'drink')).toHaveText('tea');
});

/** The secret keys of all seats of this browser, in hex. */
const seatKeys = (page: Page): Promise<string[]> =>
  page.evaluate(async () => {
    const resultOf = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve) => (request.onsuccess = () => resolve(request.result)));
    const names = (await indexedDB.databases()).map(({ name = '' }) => name);
    const keys: string[] = [];
    for (const name of names.filter((one) => one.startsWith('synod-seat-'))) {
      const db = await resultOf(indexedDB.open(name));
      const seat = await resultOf(db.transaction('identity').objectStore('identity').get('seat'));
      keys.push((seat as { secretKey: string }).secretKey);
      db.close();
    }
    return keys;
  });

test('hostile files in a seat leave its key unread', async ({ context, page }) => {
  await startWithBots(page, 3, { protocol: 'own' });
  const keys = await seatKeys(page);
  expect(keys).toEqual(nonEmpty(keys).map(() => expect.stringMatching(/^[0-9a-f]{64}$/)));
  const seen: string[] = [];
  context.on('request', (request) => seen.push(request.url()));

  for (const { name, source, expectedText } of nonEmpty(hostileFiles)) {
    // Two files in a row can end with the same sentence.
    await giveFile(page, 'Open a file', `${sampleSource}\nconsole.log('before ${name}');`);
    await expect(prints(page)).toContainText(`before ${name}`);
    await giveFile(page, 'Open a file', source);
    await expect(myReplica(page), name).toContainText(expectedText);
    seen.push(await page.content());
  }
  expect(seen.filter((text) => text.startsWith('http') && text.includes(leakPath))).toEqual([]);
  seen.push(gunzipSync(readFileSync(await saveRun(page))).toString());
  expect(keys.filter((key) => seen.some((text) => text.includes(key)))).toEqual([]);
});

test(
  'Take it to a room ends in a running room, and the next press reaches that seat',
  { tag: '@tabs' },
  async ({ context, page }) => {
    await page.goto('/#/rooms');
    await storeDraft(page, greeting('states'), []);
    await loadFresh(page, '/#/code');
    await press(buttonNamed(page, 'Take it to a room'));
    await expect(prints(page)).toHaveText('hello from states');
    await expect(buttonNamed(page, 'Add your phone')).toBeVisible();
    await writeKey(page, 'drink', 'tea');

    const editor = await context.newPage();
    await editor.goto('/#/rooms');
    await storeDraft(editor, `${codeSkeletonOf(1)}\nconsole.log('unfinished');`, []);
    await loadFresh(editor, '/#/code');
    await press(buttonNamed(editor, 'Take it to a room'));
    await expect(editor.getByRole('dialog', { name: 'It is in your room' })).toBeVisible();
    await editor.close();
    await expect(prints(page)).toHaveText('unfinished');

    const headline = page.locator('.headline');
    const sentence = 'replica does not answer the leader.';
    await expect(headline).toContainText(`Your ${sentence}`);
    await expectAccessible(page);
    await press(headline.getByRole('button', { name: 'Edit' }));
    await expect(page.locator('.cm-line', { hasText: 'Your Raft.' })).toBeVisible();
    await press(buttonNamed(page, 'Close'));
    await press(headline.getByRole('button', { name: 'Use the sample' }));
    await expect(headline).not.toContainText(sentence);
    await press(buttonNamed(page, 'Back to my file'));
    await expect(prints(page)).toHaveText('unfinished');

    await pressInRoomMenu(page, 'Wall screen');
    await expect(headline).toContainText(new RegExp(`Student.?’s ${sentence}`));
    await expectReadableWall(page);
    await press(headline.getByRole('button', { name: /^Give .?Student.? the sample/ }));
    await expect(headline).not.toContainText(sentence);
  },
);

test('a room of files changes to Raft, and keeps its values', async ({ page }) => {
  await startWithBots(page, 3, { protocol: 'own' });
  const tabs = [{ name: 'Ana', page }];
  await writeKey(page, 'lunch', 'soup');

  await pressInRoomMenu(page, 'Change the cluster…');
  await chooseProtocol(page, 'raft');
  await press(buttonNamed(page, 'Start Raft'));
  await expectEpoch(page, 2);
  await expect(myFile(page)).toBeHidden();
  await waitCommitted(tabs, 'lunch', 'soup');
});

test('a room of another protocol loads neither the sandbox nor the panels for files', async ({
  context,
}) => {
  const loaded: Promise<string>[] = [];
  context.on('response', (response) => {
    if (/\.(js|wasm)$/.test(response.url())) loaded.push(response.text().catch(() => ''));
  });
  await openRoom(context, 1);
  const texts = await Promise.all(loaded);
  expect(texts.some((text) => text.includes('My replica'))).toBe(true);
  for (const mark of ['QTS_NewRuntime', 'Use my draft', 'Raft, after Figure 2'])
    expect(
      texts.filter((text) => text.includes(mark)),
      mark,
    ).toHaveLength(0);
});

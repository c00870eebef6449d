/**
 * Times what people wait for, from a press or a command until its result, in seconds. Each run has a new profile with an
 * empty cache. The commands get the files that the room has saved.
 */
import { execFile } from 'node:child_process';
import { copyFileSync, statSync, writeFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { BrowserContext, Page } from '@playwright/test';
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import { checkOutcomeOf, setEditorText } from '../../e2e/helpers/code-page.ts';
import { pressInRoomMenu, saveFromRecordingSheet } from '../../e2e/helpers/controls.ts';
import { deskOn, openDesk } from '../../e2e/helpers/desk.ts';
import {
  choosePicture,
  openPictureSheet,
  pictureSheet,
  savePicture,
} from '../../e2e/helpers/picture.ts';
import {
  buttonNamed,
  chooseProtocol,
  enterName,
  press,
  startRoom,
} from '../../e2e/helpers/room.ts';
import { saveRun } from '../../e2e/helpers/saved-run.ts';
import { chaptersOn, closeTimeline, openTimeline } from '../../e2e/helpers/timeline.ts';
import { correctRaftFiles } from '../../features/own-code/judge/files/index.ts';
import { launchChromium } from './bench-tabs.ts';
import { secondsOf, type ResultRow } from './rounds.ts';

const timeout = 300_000;

export interface WaitingRoom {
  readonly protocol: ProtocolName;
  /** One person, and bots in the same tab. */
  readonly seats: number;
  readonly writes: number;
}

/** Calls `measure` with a new browser, and a folder for files. */
async function withBrowser(
  measure: (context: BrowserContext, folder: string) => Promise<ResultRow>,
): Promise<ResultRow> {
  const folder = await mkdtemp(join(tmpdir(), 'synod-bench-'));
  const context = await launchChromium(join(folder, 'profile'));
  context.setDefaultTimeout(timeout);
  try {
    return await measure(context, folder);
  } finally {
    await context.close();
    await rm(folder, { recursive: true, force: true });
  }
}

/** The whole process, as `npm run synod` starts it. Rejects unless it succeeds. */
const secondsOfCommand = (...args: string[]): Promise<number> =>
  secondsOf(() =>
    promisify(execFile)(process.execPath, ['src/cli/synod.ts', ...args], { maxBuffer: Infinity }),
  );

/** Runs in the page. Each write waits for the answer to the one before, so each has its own entry. */
async function writeInTurn(count: number): Promise<void> {
  const { session } = synod.screen;
  for (let i = 0; i < count; i++) {
    await new Promise<void>((resolve) => {
      const stop = session.listen(({ type }) => {
        if (type !== 'settled') return;
        stop();
        resolve();
      });
      session.run.submit({ op: 'put', key: `key${i % 40}`, value: `value ${i}` });
    });
  }
}

/** Waits until the screen shows `epoch` with a store that has keys. */
const waitForStore = (page: Page, epoch: number): Promise<unknown> =>
  page.waitForFunction((wanted) => {
    const view = globalThis.synod?.screen?.view;
    return view?.header.epoch === wanted && view.store.total > 0;
  }, epoch);

/** Presses *Start*, and waits for the answer to a first write. */
async function startCluster(page: Page, epoch: number): Promise<void> {
  await press(page.getByRole('button', { name: /^Start (Raft|PBFT|HotStuff)/ }));
  await page.waitForFunction((wanted) => synod.screen?.view?.header.epoch === wanted, epoch);
  await page.evaluate(writeInTurn, 1);
}

async function timeSavedRun(page: Page, url: string, file: string): Promise<ResultRow> {
  await page.goto(`${url}/#/rooms`);
  const open = () => page.getByLabel('Play a saved run again').setInputFiles(file);
  const checkInPage = await secondsOf(async () => {
    await open();
    await page.getByText(/every effect and every write is equal/).waitFor();
  });
  await page.reload();
  const watch = await secondsOf(async () => {
    await open();
    await press(buttonNamed(page, 'Watch this room'));
    await chaptersOn(page).waitFor();
  });
  const reading = page.getByLabel('Reading the run');
  const rest = await secondsOf(() => reading.waitFor({ state: 'hidden' }));
  return { watch, watchWhole: watch + rest, checkInPage };
}

export const timeRoom = (url: string, { protocol, seats, writes }: WaitingRoom) =>
  withBrowser(async (context, folder) => {
    const page = await context.newPage();
    const row: Record<string, number> = {};
    const time = async (name: string, work: () => Promise<unknown>) =>
      void (row[name] = await secondsOf(work));
    const run = join(folder, 'run.gz');
    const transcript = join(folder, 'signed.ndjson');

    await time('openLobby', () => startRoom(page, 'Ana', url));
    const link = page.url();
    await chooseProtocol(page, protocol);
    await page.evaluate((count) => synod.screen.facilitatorActions.chooseSeats(count), seats);
    await time('start', () => startCluster(page, 1));
    await page.evaluate(writeInTurn, writes);
    await time('timeline', () => openTimeline(page));
    await closeTimeline(page);
    await time('picture', async () => {
      await openPictureSheet(page);
      await choosePicture(page, 'Messages');
      await savePicture(page, 'PNG');
    });
    await press(pictureSheet(page).getByRole('button', { name: 'Close' }));
    await time('desk', () => openDesk(page));
    await press(deskOn(page).getByRole('button', { name: 'Close the messages' }));

    await withBrowser(async (guests) => {
      const guest = await guests.newPage();
      await time('join', async () => {
        await guest.goto(link);
        await enterName(guest, 'Ben');
        await waitForStore(guest, 1);
      });
      await time('save', async () => copyFileSync(await saveRun(page), run));
      await pressInRoomMenu(guest, 'Leave the room');
      await page.waitForFunction((n) => synod.screen.session.members.present().length === n, seats);
      return row;
    });

    const { signed } = protocolNamed(protocol);
    if (signed)
      copyFileSync(await saveFromRecordingSheet(page, 'Save what was signed'), transcript);
    await pressInRoomMenu(page, 'Change the cluster…');
    await chooseProtocol(page, protocol === 'pbft' ? 'hotstuff' : 'pbft');
    await time('changeProtocol', () => startCluster(page, 2));
    await page.close();

    return {
      ...row,
      ...(await timeSavedRun(await context.newPage(), url, run)),
      replay: await secondsOfCommand('replay', run),
      ...(signed && { verify: await secondsOfCommand('verify', transcript) }),
      savedKB: statSync(run).size / 1_000,
    };
  });

async function timeSearch(page: Page, url: string): Promise<ResultRow> {
  await page.goto(`${url}/#/learn`);
  const field = page.getByRole('searchbox');
  await field.waitFor();
  const find = (query: string, firstHit: string) =>
    secondsOf(async () => {
      await field.fill(query);
      const first = () => document.querySelector('ol[aria-label=Results] a')?.textContent ?? '';
      await page.waitForFunction(`(${first})().includes('${firstHit}')`);
    });
  return {
    firstSearch: await find('three-chain', 'three-chain'),
    nextSearch: await find('heartbeat', 'heartbeat'),
    searchOfTenWords: await find(
      'why must a prepared command wait for the commits in PBFT',
      'Why a prepared command',
    ),
  };
}

/** What needs no room: the search, the judge and the simulator. */
export const timeTools = (url: string) =>
  withBrowser(async (context, folder) => {
    const page = await context.newPage();
    const search = await timeSearch(page, url);
    const files = correctRaftFiles.slice(0, 10).map(({ name, source }) => {
      writeFileSync(join(folder, `${name}.ts`), source);
      return join(folder, `${name}.ts`);
    });

    await page.goto(`${url}/#/code`);
    await setEditorText(page, correctRaftFiles[0].source);
    await press(page.getByRole('list', { name: 'Stages' }).getByRole('button').last());
    const judgeInPage = await secondsOf(async () => {
      await press(buttonNamed(page, 'Check'));
      await checkOutcomeOf(page)
        .filter({ hasText: /5 passed/ })
        .waitFor();
    });
    await page.close();

    const simulate = (...args: string[]) =>
      secondsOfCommand('simulate', '--protocol=pbft', ...args);
    return {
      ...search,
      judgeInPage,
      judge: await secondsOfCommand('judge', ...files.slice(0, 1)),
      [`judge${files.length}Files`]: await secondsOfCommand('judge', ...files),
      simulate10Seeds: await simulate('--seeds=1..10'),
      simulate100Seeds: await simulate('--seeds=1..100'),
      simulate10LongSeeds: await simulate('--seeds=1..10', '--events=200000'),
    };
  });

/** The real tabs of a lecture. The wall has a browser of its own, so that its processor time can be told apart. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BrowserContext, Page } from '@playwright/test';
import { hallInvitationUrl } from '#ui/base/addresses/invitation-params.ts';
import { enterName } from '../../../e2e/helpers/room.ts';
import { builtVersion } from '../../../e2e/helpers/upgrade.ts';
import type { ScriptedRoomAddress } from '../../../runtime/hall/scripted-connection.ts';
import { launchChromium, type BenchTabs } from '../bench-tabs.ts';

const seatNames = ['Ana', 'Ben', 'Eva', 'Ida', 'Leo'];
export const guestNames = ['Max', 'Noa'];
export const realTabCount = seatNames.length + guestNames.length;

/** For everything that is not measured, in ms: the machine may be busy. */
export const setupTimeoutMs = 90_000;

export interface LectureTabs extends BenchTabs {
  readonly wall: Page;
  readonly room: ScriptedRoomAddress;
  /** Opens the link of the hall in a new tab, and resolves when the host has answered that guest. */
  enterHall(name: string): Promise<Page>;
}

async function openPage(context: BrowserContext, address: string): Promise<Page> {
  const page = await context.newPage();
  page.on('pageerror', (error) => console.error(`A tab threw: ${error.message}`));
  await page.goto(address);
  await page.waitForFunction(() => 'synod' in globalThis);
  return page;
}

/** A wall without a seat, and five seats that run Raft at the Wi-Fi pace. `pages` are the seats. */
export async function openLectureTabs(url: string): Promise<LectureTabs> {
  const folder = await mkdtemp(join(tmpdir(), 'synod-bench-'));
  const laptop = await launchChromium(join(folder, 'wall'));
  const phones = await launchChromium(join(folder, 'phones'));
  for (const context of [laptop, phones]) context.setDefaultTimeout(setupTimeoutMs);
  const wall = await openPage(laptop, `${url}/#/rooms`);
  await wall.setViewportSize({ width: 1920, height: 1080 });
  await wall.evaluate(() => synod.startRoom('Lecturer'));
  await wall.waitForFunction(() => synod.screen?.session.roomConfig);
  await wall.evaluate(() => synod.screens.chooseSeat(false));
  await wall.evaluate(() => synod.screen?.facilitatorActions.keepWriting(false));
  const names = await wall.evaluate(() => {
    const session = synod.screen?.session;
    if (!session) throw new Error('the wall has no room');
    return { code: session.code, founder: session.founder };
  });
  const room = { url, ...names, version: builtVersion() };
  const enter = async (link: string, name: string): Promise<Page> => {
    const page = await openPage(phones, link);
    await page.setViewportSize({ width: 360, height: 720 });
    await enterName(page, name);
    return page;
  };
  const link = `${url}/#/r/${room.code}?f=${room.founder}`;
  const pages: Page[] = [];
  for (const name of seatNames) pages.push(await enter(link, name));
  await startCluster(wall);
  return {
    wall,
    pages,
    room,
    async enterHall(name) {
      const page = await enter(hallInvitationUrl(link), name);
      await page.waitForFunction(
        () => synod.place.at === 'hall' && synod.place.handle.guest.state.name !== '',
      );
      return page;
    },
    async close() {
      await Promise.all([laptop.close(), phones.close()]);
      await rm(folder, { recursive: true, force: true });
    },
  };
}

async function startCluster(wall: Page): Promise<void> {
  await wall.waitForFunction((people) => {
    const view = synod.screen?.view;
    const linked = view?.members.filter(({ hasLinked }) => hasLinked).length;
    return linked === people;
  }, seatNames.length + 1);
  await wall.evaluate(async () => {
    await synod.screen?.facilitatorActions.chooseProtocol('raft');
    await synod.screen?.facilitatorActions.chooseProfile('wifi');
    await synod.screen?.facilitatorActions.start();
  });
}

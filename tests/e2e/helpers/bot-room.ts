/** A real room in one tab: one person, and bots in the other seats. */
import type { Page } from '@playwright/test';
import { expect } from './expect.ts';
import {
  chooseProtocol,
  fillUpWithBots,
  press,
  startEpoch,
  startRoom,
  type RoomOptions,
} from './room.ts';

/** Ana opens a room, and starts it with bots. Resolves to its code. */
export async function startWithBots(
  page: Page,
  seats: number,
  { protocol = 'raft', profile = 'wifi' }: Pick<RoomOptions, 'protocol' | 'profile'> = {},
): Promise<string> {
  const code = await startRoom(page, 'Ana');
  await expect(page.getByRole('heading', { name: '1 here' })).toBeVisible();
  await page.evaluate((pace) => globalThis.synod.screen?.orders.chooseProfile(pace), profile);
  if (protocol !== 'raft') await chooseProtocol(page, protocol);
  await fillUpWithBots(page, seats);
  await startEpoch({ tabs: [{ name: 'Ana', page }] });
  return code;
}

/** Shows the screen of another member of this tab. */
export const showScreenOf = (page: Page, name: string): Promise<void> =>
  press(page.getByRole('radio', { name, exact: true }));

/** A member of this tab whose screen is not shown writes, and waits for the answer. */
export const writeElsewhere = (page: Page, key: string, value: string): Promise<void> =>
  page.evaluate(
    (pair) => {
      const { all, shown } = globalThis.synod.screens;
      const session = all.find((screen) => screen !== shown)?.session;
      if (!session?.run) throw new Error('this tab has no other member that runs');
      const id = session.run.submit({ op: 'put', ...pair });
      return new Promise<void>((resolve) => {
        session.listen((news) => news.type === 'settled' && news.id === id && resolve());
      });
    },
    { key, value },
  );

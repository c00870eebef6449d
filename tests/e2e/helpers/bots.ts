/** A room in one tab: Ana and her bots. */
import type { BrowserContext, Page } from '@playwright/test';
import type { ReplicaAction } from '#lib/controls/actions.ts';
import { expect } from './expect.ts';
import { at, fillUpWithBots, openLobby, startEpoch, type RoomOptions } from './room.ts';
import { vitals } from './screen.ts';

/** A running room in which Ana has the first seat, and bots have the others. */
export async function openWithBots(
  context: BrowserContext,
  seats: number,
  options: RoomOptions,
): Promise<Page> {
  const room = await openLobby(context, 1, options);
  const { page } = at(room.tabs, 0);
  await fillUpWithBots(page, seats);
  await startEpoch(room);
  await expect(vitals(page)).toContainText(`${seats} heard`);
  return page;
}

/** Acts on the replica or the client of the member of this tab that has the seat `place`, without its screen. */
export function performAt(page: Page, place: number, action: ReplicaAction): Promise<void> {
  return page.evaluate(
    ([index, act]) => {
      const id = synod.screen?.view?.seats[index]?.id;
      const screen = synod.screens.all.find(({ session }) => session.id === id);
      if (!screen) throw new Error(`no member of this tab has seat ${index}`);
      screen.session.controls.perform(act);
    },
    [place, action] as const,
  );
}

/** The client of the seat `place` sends `put key = value`. */
export const putAt = (page: Page, place: number, key: string, value: string): Promise<void> =>
  performAt(page, place, { type: 'send', command: { op: 'put', key, value } });
